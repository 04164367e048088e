/**
 * Narrows the nodes down as the scheduler's filters do, and blames the filter that leaves none. The findings
 * continue a chain, so their links may be empty.
 */
import { formatLabelSelector } from '../../../kube/notation/labels.ts';
import { matchesNodeSelector, matchesRequiredNodeAffinity } from '../../../kube/pods/node-selector.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import { tolerates } from '../../../kube/pods/tolerations.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node, Taint } from '../../../kube/types/node.ts';
import type { Pod, PodAffinity } from '../../../kube/types/pod.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { codeList, run, titleOf } from '../../objects.ts';
import { type PodCase, specField, templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text, type TextCode } from '../../texts.ts';
import { explainNodeSelector, termsText } from './node-selector.ts';
import { explainResources, hasRoomFor, isBeingVacated } from './resources.ts';

type Nodes = readonly KeyedObject<Node>[];

const namesOf = (nodes: Nodes) => nodes.map(({ object }) => object.metadata.name ?? '');
const isConditionTaint = ({ key }: Taint) => key.startsWith('node.kubernetes.io/');
const isControlPlaneTaint = ({ key }: Taint) => key === 'node-role.kubernetes.io/control-plane';

function untolerated({ spec }: Pick<Pod, 'spec'>, node: Node): readonly Taint[] {
  const cordon = node.spec.unschedulable
    ? [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }]
    : [];
  return [...(node.spec.taints ?? []), ...cordon].filter(
    (taint) => taint.effect !== 'PreferNoSchedule' && !spec.tolerations?.some((one) => tolerates(one, taint)),
  );
}

/** Nodes that would take the Pod if they were healthy and not cordoned. */
function explainUnavailable(nodes: Nodes): Finding {
  const cordoned = nodes.filter(({ object }) => object.spec.unschedulable);
  const [first, ...others] = cordoned;
  if (first === undefined) return { links: [], next: nodes.map(({ key }) => key) };
  const names = namesOf(cordoned);
  const link = linkTo(
    first,
    text('node.cordoned', { object: titleOf(first.object) }),
    [],
    'kubectl get nodes',
  );
  const params = { nodes: codeList(names), count: names.length, field: 'spec.unschedulable', value: 'true' };
  return {
    links: [others.length === 0 ? link : { ...link, alike: others.map(({ key }) => key) }],
    rootCause: causeAt(first.key, text('cause.cordoned', params)),
    fix: { title: text('fix.uncordon', params), actions: [run(`kubectl uncordon ${names.join(' ')}`)] },
  };
}

/** The Pod tolerates the taints that users have set on the node. */
export const isPermittedOn = (pod: Pick<Pod, 'spec'>, node: Node): boolean =>
  untolerated(pod, node).every(isConditionTaint);

/** For a Pod, or a template, that is permitted on none of these nodes. */
export function explainTaints(
  pod: Parameters<typeof templateFix>[0],
  template: Pick<Pod, 'spec'>,
  nodes: Nodes,
): Finding {
  const taints = nodes
    .flatMap(({ object }) => untolerated(template, object))
    .filter((one) => !isConditionTaint(one));
  const { key, value, effect } = taints.find((one) => !isControlPlaneTaint(one)) ?? (taints[0] as Taint);
  const tainted = nodes.filter(({ object }) => object.spec.taints?.some((one) => one.key === key));
  const taint = `${key}${value ? `=${value}` : ''}:${effect}`;
  const toleration = value ? { key, value, effect } : { key, operator: 'Exists', effect };
  const first = tainted[0] as KeyedObject<Node>;
  const link = linkTo(first, text('node.tainted', { object: titleOf(first.object), taint }));
  const params = { ...specField(pod.source, 'tolerations', taint), nodes: codeList(namesOf(tainted)) };
  const tolerations = [...(template.spec.tolerations ?? []), toleration];
  return {
    links: [{ ...link, alike: tainted.slice(1).map((node) => node.key) }],
    rootCause: causeAt(pod.source.key, text('cause.taint', params)),
    ...templateFix(pod, text('fix.tolerate', { taint }), {
      op: 'add',
      path: '/tolerations',
      value: tolerations,
    }),
  };
}

/** The bound volumes of a Pod that only some nodes can reach. */
function pinnedVolumesOf({ object, snapshot: { objects } }: PodCase) {
  return claimKeysOf(object).flatMap((claim) => {
    const name = objects.get<PersistentVolumeClaim>(`persistentvolumeclaims/${claim}`)?.spec.volumeName;
    const key = `persistentvolumes/${name}`;
    const volume = objects.get<PersistentVolume>(key);
    const nodeSelectorTerms = volume?.spec.nodeAffinity?.required?.nodeSelectorTerms;
    return volume && nodeSelectorTerms ? [{ key, object: volume, nodeSelectorTerms }] : [];
  });
}

function termOf(affinity: PodAffinity | undefined): { value: string; topologyKey: string } {
  const [term] = affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return { value: formatLabelSelector(term?.labelSelector), topologyKey: term?.topologyKey ?? '' };
}

