/** Puts the steps together: fold the graph, describe and measure the cards, and lay them out. */
import { groupBy } from '../../base/collections/group-by.ts';
import { isSystemObject } from '../../kube/relations/app.ts';
import { boundsOf, inflate, type Rect, type Size } from '../diagram/geometry.ts';
import { OUTLINE } from '../diagram/reveal.ts';
import { objectStatus } from '../widgets/objects/object-status.ts';
import { cardSize, faultHeight, type Measure } from './cards/card-size.ts';
import type { DescribeContext } from './cards/describe-workloads.ts';
import { describeCard } from './cards/describe.ts';
import { type Density, fit } from './fit.ts';
import { condense, keepOnly, withNeighbors } from './graph/condense.ts';
import { type Card, fold, type Folding, isSupport, peersOf } from './graph/fold.ts';
import type { LaneInfo, Place, PlacedGraph } from './graph/places.ts';
import { layOut } from './layout/layout.ts';
import { boundsWithNote, type Box, COLUMN, type Group, type Layout, NOTE_OVERHANG } from './layout/types.ts';
import { type SceneCard, type SceneEdge, sceneEdgeOf } from './scene-edges.ts';

export interface SceneLane extends LaneInfo {
  /** What the lane's button does, if there is anything to expand or collapse. */
  readonly action?: 'expand' | 'collapse';
  /** How many of its objects are left out for lack of room. */
  readonly omittedCount: number;
}

export interface Scene {
  readonly cards: readonly SceneCard[];
  readonly edges: readonly SceneEdge[];
  readonly lanes: readonly SceneLane[];
  readonly cardOf: ReadonlyMap<string, string>;
  readonly layout: Layout;
}

export interface SceneOptions extends Omit<DescribeContext, 'isBrief'> {
  readonly measure: Measure;
  readonly room: { readonly width: number; readonly height: number };
  /** The lanes that the user has expanded or collapsed. */
  readonly choices: ReadonlyMap<string, Folding>;
  /** Keys that get a card of their own. */
  readonly pinned: ReadonlySet<string>;
  /** Keys of the objects that have a problem. */
  readonly problems: ReadonlySet<string>;
  /** The diagnosis of the selection is shown. */
  readonly hasChain: boolean;
  /** `narrow` has three columns. `bare` also wraps names earlier, and has no kind label on Pods. The default is `wide`. */
  readonly form?: 'wide' | 'narrow' | 'bare';
  /** In a lesson step with subjects: the room at the smallest legible zoom. Other objects give way to fit it. */
  readonly stepRoom?: SceneOptions['room'] | undefined;
}

