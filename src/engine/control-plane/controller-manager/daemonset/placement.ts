/** On which nodes a DaemonSet's Pods belong, and how each is bound to its node. Models daemon_controller.go NodeShouldRunDaemonPod, util/daemonset_util.go. */
import { matchesRequiredNodeAffinity } from '../../../../kube/pods/node-selector.ts';
import { TEMPLATE_GENERATION } from '../../../../kube/schema/strategy/daemonset.ts';
import { tolerates } from '../../../../kube/pods/tolerations.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Affinity, Pod, PodSpec, PodTemplateSpec, Toleration } from '../../../../kube/types/pod.ts';
import type { DaemonSet } from '../../../../kube/types/workload.ts';

export const HASH_LABEL = 'controller-revision-hash';
const GENERATION_LABEL = 'pod-template-generation';

const own = (key: string, effect: string): Toleration => ({
  key: `node.kubernetes.io/${key}`,
  operator: 'Exists',
  effect,
});

/** What every daemon puts up with: it is to stay whatever becomes of its node. */
const TOLERATIONS: readonly Toleration[] = [
  own('not-ready', 'NoExecute'),
  own('unreachable', 'NoExecute'),
  own('disk-pressure', 'NoSchedule'),
  own('memory-pressure', 'NoSchedule'),
  own('pid-pressure', 'NoSchedule'),
  own('unschedulable', 'NoSchedule'),
];
const HOST_NETWORK = own('network-unavailable', 'NoSchedule');

function tolerationsOf({ tolerations = [], hostNetwork }: PodSpec): readonly Toleration[] {
  const added = hostNetwork ? [...TOLERATIONS, HOST_NETWORK] : TOLERATIONS;
  const isSame = (a: Toleration, b: Toleration) => a.key === b.key && a.effect === b.effect;
  return [
    ...tolerations.filter((t) => !added.some((a) => isSame(a, t) && t.operator === 'Exists')),
    ...added,
  ];
}

export interface NodePlacement {
  /** Whether a Pod is to be made here. */
  readonly starts: boolean;
  /** Whether one that is here may stay. */
  readonly stays: boolean;
}

const NOWHERE: NodePlacement = { starts: false, stays: false };

export function nodeShouldRunDaemonPod({ spec }: DaemonSet, node: Node): NodePlacement {
  const template = spec.template.spec;
  if (template.nodeName && template.nodeName !== node.metadata.name) return NOWHERE;
  if (!matchesRequiredNodeAffinity(template, node)) return NOWHERE;
  const tolerations = tolerationsOf(template);
  const refuses = (effects: readonly string[]) =>
    (node.spec.taints ?? []).some(
      (taint) => effects.includes(taint.effect) && !tolerations.some((t) => tolerates(t, taint)),
    );
  if (!refuses(['NoSchedule', 'NoExecute'])) return { starts: true, stays: true };
  return { starts: false, stays: !refuses(['NoExecute']) };
}

/** The template's affinity with the node by its name in place of any other required one. */
function boundTo(affinity: Affinity | undefined, node: string): Affinity {
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }];
  return {
    ...affinity,
    nodeAffinity: {
      ...affinity?.nodeAffinity,
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] },
    },
  };
}

/** The template of the Pod for one node. */
export function templateFor({ metadata, spec }: DaemonSet, hash: string, node: string): PodTemplateSpec {
  const { template } = spec;
  const generation = metadata.annotations?.[TEMPLATE_GENERATION];
  return {
    metadata: {
      ...template.metadata,
      labels: {
        ...template.metadata?.labels,
        ...(generation === undefined ? {} : { [GENERATION_LABEL]: generation }),
        [HASH_LABEL]: hash,
      },
    },
    spec: {
      ...template.spec,
      affinity: boundTo(template.spec.affinity, node),
      tolerations: tolerationsOf(template.spec),
    },
  };
}

/** The node that a Pod runs on, or is made for. */
export function targetNodeOf({ spec }: Pod): string {
  if (spec.nodeName) return spec.nodeName;
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  for (const { matchFields } of required?.nodeSelectorTerms ?? [])
    for (const { key, operator, values } of matchFields ?? [])
      if (key === 'metadata.name' && operator === 'In' && values?.length === 1) return values[0] as string;
  return '';
}

export function isUpdated({ metadata }: DaemonSet, pod: Pod, hash: string): boolean {
  const { labels = {} } = pod.metadata;
  const generation = metadata.annotations?.[TEMPLATE_GENERATION];
  return labels[HASH_LABEL] === hash || (generation !== undefined && labels[GENERATION_LABEL] === generation);
}
