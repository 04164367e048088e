/** Draws what a gesture would do into the cluster's pose. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { type KubeObject, jsonEqual } from '../../../kube/json/value.ts';
import { isSystemObject, appOf } from '../../../kube/relations/app.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ActionOutcome } from '../../../protocol/preview.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { AppColours } from '../../widgets/objects/app-colour.ts';
import { podView } from '../../cluster-model/pods/pod-view.ts';
import type { ClusterPose, MachineView, NamedPod } from '../../shapes/poses/cluster-pose.ts';
import { namedPodOf } from '../../pictures/cluster/pose/pods.ts';
import type { Mark, Note } from '../../shapes/poses/pose.ts';
import { FADED } from '../../shapes/basics.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import { barrierOf, marksOf } from '../../story/poses/marks.ts';
import { scenePodOf } from '../../story/poses/node-usage.ts';
import { namesOf } from '../fit/obstacles.ts';
import '../texts.ts';

interface PodChanges {
  /** New on a node, or with a new image. */
  readonly placed: readonly Pod[];
  readonly waiting: readonly Pod[];
  readonly removed: readonly Pod[];
}

const isPresent = (pod: Pod | null): pod is Pod => pod !== null && !pod.metadata.deletionTimestamp;
const identityOf = (pod: Pod | null): string =>
  isPresent(pod)
    ? [pod.metadata.uid, pod.spec.nodeName, ...pod.spec.containers.map(({ image }) => image)].join()
    : '';

/** A status that changes by itself is not the gesture's outcome. */
function podChangesOf({ changes }: ActionOutcome): PodChanges {
  const pairs = changes
    .filter(
      ({ key, before, after }) => key.startsWith('pods/') && !isSystemObject((after ?? before) as KubeObject),
    )
    .map(({ before, after }) => [before as Pod | null, after as Pod | null] as const)
    .filter(([before, after]) => identityOf(before) !== identityOf(after));
  const added = pairs.map(([, after]) => after).filter(isPresent);
  return {
    placed: added.filter(({ spec }) => spec.nodeName),
    waiting: added.filter(({ spec }) => !spec.nodeName),
    removed: pairs.flatMap(([before, after]) =>
      isPresent(before) && (before.spec.nodeName || !isPresent(after)) ? [before] : [],
    ),
  };
}

/** Pods that go because their node closes are evicted. */
const removalOf = ({ changes }: ActionOutcome): 'evict' | 'stop' =>
  changes.some(({ before, after }) => after?.kind === 'Node' && !jsonEqual(before?.['spec'], after['spec']))
    ? 'evict'
    : 'stop';

/** One sentence: the command's error, the Pods that change, or else its output. */
export function outcomeNote(outcome: ActionOutcome, t: Translate): Note {
  const { changes, errors, output, exitCode, isComplete } = outcome;
  // A drain that a budget refuses keeps retrying, and never exits.
  const hasFailed = exitCode === null ? isComplete : exitCode !== 0;
  const error = errors.findLast((line) => /^error/i.test(line)) ?? errors.at(-1);
  if (hasFailed && error !== undefined) return { text: error, tone: 'bad' };
  const { placed, waiting, removed } = podChangesOf(outcome);
  const failing = placed.filter(isFailing).length;
  const counts = [
    [removalOf(outcome), removed.length],
    ['start', placed.length - failing],
    ['fail', failing],
    ['wait', waiting.length],
  ] as const;
  const lost = removed.filter(
    (pod) => !controllerOf(pod) && !placed.some((one) => appOf(one).id === appOf(pod).id),
  );
  const phrases = [
    ...counts.flatMap(([what, n]) => (n > 0 ? [t(`hands.would.${what}`, { n })] : [])),
    ...(lost.length > 0
      ? [t('hands.would.lose', { pods: namesOf(lost.map((pod) => appOf(pod).name)) })]
      : []),
    ...(isComplete ? [] : [t('hands.would.partial')]),
  ];
  const changesService = changes.some(({ key }) => key.startsWith('services/'));
  return {
    text: phrases.join('\n') || (changesService && output[0]) || t('hands.would.nothing'),
    tone: failing + waiting.length + lost.length > 0 ? 'warning' : 'plain',
  };
}

