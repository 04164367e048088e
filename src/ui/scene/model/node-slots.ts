/** Places a node's Pods in its track: as blocks whose width is their CPU request, or as equal tiles. */
import { type Rect, rect } from '../../diagram/geometry.ts';
import type { Motion } from '../story/motion.ts';
import type { ScenePod } from './cluster.ts';

export interface Slot {
  readonly id: string;
  readonly box: Rect;
  /** One Pod, or several that are counted. */
  readonly pods: readonly [ScenePod, ...ScenePod[]];
  /** The Pods belong to several apps. */
  readonly isMixed: boolean;
}

export interface NodeSlots {
  readonly others: readonly Slot[];
  /** Where the Pod of the story is, or would go. As a block, it may reach past the end of the track. */
  readonly subject: Rect;
}

const INSET = 4;
const GAP = 3;
const TILE_COLUMNS = 3;
const TILES_MAX = 4;
/** A smaller share of the largest node is too narrow for a name. */
const BLOCK_SHARE_MIN = 0.12;

/** Width means CPU only if the Pod's request is wide enough to see, or has kept it off a node. */
export function isCpuTheSubject(motions: readonly Motion[]): boolean {
  const decision = motions.find((motion) => motion.kind === 'filter')?.decision;
  if (decision === undefined || decision.asks.milliCpu === 0) return false;
  const { nodes, asks } = decision;
  const largest = Math.max(1, ...nodes.map(({ capacity }) => capacity.milliCpu));
  return (
    asks.milliCpu / largest >= BLOCK_SHARE_MIN ||
    nodes.some(({ filters }) => filters.at(-1)?.lacks?.some(({ resource }) => resource === 'cpu'))
  );
}

/** `subject.key` may be among `pods`; otherwise the subject comes last. Pods without a request get no block. */
export function blockSlots(
  track: Rect,
  widthPerMilliCpu: number,
  pods: readonly ScenePod[],
  subject: { readonly key: string; readonly milliCpu: number },
): NodeSlots {
  let x = track.x;
  const next = (milliCpu: number): Rect => {
    const width = milliCpu * widthPerMilliCpu;
    const gap = Math.min(GAP, width / 4);
    x += width;
    return rect(x - width + gap, track.y + INSET, width - 2 * gap, track.height - 2 * INSET);
  };
  const others: Slot[] = [];
  let own: Rect | undefined;
  for (const pod of pods) {
    if (pod.key === subject.key) own = next(subject.milliCpu);
    else if (pod.requests.milliCpu > 0)
      others.push({ id: pod.key, box: next(pod.requests.milliCpu), pods: [pod], isMixed: false });
  }
  return { others, subject: own ?? next(subject.milliCpu) };
}

type Group = Omit<Slot, 'box'>;

/** One tile for each Pod while they fit, then one for each app's live or terminating Pods, and then the rest is counted. */
function groupsOf(pods: readonly ScenePod[], isRelevant: (pod: ScenePod) => boolean): readonly Group[] {
  const own = pods.filter((pod) => !pod.isSystem || isRelevant(pod));
  const system = pods.filter((pod) => !own.includes(pod));
  const byApp = own.length + Math.min(1, system.length) > TILES_MAX;
  const groups = new Map<string, [ScenePod, ...ScenePod[]]>();
  for (const pod of [...own, ...system]) {
    const id = system.includes(pod) ? 'system' : byApp ? `${pod.app.id} ${pod.isTerminating}` : pod.key;
    groups.set(id, [...(groups.get(id) ?? []), pod] as [ScenePod, ...ScenePod[]]);
  }
  const all = [...groups].map(([id, members]): Group => ({ id, pods: members, isMixed: id === 'system' }));
  if (all.length <= TILES_MAX) return all;
  const rank = (group: Group) => (group.pods.some(isRelevant) ? 0 : 1);
  const sorted = all.toSorted((a, b) => rank(a) - rank(b));
  const rest = sorted.slice(TILES_MAX - 1).flatMap((group) => group.pods) as [ScenePod, ...ScenePod[]];
  return [...sorted.slice(0, TILES_MAX - 1), { id: 'rest', pods: rest, isMixed: true }];
}

/** The last column is the subject's. Pods that matter to the decision are the last to be counted away. */
export function tileSlots(
  track: Rect,
  pods: readonly ScenePod[],
  subjectKey: string,
  isRelevant: (pod: ScenePod) => boolean,
): NodeSlots {
  const groups = groupsOf(
    pods.filter(({ key }) => key !== subjectKey),
    isRelevant,
  );
  const width = track.width / TILE_COLUMNS;
  const tile = (column: number, row: number, rows: number): Rect => {
    const height = (track.height - 2 * INSET + 2) / rows;
    return rect(track.x + column * width + GAP, track.y + INSET + row * height, width - 2 * GAP, height - 2);
  };
  const rows = groups.length > TILE_COLUMNS - 1 ? 2 : 1;
  return {
    others: groups.map((group, i) => ({ ...group, box: tile(i % 2, Math.floor(i / 2), rows) })),
    subject: tile(TILE_COLUMNS - 1, 0, 1),
  };
}
