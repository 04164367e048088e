/** The kubectl commands that the inspector offers for an object. */
import { shellWord } from '../../../base/encoding/shell-word.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { type KubeObject, parseApiVersion } from '../../../kube/json/value.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';

export interface ObjectAction {
  readonly id: 'restart' | 'logs' | 'shell' | 'describe' | 'edit' | 'delete';
  readonly line: string;
}

/** `deployment/web -n shop`. Custom resources get their qualified name, which is never ambiguous. */
function targetOf(key: string, { apiVersion, kind, metadata }: KubeObject): string {
  const isBuiltIn = findResource(kind)?.group === parseApiVersion(apiVersion).group;
  const { name = '', namespace = 'default' } = metadata;
  const target = shellWord(`${isBuiltIn ? kind.toLowerCase() : resourceOfKey(key)}/${name}`);
  return namespace === 'default' ? target : `${target} -n ${namespace}`;
}

export const describeCommand = (key: string, object: KubeObject): string =>
  `kubectl describe ${targetOf(key, object)}`;

const ROLLED_OUT = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];

const WITH_CONTAINERS = ['pods', 'jobs.batch', ...ROLLED_OUT, 'replicasets.apps', 'replicationcontrollers'];

export function actionsFor(key: string, object: KubeObject, hasMenu: boolean): readonly ObjectAction[] {
  const resource = resourceOfKey(key);
  const target = targetOf(key, object);
  const { name = '' } = object.metadata;
  const actions: ObjectAction[] = [];
  const add = (id: ObjectAction['id'], line: string) => actions.push({ id, line });

  if (ROLLED_OUT.includes(resource)) add('restart', `kubectl rollout restart ${target}`);
  if (WITH_CONTAINERS.includes(resource)) {
    const pod = target.replace(/^pod\//, '');
    add('logs', `kubectl logs ${pod}`);
    add('shell', `kubectl exec -it ${pod} -- sh`);
  }
  if (resource === 'nodes') add('shell', `ssh ${name}`);
  add('describe', describeCommand(key, object));
  add('edit', `kubectl edit ${target}`);
  // The Actions menu deletes Pods and apps.
  if (!hasMenu || resource === 'nodes' || (resource !== 'pods' && controllerOf(object)))
    add('delete', `kubectl delete ${target}`);
  return actions;
}
