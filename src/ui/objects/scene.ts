/** Puts the steps together: fold the graph, describe and measure the cards, and lay them out. */
import { groupBy } from '../../base/collections/group-by.ts';

import { objectStatus } from '../widgets/objects/object-status.ts';
import { cardSize, faultHeight, type Measure } from './cards/card-size.ts';

import type { DescribeContext } from './cards/describe-workloads.ts';
import { describeCard } from './cards/describe.ts';
import { type Card, fold, type Folding, isSupport, peersOf, PODS_UNFOLDED_MAX } from './graph/fold.ts';
import type { LaneInfo, PlacedGraph } from './graph/places.ts';
import { layOut } from './layout/layout.ts';
import { type Box, COLUMN, type Group, type Layout, NOTE_OVERHANG } from './layout/types.ts';
import { type Labels, type SceneCard, type SceneEdge, sceneEdgeOf } from './scene-edges.ts';

export interface SceneLane extends LaneInfo {
  /** What the lane's button does, if there is anything to expand or collapse. */
  readonly action?: 'expand' | 'collapse';
}

export interface Scene {
  readonly cards: readonly SceneCard[];
  readonly edges: readonly SceneEdge[];
  readonly lanes: readonly SceneLane[];
  readonly cardOf: ReadonlyMap<string, string>;
  readonly layout: Layout;
}

export interface SceneOptions extends DescribeContext {
  readonly measure: Measure;
  readonly room: { readonly width: number; readonly height: number };
  /** The lanes that the user has expanded or collapsed. */
  readonly choices: ReadonlyMap<string, Folding>;
  /** Keys that get a card of their own. */
  readonly pinned: ReadonlySet<string>;
  /** Keys of the objects that have a problem. */
  readonly problems: ReadonlySet<string>;
}

/** With more apps than this, the healthy ones take one row each. */
const APPS_OPEN_MAX = 6;
/** Labels that cost less width than this are kept. */
const LABEL_WORTH = 16;

/** Healthy apps make room for the others, but only when room is short. */
function foldingRule(
  graph: PlacedGraph,
  { room, choices, problems }: SceneOptions,
): (lane: LaneInfo) => Folding {
  const byLane = groupBy(graph.nodes, ([id]) => graph.places.get(id)?.lane);
  const unsettled = new Set<LaneInfo | undefined>();
  let height = 0;
  for (const [lane, entries] of byLane) {
    const nodes = entries
      .filter(([id]) => graph.places.get(id)?.column !== COLUMN.entry)
      .map(([, node]) => node);
    const pods = nodes.filter(({ kind }) => kind === 'Pod');
    if (
      nodes.some(({ key }) => problems.has(key)) ||
      pods.some(({ object }) => object && objectStatus(object)?.glyph !== 'ready')
    )
      unsettled.add(lane);
    const hasSecondBand = entries.some(([id]) => graph.places.get(id)?.section !== 'main');
    height +=
      20 + Math.max(76, pods.length > PODS_UNFOLDED_MAX ? 0 : pods.length * 52) + (hasSecondBand ? 96 : 0);
  }
  const apps = [...byLane.keys()].filter((lane) => lane?.app !== undefined).length;
  const healthy =
    apps > APPS_OPEN_MAX ? 'collapsed' : apps > 1 && height > room.height ? 'stacked' : 'normal';
  return (lane) =>
    choices.get(lane.id) ?? (unsettled.has(lane) || lane.app === undefined ? 'normal' : healthy);
}

function groupsOf(
  cards: readonly SceneCard[],
  lanes: readonly LaneInfo[],
  measure: Measure,
): readonly Group[] {
  const boxOf = ({ id, column, section, owner, beside, size, content: { faults = [] } }: SceneCard): Box => ({
    id,
    column,
    section,
    owner,
    beside,
    width: size.width,
    height: size.height,
    noteHeight: (width) => faultHeight(faults, width + NOTE_OVERHANG, measure),
  });
  const inLane = groupBy(cards, ({ lane, column }) => (column === COLUMN.entry ? lane.namespace : lane));
  // The user's first namespace comes first, and cluster-scoped objects last.
  const used = lanes.filter((lane) => inLane.has(lane) || inLane.has(lane.namespace));
  const byNamespace = [...groupBy(used, ({ namespace }) => namespace)].sort(
    ([a], [b]) => Number(!a) - Number(!b),
  );
  return byNamespace.map(([namespace, own]) => ({
    id: namespace,
    hasHeading: byNamespace.length > 1,
    entries: (inLane.get(namespace) ?? []).map(boxOf),
    lanes: own
      .filter((lane) => inLane.has(lane))
      .map((lane) => ({
        id: lane.id,
        hasTitle: lane.app === undefined && namespace !== '',
        boxes: (inLane.get(lane) ?? []).map(boxOf),
      })),
  }));
}

function canCollapse(cards: readonly Card[]): boolean {
  const stacks = cards.flatMap((card) =>
    isSupport(card) ? 'support' : (peersOf(card.members[0], card) ?? []),
  );
  return new Set(stacks).size < stacks.length || cards.some(({ members }) => members[0].isRetired === true);
}

export function buildScene(graph: PlacedGraph, options: SceneOptions): Scene {
  const { measure, room } = options;
  const folded = fold(graph, foldingRule(graph, options), options.pinned);
  const edgesFrom = groupBy(folded.edges, ({ from }) => from);
  const cards = folded.cards.map((card): SceneCard => {
    const content = describeCard(card, edgesFrom.get(card.id) ?? [], options);
    return { ...card, content, size: cardSize(content, measure) };
  });
  const byId = new Map(cards.map((card) => [card.id, card]));
  const groups = groupsOf(cards, graph.lanes, measure);
  const arrange = (labels: Labels) => {
    const edges = folded.edges.map((edge) => sceneEdgeOf(edge, byId, labels, options));
    return {
      edges,
      layout: layOut(
        groups,
        edges.map(({ link }) => link),
        labels !== 'all',
      ),
    };
  };
  // Labels give way before the graph has to scroll sideways.
  let arranged = arrange('all');
  for (const labels of ['selectors', 'none'] as const) {
    const tighter = arranged.layout.width > room.width ? arrange(labels) : arranged;
    if (tighter.layout.width < arranged.layout.width - LABEL_WORTH) arranged = tighter;
  }
  const inLane = groupBy(cards, ({ lane }) => lane);
  const actionOf = (lane: LaneInfo): SceneLane['action'] =>
    folded.foldedLanes.has(lane) ? 'expand' : canCollapse(inLane.get(lane) ?? []) ? 'collapse' : undefined;
  const lanes = graph.lanes
    .filter(({ id }) => arranged.layout.lanes.has(id))
    .map((lane) => ({ ...lane, action: actionOf(lane) }));
  return { ...arranged, cards, lanes, cardOf: folded.cardOf };
}
