/** The kubectl commands that the inspector offers for an object. */
import { type KubeObject, parseApiVersion } from '../../../kube/json/value.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';

export interface ObjectAction {
  readonly id:
    | 'scale'
    | 'restart'
    | 'undo'
    | 'logs'
    | 'shell'
    | 'cordon'
    | 'uncordon'
    | 'drain'
    | 'describe'
    | 'edit'
    | 'delete';
  readonly line: string;
}

/** The names of roles and bindings may contain almost any character. */
const quoted = (word: string) => (/^[\w./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);

/** `deployment/web -n shop`. Custom resources get their qualified name, which is never ambiguous. */
function targetOf(key: string, { apiVersion, kind, metadata }: KubeObject): string {
  const isBuiltIn = findResource(kind)?.group === parseApiVersion(apiVersion).group;
  const { name = '', namespace = 'default' } = metadata;
  const target = quoted(`${isBuiltIn ? kind.toLowerCase() : resourceOfKey(key)}/${name}`);
  return namespace === 'default' ? target : `${target} -n ${namespace}`;
}

export const describeCommand = (key: string, object: KubeObject): string =>
  `kubectl describe ${targetOf(key, object)}`;

export const scaleCommand = (key: string, object: KubeObject, replicas: number): string =>
  `kubectl scale ${targetOf(key, object)} --replicas=${replicas}`;

const specOf = (object: KubeObject) =>
  (object['spec'] ?? {}) as { replicas?: number; unschedulable?: boolean };

export const replicasOf = (object: KubeObject): number => specOf(object).replicas ?? 1;

const ROLLED_OUT = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];
const SCALED = ['deployments.apps', 'statefulsets.apps', 'replicasets.apps', 'replicationcontrollers'];
const WITH_CONTAINERS = ['pods', 'jobs.batch', ...ROLLED_OUT, ...SCALED];

export function actionsFor(key: string, object: KubeObject): readonly ObjectAction[] {
  const resource = resourceOfKey(key);
  const target = targetOf(key, object);
  const { name = '', ownerReferences = [] } = object.metadata;
  const actions: ObjectAction[] = [];
  const add = (id: ObjectAction['id'], line: string) => actions.push({ id, line });
  // An owner would scale its ReplicaSet straight back.
  if (SCALED.includes(resource) && ownerReferences.length === 0)
    add('scale', scaleCommand(key, object, replicasOf(object)));
  if (ROLLED_OUT.includes(resource)) {
    add('restart', `kubectl rollout restart ${target}`);
    add('undo', `kubectl rollout undo ${target}`);
  }
  if (WITH_CONTAINERS.includes(resource)) {
    const pod = target.replace(/^pod\//, '');
    add('logs', `kubectl logs ${pod}`);
    add('shell', `kubectl exec -it ${pod} -- sh`);
  }
  if (resource === 'nodes') {
    const verb = specOf(object).unschedulable === true ? 'uncordon' : 'cordon';
    add(verb, `kubectl ${verb} ${name}`);
    add('drain', `kubectl drain ${name} --ignore-daemonsets`);
    add('shell', `ssh ${name}`);
  }
  add('describe', describeCommand(key, object));
  add('edit', `kubectl edit ${target}`);
  add('delete', `kubectl delete ${target}`);
  return actions;
}
