/** Why a filter rejected a node, in a few words. */
import { formatLabelSelector } from '../../../kube/notation/labels.ts';
import type { Affinity, Pod } from '../../../kube/types/pod.ts';
import { fileNameOf } from '../../../protocol/addons/extensions.ts';
import { isUserPlugin } from '../../../protocol/addons/scheduler-plugins.ts';
import type { FilterVerdict, ResourceShortfall } from '../../../protocol/view-state.ts';
import type { Translate } from '../../kit/i18n.ts';
import { filterReasonOf, formatMemory, milliCpuToCores } from '../../narration/decision/captions.ts';
import type { DecidedNode } from '../../narration/decision/checks.ts';
import type { Barrier } from '../../shapes/poses/pose.ts';
import { hostPortsOf, shortLabelKey } from './constraints.ts';

export interface Rejection {
  readonly title: string;
  /** The figures or the rule behind it. May be empty. */
  readonly detail: string;
  /** Set if the node is closed to the Pod. */
  readonly barrier?: Barrier;
  /** Set if the node has too little of it. */
  readonly resource?: string;
}

function amountText({ resource }: ResourceShortfall, amount: number): string {
  if (resource === 'cpu') return String(milliCpuToCores(amount));
  return /^(memory|ephemeral-storage|hugepages-)/.test(resource) ? formatMemory(amount) : String(amount);
}

export function shortfallOf(t: Translate, lack: ResourceShortfall): Rejection {
  if (lack.resource === 'pods') return { title: t('scene.out.pods'), detail: t('scene.out.pods.detail') };
  const amounts = { asked: amountText(lack, lack.asked), free: amountText(lack, Math.max(0, lack.free)) };
  const code = lack.resource === 'cpu' || lack.resource === 'memory' ? lack.resource : 'resource';
  return {
    title: t(`scene.out.${code}`, { resource: lack.resource }),
    detail: t(code === 'cpu' ? 'scene.out.cpus' : 'scene.out.amounts', amounts),
    resource: lack.resource,
  };
}

function requiredLabelsOf({ spec }: Pod): string {
  const terms =
    spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  const expressions = (terms ?? []).map(({ matchExpressions = [] }) =>
    matchExpressions
      .map(({ key, operator, values = [] }) =>
        `${shortLabelKey(key)} ${operator} ${values.join(', ')}`.trim(),
      )
      .join('; '),
  );
  return [
    ...Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => `${shortLabelKey(key)}=${value}`),
    expressions.join(' | '),
  ]
    .filter((text) => text !== '')
    .join('; ');
}

export const selectorsOf = (rules: Affinity['podAffinity']): string =>
  (rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
    .map(({ labelSelector }) => formatLabelSelector(labelSelector))
    .join('; ');

function ownRejectionOf(
  t: Translate,
  { plugin, reasons: [reason = ''], isUnexplained, error }: FilterVerdict,
): Rejection {
  const file = fileNameOf(plugin);
  if (isUnexplained) return { title: t('scene.own.false'), detail: file };
  if (error !== undefined) return { title: t('scene.own.error', { point: 'filter' }), detail: error };
  return { title: reason, detail: t('scene.own.reason', { file }) };
}

function describe(t: Translate, verdict: FilterVerdict, pod: Pod): Rejection {
  const { plugin, lacks, taint, reasons } = verdict;
  if (isUserPlugin(plugin)) return ownRejectionOf(t, verdict);
  if (lacks?.[0] !== undefined) return shortfallOf(t, lacks[0]);
  if (taint !== undefined)
    return {
      title: t('scene.out.taint'),
      detail: taint,
      barrier: 'fence',
    };
  if (plugin === 'NodeUnschedulable')
    return { title: t('scene.out.cordon'), detail: t('scene.out.cordon.detail'), barrier: 'rope' };
  const code = `scene.out.${filterReasonOf(verdict)}`;
  if (!t.has(code)) return { title: plugin, detail: reasons.join(', ') };
  const spread = pod.spec.topologySpreadConstraints?.find((one) => one.whenUnsatisfiable === 'DoNotSchedule');
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {};
  const params = {
    together: selectorsOf(podAffinity),
    apart: selectorsOf(podAntiAffinity),
    labels: requiredLabelsOf(pod),
    ports: hostPortsOf(pod).join(', '),
    maxSkew: spread?.maxSkew ?? 1,
  };
  return { title: t.say({ code }), detail: t.say({ code: `${code}.detail`, params }) };
}

/** Undefined for a node that passed every filter. */
export function rejectionOf(t: Translate, { filters }: DecidedNode, pod: Pod): Rejection | undefined {
  const verdict = filters.find(({ fits }) => !fits);
  return verdict && describe(t, verdict, pod);
}