function ghostOf(pod: Pod, t: Translate, colours: AppColours): NamedPod {
  const { key, app, requests } = scenePodOf(pod);
  const named = namedPodOf(t, podView(key, pod, undefined, true), colours(app), false);
  return {
    ...named,
    /* A generated name is not settled until the gesture runs. */
    name: named.app,
    suffix: '',
    role: 'related',
    isPreview: true,
    milliCpu: requests.milliCpu,
    ...(named.state !== 'failing' && { state: 'starting', words: [t('hands.preview')] }),
  };
}

function remarkOf(
  added: readonly NamedPod[],
  removed: number,
  outcome: ActionOutcome,
  t: Translate,
): Note | undefined {
  const failing = added.filter(({ state }) => state === 'failing').length;
  if (failing > 0) return { text: t('hands.would.fail', { n: failing }), tone: 'bad' };
  if (added.length > 0)
    return {
      text: t(removed === added.length ? 'hands.would.replace' : 'hands.would.start', { n: added.length }),
      tone: 'good',
    };
  return removed > 0
    ? { text: t(`hands.would.${removalOf(outcome)}`, { n: removed }), tone: 'warning' }
    : undefined;
}

export function withOutcome(
  pose: ClusterPose,
  outcome: ActionOutcome,
  t: Translate,
  colours: AppColours,
): ClusterPose {
  const { placed, waiting, removed } = podChangesOf(outcome);
  const leaving = new Set(removed.map((pod) => scenePodOf(pod).key));
  const arriving = groupBy(placed, ({ spec }) => spec.nodeName);
  const nodes = pose.nodes.map((view): MachineView => {
    const { name, capacity } = view;
    const added = (arriving.get(name) ?? []).map((pod) => ghostOf(pod, t, colours));
    const unplaced = [...added];
    /* A replacement takes its predecessor's place, because the two may not fit side by side. */
    const pods = view.pods.map((pod): NamedPod => {
      if (!leaving.has(pod.key)) return pod;
      const at = unplaced.findIndex(({ app }) => app === pod.app);
      return (
        (at < 0 ? undefined : unplaced.splice(at, 1)[0]) ?? {
          ...pod,
          state: 'terminating',
          words: [],
          isLeaving: true,
        }
      );
    });
    const node = outcome.changes.find(({ key }) => key === `nodes/${name}`)?.after as Node | null | undefined;
    const changed = node && {
      barrier: barrierOf(node),
      barrierOpacity: barrierOf(node) === capacity?.barrier ? undefined : FADED,
      marks: marksOf(node, t).map(
        (mark): Mark =>
          capacity?.marks.some(({ text }) => text === mark.text) ? mark : { ...mark, state: 'preview' },
      ),
    };
    const isTainted = changed?.marks.some(({ kind, state }) => kind === 'taint' && state === 'preview');
    const remark =
      remarkOf(added, view.pods.filter(({ key }) => leaving.has(key)).length, outcome, t) ??
      (isTainted ? ({ text: t('hands.would.add'), tone: 'warning' } as const) : undefined);
    return {
      ...view,
      pods: [...pods, ...unplaced],
      capacity: capacity && { ...capacity, ...changed, remark },
    };
  });
  const destinations = new Map(placed.map((pod) => [scenePodOf(pod).key, pod.spec.nodeName]));
  const queue = [
    ...waiting.map((pod) => ({ ...ghostOf(pod, t, colours), words: [t('hands.would.queue')] })),
    ...pose.scheduler.queue
      .filter(({ key }) => waiting.length === 0 && !leaving.has(key))
      .map((pod) =>
        destinations.has(pod.key) ? { ...pod, words: [`→ ${destinations.get(pod.key)}`] } : pod,
      ),
  ];
  return { ...pose, nodes, scheduler: { ...pose.scheduler, queue } };
}
