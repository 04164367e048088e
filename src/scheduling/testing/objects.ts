/** API objects for tests and benchmarks that need no running cluster. */
import { type KubeObject, keyOf, parseApiVersion } from '../../kube/json/value.ts';
import { controllerReference } from '../../kube/api/owner-references.ts';
import { mergePatch } from '../../kube/patch/merge-patch.ts';
import { ObjectIndex } from '../../kube/relations/object-index.ts';
import type { Node, NodeSpec } from '../../kube/types/node.ts';
import type { Pod, PodSpec } from '../../kube/types/pod.ts';
import { type SchedulingCluster, schedulingClusterOf } from '../cluster.ts';
import { HOSTNAME } from '../framework/node-info.ts';
import { REQUIRED } from '../node-requirements.ts';

const READY = [{ type: 'Ready', status: 'True' }];
const UNSCHEDULABLE = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }];

export const node = (
  name: string,
  spec: NodeSpec = {},
  labels: Readonly<Record<string, string>> = {},
): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { [HOSTNAME]: name, ...labels } },
  spec,
  status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' }, conditions: READY },
});

export const tainted = (...keys: readonly string[]): NodeSpec => ({
  taints: keys.map((key) => ({ key, effect: 'NoSchedule' })),
});

export const object = (apiVersion: string, kind: string, name: string, spec: object): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'default', uid: `${kind}/${name}` },
  spec,
});

/** `web-1` gets the label `app=web`. */
export function pod(name: string, cpu: string, spec: Partial<PodSpec> = {}): Pod {
  const containers = [{ name: 'main', image: 'nginx', resources: { requests: { cpu } } }];
  return mergePatch(object('v1', 'Pod', name, { containers, ...spec }) as Pod, {
    metadata: { labels: { app: name.split('-')[0] } },
    status: spec.nodeName
      ? { phase: 'Running', conditions: READY }
      : { phase: 'Pending', conditions: UNSCHEDULABLE },
  });
}

export const ownedBy = <T extends KubeObject>(owner: KubeObject, child: T): T =>
  mergePatch(child, { metadata: { ownerReferences: [controllerReference(owner)] } });

/** A Deployment, its ReplicaSet and these Pods. The last one serves as the template. */
export function deployment(name: string, pods: readonly Pod[]): readonly KubeObject[] {
  const labels = { app: name };
  const spec = {
    replicas: pods.length,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pods.at(-1)?.spec },
  };
  const strategy = { rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } };
  const owner = object('apps/v1', 'Deployment', name, { ...spec, strategy });
  const set = ownedBy(owner, object('apps/v1', 'ReplicaSet', name, spec));
  return [owner, set, ...pods.map((one) => ownedBy(set, one))];
}

export const byHost = (app: string) => ({
  [REQUIRED]: [{ topologyKey: HOSTNAME, labelSelector: { matchLabels: { app } } }],
});

export function indexOf(objects: readonly KubeObject[]): ObjectIndex {
  return new ObjectIndex(
    objects.map((one) => {
      const { group } = parseApiVersion(one.apiVersion);
      const plural = one.kind.toLowerCase() + (one.kind.endsWith('s') ? 'es' : 's');
      return { key: `${plural}${group && `.${group}`}/${keyOf(one)}`, object: one };
    }),
  );
}

export const clusterOf = (...objects: readonly KubeObject[]): SchedulingCluster =>
  schedulingClusterOf(indexOf(objects));
