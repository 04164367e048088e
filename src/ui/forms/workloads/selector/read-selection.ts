/** Which Pods a selector matches, and what its owner did to them during the step. */
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { KubeObject, LabelSelector } from '../../../../kube/json/value.ts';
import { formatLabelSelector, matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { selectorAt } from '../../../../kube/relations/selectors.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { writeRequestAt, latestEvidence } from '../../parts/sources.ts';
import { observedAll, type Cited } from '../../../../protocol/evidence.ts';
import { TONES } from '../../../shapes/basics.ts';
import type { Turn } from '../../../shapes/sketch.ts';
import { specOf } from '../../../story/poses/fields.ts';
import { shortLabels } from '../../../story/poses/names.ts';
import { type FormPod, formPodOf } from '../../parts/pods.ts';
import type { Reading } from './declaration.ts';

type Verb = 'create' | 'adopt' | 'release' | 'delete';

export interface Candidate extends FormPod {
  /** The label that decides whether it matches. */
  readonly label: string;
  readonly note: string;
  readonly isMatch: boolean;
  readonly isOwned: boolean;
  readonly turns: readonly (Turn & Cited & { readonly verb: Verb })[];
}

export interface Selection extends Cited {
  readonly object: KubeObject;
  readonly colour: string;
  readonly text: string;
  readonly candidates: readonly Candidate[];
  /** Undefined for a Service. */
  readonly desired: number | undefined;
  readonly count: number;
  /** The last different count during the step. */
  readonly was: number | undefined;
  /** The Pods that the step ended by deleting, because there were too many. The picture still counts them. */
  readonly surplus: number;
  readonly changeCount: number;
}

function verbOf(before: Pod | undefined, after: Pod | undefined, { metadata }: KubeObject): Verb | undefined {
  const [owned, owns] = [before, after].map((pod) => pod && controllerOf(pod)?.uid === metadata.uid);
  const wasLeaving = before?.metadata.deletionTimestamp;
  // A Pod without a node has no grace period.
  if (after === undefined) return owned && !wasLeaving ? 'delete' : undefined;
  if (owns && !owned) return before === undefined ? 'create' : 'adopt';
  if (owned && !owns) return 'release';
  return owns && after.metadata.deletionTimestamp && !wasLeaving ? 'delete' : undefined;
}

/** What the owner did during the step, every count that it met, and the last version of each Pod. */
function changesOf({ trace, sinceUs, us }: Reading, owner: KubeObject, selector: LabelSelector) {
  const { namespace, uid } = owner.metadata;
  const prefix = `pods/${namespace}/`;
  const pods = new Map(trace.objectsAt(sinceUs, prefix).map(({ key, object }) => [key, object as Pod]));
  const gone = new Set<string>();
  // A ReplicaSet ignores the Pods of another controller.
  const isCounted = (pod: Pod) =>
    isPodActive(pod) &&
    matchesLabelSelector(selector, pod.metadata.labels) &&
    (controllerOf(pod)?.uid ?? uid) === uid;
  const count = () => [...pods].filter(([key, pod]) => !gone.has(key) && isCounted(pod)).length;
  const [changes, counts] = [[] as (Cited & { key: string; verb: Verb })[], [] as number[]];
  for (const { key, object, atUs } of trace.objectWrites.slice(
    trace.objectEpoch(sinceUs),
    trace.objectEpoch(us),
  )) {
    if (!key.startsWith(prefix)) continue;
    const after = (object ?? undefined) as Pod | undefined;
    const verb = verbOf(pods.get(key), after, owner);
    if (verb)
      changes.push({
        key,
        verb,
        evidence: observedAll([writeRequestAt(trace, key, atUs)]) ?? evidenceAt(trace, key, atUs),
      });
    if (after) pods.set(key, after);
    gone[after ? 'delete' : 'add'](key);
    counts.push(count());
  }
  for (const key of gone) if (changes.every((change) => change.key !== key)) pods.delete(key);
  return { changes, counts, pods, gone, count: count() };
}

/** The key of the first requirement that the Pod fails, or else of the first one. */
function decisiveKeyOf(
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
  { metadata }: Pod,
): string {
  const failed = [
    ...Object.keys(matchLabels).filter((key) => metadata.labels?.[key] !== matchLabels[key]),
    ...matchExpressions.flatMap((one) =>
      matchesLabelSelector({ matchExpressions: [one] }, metadata.labels) ? [] : one.key,
    ),
  ];
  return failed[0] ?? Object.keys(matchLabels)[0] ?? matchExpressions[0]?.key ?? '';
}

function wasCreatedBy({ trace }: Reading, key: string, pod: Pod, owner: KubeObject): boolean {
  const first = trace
    .objectHistory(key)
    .map(({ object }) => object as Pod | null)
    .find((version) => version?.metadata.uid === pod.metadata.uid);
  return controllerOf(first ?? pod)?.uid === owner.metadata.uid;
}

export function readSelection(reading: Reading): Selection | undefined {
  const { key, cluster, t } = reading;
  const object = cluster.get(key);
  const given = object && selectorAt({ key, object }, 'spec.selector');
  if (object === undefined || given === undefined) return undefined;
  const isService = object.kind === 'Service';
  const selector = isService ? ({ matchLabels: given } as LabelSelector) : given;
  const { changes, counts, pods, gone, count } = changesOf(reading, object, selector);
  const colour = cluster.colourOf(object);
  const desired = isService ? undefined : (specOf(object).replicas ?? 1);
  const deleted = changes.slice(changes.findLastIndex(({ verb }) => verb !== 'delete') + 1);
  const surplus = count === desired ? deleted.map((one) => one.key) : [];
  const candidateOf = ([own, pod]: readonly [string, Pod]): Candidate => {
    const { labels, deletionTimestamp } = pod.metadata;
    const isGone = gone.has(own) || deletionTimestamp !== undefined;
    const [labelKey, owner] = [decisiveKeyOf(selector, pod), controllerOf(pod)];
    const value = labels?.[labelKey];
    return {
      ...formPodOf(pod, reading),
      evidence: latestEvidence(reading, own, pod),
      // A relabelled Pod is still the same Pod.
      ...(!isService && wasCreatedBy(reading, own, pod, object) && { colour }),
      ...(isGone && { state: 'off' }),
      ...(surplus.includes(own) && { state: 'terminating', colour: TONES.bad }),
      app: '',
      note: isGone ? t('stage.gone') : isService || owner ? '' : t('form.selector.noOwner'),
      isMatch: matchesLabelSelector(selector, labels),
      isOwned: (!isGone || surplus.includes(own)) && owner?.uid === object.metadata.uid,
      label: value === undefined ? t('form.selector.noLabel') : shortLabels(`${labelKey}=${value}`),
      turns: changes.flatMap((one, index) =>
        one.key === own ? { verb: one.verb, evidence: one.evidence, index, count: changes.length } : [],
      ),
    };
  };
  // A new Pod keeps its place in the next step.
  const ageOf = ([own, pod]: readonly [string, Pod]) => `${pod.metadata.creationTimestamp} ${own}`;
  return {
    evidence: cluster.evidenceOf(key),
    object,
    colour,
    count,
    text: shortLabels(formatLabelSelector(selector)),
    candidates: [...pods].toSorted((a, b) => ageOf(a).localeCompare(ageOf(b))).map(candidateOf),
    desired,
    surplus: surplus.length,
    was: changes.length > 0 ? counts.findLast((one) => one !== count) : undefined,
    changeCount: changes.length,
  };
}
