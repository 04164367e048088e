/** A node's Pods in a row: as blocks whose width is their request, or as tiles that fit their names. */

import { groupBy } from '../../../base/collections/group-by.ts';
import { milliValueOf } from '../../../kube/notation/quantity.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { counted } from '../../../protocol/evidence.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import type { ResourceAmounts } from '../../../protocol/view-state.ts';
import { clamp } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { AppColours } from '../../widgets/objects/app-colour.ts';
import type { Track, TrackBlock } from '../../shapes/poses/close-up-pose.ts';
import type { NodeView, PodView } from '../../shapes/poses/pose.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import { relevanceTo } from './constraints.ts';
import { statusTextOf } from './fields.ts';
import { type SceneNode, type ScenePod, scenePodOf } from './node-usage.ts';
import { podStateOf } from './nodes.ts';

/** A smaller share of the largest node is too narrow for a name. */
const BLOCK_SHARE_MIN = 0.12;
/** Add-ons that request less of a node do not decide its score. */
const ADD_ON_SHARE_MIN = 0.1;
const TILES_MAX = 3;
/** How many letters a track of tiles holds in large and in small type. */
const TRACK_LETTERS = { large: 34, small: 48 } as const;

/** Width means CPU only if the Pod's request is wide enough to see, or has kept it off a node. */
export function showsCpu(trace: TraceWindow, pod: Pod, us: number): boolean {
  const { key, requests } = scenePodOf(pod);
  const sizes = trace
    .objectsAt(us, 'nodes/')
    .map(({ object }) => milliValueOf((object as Node).status?.allocatable?.['cpu']));
  const checked = schedulingCyclesOf(trace, key)[0]?.decision.nodes ?? [];
  return (
    requests.milliCpu / Math.max(1, ...sizes) >= BLOCK_SHARE_MIN ||
    checked.some(({ filters }) => filters.at(-1)?.lacks?.some(({ resource }) => resource === 'cpu'))
  );
}

export interface TrackContext {
  readonly t: Translate;
  readonly colours: AppColours;
  readonly subject: ScenePod;
  readonly largest: ResourceAmounts;
  /** Whether a Pod keeps its full colour. */
  readonly isLit: (pod: ScenePod) => boolean;
}

export function trackBlockOf(
  pod: ScenePod,
  share: number,
  { colours, subject, isLit }: TrackContext,
): TrackBlock {
  const { key, app, object } = pod;
  const [state, status] = [podStateOf(object), statusTextOf(object)];
  return {
    key,
    ...citePod(object),
    share,
    state,
    name: app.name,
    note:
      state === 'ready' || (state === 'starting' && key === subject.key)
        ? ''
        : status === 'ContainerCreating'
          ? 'Pending'
          : status,
    label: `Pod ${object.metadata.name}, ${status}`,
    colour: colours(app),
    emphasis: key === subject.key ? 'subject' : isLit(pod) ? 'normal' : 'muted',
  };
}

/** Pods without a request get no block. The followed Pod is left out. */
export function resourceTrack(
  { pods, allocatable }: SceneNode,
  resource: keyof ResourceAmounts,
  context: TrackContext,
): Track {
  const { subject, largest } = context;
  const shareOf = (amounts: ResourceAmounts) => amounts[resource] / largest[resource];
  return {
    length: shareOf(allocatable),
    unit: resource === 'milliCpu' ? 1000 / largest.milliCpu : 0,
    request: shareOf(subject.requests),
    blocks: pods
      .filter(({ key, requests }) => key !== subject.key && requests[resource] > 0)
      .map((pod) => trackBlockOf(pod, shareOf(pod.requests), context)),
  };
}

const countOf = (pods: readonly ScenePod[]) => counted(pods.map(({ object }) => citePod(object)));

/** With its margins. */
const lettersOf = (name: string, least = 8): number => clamp(name.length + 2, least, 26);

/** One tile for each Pod while they fit, then one for each app. Failures and Pods that matter to the decision fold last. */
export function tileTrack({ pods, allocatable }: SceneNode, context: TrackContext): Track {
  const { subject, t } = context;
  const isRelevant = relevanceTo(subject);
  const rankOf = (pod: ScenePod) => 2 * Number(isRelevant(pod)) + Number(isFailing(pod.object));
  const shown = pods.filter((pod) => pod.key !== subject.key && (!pod.isSystem || rankOf(pod) > 0));
  const groups =
    shown.length <= TILES_MAX
      ? shown.map((pod) => [pod])
      : [
          ...groupBy(
            shown.toSorted((a, b) => rankOf(b) - rankOf(a)),
            (pod) => `${pod.app.id} ${pod.isTerminating} ${rankOf(pod)}`,
          ).values(),
        ];
  const tileOf = (group: readonly ScenePod[]): TrackBlock => {
    const block = trackBlockOf(group[0] as ScenePod, 0, context);
    return group.length > 1 ? { ...block, note: `×${group.length}`, evidence: countOf(group) } : block;
  };
  const hidden = pods.filter((pod) => pod.isSystem && pod.key !== subject.key && !shown.includes(pod));
  // As in the scheduler's score, CPU and memory count equally.
  const share = hidden.reduce(
    (sum, { requests }) =>
      sum +
      (requests.milliCpu / allocatable.milliCpu + requests.memoryInBytes / allocatable.memoryInBytes) / 2,
    0,
  );
  const addOns =
    share > ADD_ON_SHARE_MIN
      ? [
          {
            ...tileOf(hidden),
            evidence: countOf(hidden),
            name: t('scene.addOns'),
            colour: 'var(--t3)',
          },
        ]
      : [];
  const tilesOf = (count: number): readonly TrackBlock[] => {
    const rest = groups.slice(count).flat();
    const others =
      rest.length > 0
        ? [{ ...tileOf(rest), evidence: countOf(rest), name: t('scene.others'), colour: 'var(--t3)' }]
        : [];
    return [...addOns, ...groups.slice(0, count).map(tileOf), ...others];
  };
  // The subject's tile also holds its status.
  const own = lettersOf(subject.app.name, 11);
  const lengthOf = (tiles: readonly TrackBlock[]) =>
    tiles.reduce((sum, { name }) => sum + lettersOf(name), own);
  // Rather than cut names, it folds more Pods, but only those that do not matter.
  let count = groups.length > TILES_MAX ? TILES_MAX - 1 : groups.length;
  const canFold = () =>
    count > 0 && groups.slice(count - 1).every((group) => group.every((pod) => rankOf(pod) === 0));
  while (lengthOf(tilesOf(count)) > TRACK_LETTERS.small && canFold()) count--;
  const tiles = tilesOf(count);
  const total = Math.max(TRACK_LETTERS.large, lengthOf(tiles));
  return {
    length: 1,
    unit: 0,
    request: own / total,
    blocks: tiles.map((tile) => ({ ...tile, share: lettersOf(tile.name) / total })),
  };
}

/** The Pods that request no CPU, and so have no block in a CPU track. */
export const unsizedOn = ({ pods }: SceneNode, view: NodeView | undefined): readonly PodView[] =>
  (view?.pods ?? []).filter(
    ({ key, role }) =>
      role !== 'subject' && pods.some((pod) => pod.key === key && pod.requests.milliCpu === 0),
  );