/** Constraints that depend on the other Pods. The scheduler's message says which one failed. */
function explainConstraint(
  { object: { spec }, source }: PodCase,
  reasons: string,
  count: number,
): Finding | undefined {
  const blame = (code: TextCode, field: string, value: string, more = {}): Finding => ({
    links: [],
    rootCause: causeAt(source.key, text(code, { ...specField(source, field, value), count, ...more })),
  });
  if (reasons.includes('free ports')) {
    const i = spec.containers.findIndex(({ ports }) => ports?.some(({ hostPort }) => hostPort));
    const ports = spec.containers[i]?.ports ?? [];
    const j = ports.findIndex(({ hostPort }) => hostPort);
    return blame('cause.host-port', `containers[${i}].ports[${j}].hostPort`, String(ports[j]?.hostPort));
  }
  for (const [reason, field, code] of [
    ['match pod affinity', 'podAffinity', 'cause.pod-affinity'],
    ['match pod anti-affinity', 'podAntiAffinity', 'cause.pod-anti-affinity'],
  ] as const) {
    const term = termOf(spec.affinity?.[field]);
    if (reasons.includes(reason)) return blame(code, `affinity.${field}`, term.value, term);
  }
  const i =
    spec.topologySpreadConstraints?.findIndex((one) => one.whenUnsatisfiable === 'DoNotSchedule') ?? -1;
  const spread = spec.topologySpreadConstraints?.[i];
  if (spread === undefined || !reasons.includes('topology spread')) return undefined;
  const field = `topologySpreadConstraints[${i}]`;
  return /spread constraints(?! \(missing)/.test(reasons)
    ? blame('cause.spread-skew', `${field}.maxSkew`, String(spread.maxSkew), {
        topologyKey: spread.topologyKey,
      })
    : blame('cause.spread-key', `${field}.topologyKey`, spread.topologyKey);
}

/** A ReadWriteOncePod claim that another Pod uses; undefined once that Pod is going. */
function explainClaimInUse({ object, source, snapshot }: PodCase): Finding | undefined {
  const others = snapshot.objects
    .list<Pod>('pods', object.metadata.namespace)
    .filter((other) => other.object.spec.nodeName && isPodActive(other.object));
  for (const name of claimKeysOf(object)) {
    const key = `persistentvolumeclaims/${name}`;
    const claim = snapshot.objects.get<PersistentVolumeClaim>(key);
    const user = others.find((other) => claimKeysOf(other.object).includes(name));
    if (!claim?.spec.accessModes?.includes('ReadWriteOncePod') || user === undefined) continue;
    const params = {
      object: titleOf(claim),
      field: 'spec.accessModes',
      value: 'ReadWriteOncePod',
      user: titleOf(user.object),
      workload: source.title,
    };
    return {
      links: [linkTo({ key, object: claim }, text('claim.in-use', params))],
      rootCause: causeAt(key, text('cause.claim-in-use', params)),
    };
  }
  return undefined;
}

/** Reasons that are recomputed here. If none of them holds any more, the scheduler is about to retry. */
const RECOMPUTED = /node affinity|taint|unschedulable|Insufficient|Too many pods|no nodes available/;
/** Reasons that one more node would not remove. */
const INDEPENDENT_OF_NODE_COUNT = /match pod affinity|missing required label/;

/** Undefined if the obstacle is gone or going. */
export function explainNoFit(pod: PodCase, reasons: string): Finding | 'unknown' | undefined {
  const { object, snapshot } = pod;
  const all = snapshot.objects.list<Node>('nodes');
  if (all.length === 0) return 'unknown';
  if (reasons.includes('ReadWriteOncePod')) return explainClaimInUse(pod);
  let matching = all.filter((node) => matchesRequiredNodeAffinity(object.spec, node.object));
  if (matching.length === 0) return explainNodeSelector(pod.source, object.spec, all, object);
  for (const volume of pinnedVolumesOf(pod)) {
    matching = matching.filter((node) => matchesNodeSelector(volume, node.object));
    if (matching.length > 0) continue;
    const params = { object: titleOf(volume.object), field: 'spec.nodeAffinity', value: termsText(volume) };
    return {
      links: [linkTo(volume, text('volume.pinned', params))],
      rootCause: causeAt(
        volume.key,
        text('cause.volume-affinity', { ...params, workload: pod.source.title }),
      ),
    };
  }
  const permitted = matching.filter((node) => isPermittedOn(object, node.object));
  if (permitted.length === 0) return explainTaints(pod, object, matching);
  const open = permitted.filter((node) => untolerated(object, node.object).length === 0);
  const unavailable = permitted.filter(
    (node) => !open.includes(node) && hasRoomFor(object, node.object, snapshot),
  );
  if (open.some((node) => isBeingVacated(node.object, snapshot))) return undefined;
  if (unavailable.length > 0 && !INDEPENDENT_OF_NODE_COUNT.test(reasons))
    return explainUnavailable(unavailable);
  const candidates = open.length > 0 ? open : permitted;
  if (!candidates.some((node) => hasRoomFor(object, node.object, snapshot)))
    return explainResources(pod, candidates);
  return explainConstraint(pod, reasons, open.length) ?? (RECOMPUTED.test(reasons) ? undefined : 'unknown');
}
