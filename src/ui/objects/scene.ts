/** Puts the steps together: fold the graph, describe and measure the cards, and lay them out. */
import { groupBy } from '../../base/collections/group-by.ts';
import type { Translate } from '../kit/i18n.ts';
import { objectStatus } from '../widgets/objects/object-status.ts';
import { type CardSize, cardSize, faultHeight, type Measure } from './cards/card-size.ts';
import type { CardContent } from './cards/content.ts';
import type { DescribeContext } from './cards/describe-workloads.ts';
import { describeCard } from './cards/describe.ts';
import { type Card, type CardEdge, fold, type Folding, PODS_UNFOLDED_MAX } from './graph/fold.ts';
import type { LaneInfo, PlacedGraph } from './graph/places.ts';
import { layOut } from './layout/layout.ts';
import { type Box, COLUMN, type Group, type Layout, type Link, NOTE_OVERHANG } from './layout/types.ts';

export interface SceneCard extends Card {
  readonly content: CardContent;
  readonly size: CardSize;
}

export interface SceneEdge extends CardEdge {
  readonly labelLines: readonly string[];
}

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
const LABEL_LENGTH_MAX = 24;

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

function labelLinesOf({ type, label, sharedBy, field }: CardEdge, t: Translate): readonly string[] {
  if (sharedBy !== undefined) return [t('objects.edge.shared', { n: sharedBy })];
  if (label === undefined) return field === 'spec.storageClassName' ? ['storageClassName'] : [];
  if (type !== 'selects') return [label];
  const terms = label.replaceAll('app.kubernetes.io/', '…/').split(/,(?![^(]*\))/);
  const fits = terms.length <= 2 && terms.every((term) => term.length <= LABEL_LENGTH_MAX);
  return fits ? terms : [t('objects.edge.labels', { n: terms.length })];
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

function actionOf(cards: readonly Card[], lane: LaneInfo): SceneLane['action'] {
  if (cards.some(({ members }) => members.length > 1)) return 'expand';
  const peers = groupBy(cards, ({ column, section, members: [{ kind }], owner }) =>
    lane.app === undefined
      ? `${section} ${kind}`
      : section !== 'main' || column === COLUMN.config
        ? 'support'
        : `${kind} ${owner}`,
  );
  const foldable = [...peers].filter(([name]) => /^(?:support|Pod |loose )/.test(name));
  return foldable.some(([, own]) => own.length > 1) ? 'collapse' : undefined;
}

export function buildScene(graph: PlacedGraph, options: SceneOptions): Scene {
  const { t, measure, room } = options;
  const folded = fold(graph, foldingRule(graph, options), options.pinned);
  const edgesFrom = groupBy(folded.edges, ({ from }) => from);
  const cards = folded.cards.map((card): SceneCard => {
    const content = describeCard(card, edgesFrom.get(card.id) ?? [], options);
    return { ...card, content, size: cardSize(content, measure) };
  });
  const byId = new Map(cards.map((card) => [card.id, card]));
  const groups = groupsOf(cards, graph.lanes, measure);

  // Without room for everything, only broken edges and those that need no gap keep their labels.
  const arrange = (isCompact: boolean) => {
    const edges: SceneEdge[] = [];
    const links = folded.edges.map((edge): Link => {
      const [source, target] = [byId.get(edge.from), byId.get(edge.to)];
      const row = source?.content.paths?.findIndex(({ field }) => edge.field.startsWith(field)) ?? -1;
      const lines =
        row >= 0 || ((target?.members.length ?? 1) > 1 && edge.type !== 'selects')
          ? []
          : labelLinesOf(edge, t);
      const width = Math.max(0, ...lines.map((line) => measure(line, 'mono')));
      const isStub = edge.to === '';
      const isShown = isStub
        ? lines.length === 1 && width <= NOTE_OVERHANG - 16
        : source?.column === target?.column || (!isCompact && edge.field !== 'spec.storageClassName');
      const labelLines = isShown ? lines : [];
      edges.push({ ...edge, labelLines });
      const label =
        labelLines.length === 0
          ? undefined
          : ({ width, at: edge.type === 'selects' ? 'from' : 'to' } as const);
      return {
        id: edge.id,
        from: edge.from,
        to: edge.to,
        type: edge.type,
        fromOffset: source?.size.pathOffsets[row],
        label,
      };
    });
    return { edges, layout: layOut(groups, links, isCompact) };
  };
  const roomy = arrange(false);
  const { edges, layout } = roomy.layout.width <= room.width ? roomy : arrange(true);
  const inLane = groupBy(cards, ({ lane }) => lane);
  const lanes = graph.lanes
    .filter(({ id }) => layout.lanes.has(id))
    .map((lane) => ({ ...lane, action: actionOf(inLane.get(lane) ?? [], lane) }));
  return { cards, edges, lanes, cardOf: folded.cardOf, layout };
}