/** The lanes with a problem, or with Pods that are starting or stopping. They are not folded to make room. */
function unsettledLanes(
  { nodes, places }: PlacedGraph,
  problems: ReadonlySet<string>,
): ReadonlySet<LaneInfo> {
  const lanes = new Set<LaneInfo>();
  for (const [id, { key, kind, object }] of nodes) {
    const { lane, column } = places.get(id) as Place;
    const isChanging = kind === 'Pod' && object !== undefined && objectStatus(object)?.glyph !== 'ready';
    if (column !== COLUMN.entry && (isChanging || problems.has(key))) lanes.add(lane);
  }
  return lanes;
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
  // The user's namespaces come first, then those of the system, then cluster-scoped objects.
  const isOwn = ({ members: [{ object }] }: SceneCard) => object !== undefined && !isSystemObject(object);
  const usersNamespaces = new Set(cards.filter(isOwn).map(({ lane }) => lane.namespace));
  const rankOf = (namespace: string) => (namespace === '' ? 2 : Number(!usersNamespaces.has(namespace)));
  const used = lanes.filter((lane) => inLane.has(lane) || inLane.has(lane.namespace));
  const byNamespace = [...groupBy(used, ({ namespace }) => namespace)].sort(
    ([a], [b]) => rankOf(a) - rankOf(b),
  );
  return byNamespace.map(([namespace, own]) => ({
    id: namespace,
    hasHeading: byNamespace.length > 1,
    entries: (inLane.get(namespace) ?? []).map(boxOf),
    lanes: own
      .filter((lane) => inLane.has(lane))
      .map((lane) => ({
        id: lane.id,
        hasTitle: lane.app === undefined && lane.release === undefined && namespace !== '',
        frame: lane.release?.id,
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

function sceneAt(
  graph: PlacedGraph,
  { labels, isBrief, omit, healthy }: Density,
  unsettled: ReadonlySet<LaneInfo>,
  options: SceneOptions,
  kept?: ReadonlySet<string>,
): Scene {
  const { measure, choices, pinned, problems, form = 'wide' } = options;
  const isChosen = ({ id }: LaneInfo) => choices.has(id);
  const condensed = condense(kept === undefined ? graph : keepOnly(graph, kept, isChosen), {
    omit,
    isNeeded: (key) => pinned.has(key) || problems.has(key),
    isChosen,
  });
  const foldingOf = (lane: LaneInfo): Folding =>
    choices.get(lane.id) ?? (unsettled.has(lane) || lane.app === undefined ? 'normal' : healthy);
  const folded = fold(condensed, foldingOf, pinned);
  const edgesFrom = groupBy(folded.edges, ({ from }) => from);
  const context = { ...options, isBrief };
  const cards = folded.cards.map((card): SceneCard => {
    const content = describeCard(card, edgesFrom.get(card.id) ?? [], context);
    return { ...card, content, size: cardSize(content, measure, isBrief, form === 'bare') };
  });
  const byId = new Map(cards.map((card) => [card.id, card]));
  const edges = folded.edges.map((edge) => sceneEdgeOf(edge, byId, labels, options));
  const links = edges.map(({ link }) => link);
  const groups = groupsOf(cards, graph.lanes, measure);
  const layout = layOut(groups, links, labels !== 'all', form !== 'wide');
  const inLane = groupBy(cards, ({ lane }) => lane);
  const omitted = groupBy(
    [...graph.nodes.keys()].filter((id) => !condensed.nodes.has(id)),
    (id) => graph.places.get(id)?.lane,
  );
  const actionOf = (lane: LaneInfo): SceneLane['action'] => {
    if (folded.foldedLanes.has(lane) || omitted.has(lane)) return 'expand';
    return canCollapse(inLane.get(lane) ?? []) ? 'collapse' : undefined;
  };
  const lanes = graph.lanes
    .filter(({ id }) => layout.lanes.has(id))
    .map((lane) => ({ ...lane, action: actionOf(lane), omittedCount: omitted.get(lane)?.length ?? 0 }));
  return { cards, edges, lanes, layout, cardOf: folded.cardOf };
}

/** The bounds of the cards of some keys, with their notes. */
export function areaOf(
  { layout, cardOf }: Pick<Scene, 'layout' | 'cardOf'>,
  keys: Iterable<string>,
): Rect | undefined {
  const cards = [...keys].flatMap((key) => layout.cards.get(cardOf.get(key) ?? '') ?? []);
  return cards.length === 0 ? undefined : boundsOf(cards.map(boundsWithNote));
}

export function buildScene(graph: PlacedGraph, options: SceneOptions): Scene {
  const { room, hasChain, problems, pinned, stepRoom } = options;
  const unsettled = unsettledLanes(graph, problems);
  const apps = new Set([...graph.nodes.keys()].flatMap((id) => graph.places.get(id)?.lane.app?.id ?? []));
  const build = (kept?: ReadonlySet<string>) =>
    fit((density) => sceneAt(graph, density, unsettled, options, kept), {
      room,
      hasChain,
      keepsSelectors: stepRoom !== undefined,
      isTight: (options.form ?? 'wide') !== 'wide',
      appCount: apps.size,
    });
  const whole = build();
  if (stepRoom === undefined) return whole;
  const fits = ({ width, height }: Size) => width <= stepRoom.width && height <= stepRoom.height;
  if (fits(whole.layout)) return whole;
  const near = build(withNeighbors(graph, pinned));
  const pinnedArea = areaOf(near, pinned);
  if (pinnedArea === undefined) return whole;
  return fits(inflate(pinnedArea, OUTLINE)) ? near : build(pinned);
}
