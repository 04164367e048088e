/** Which Pods run on which nodes, and why: requests, taints, labels, zones and priorities. */
import { isObject } from '../../../../kube/json/value.ts';
import { matchesRequiredNodeAffinity } from '../../../../kube/pods/node-selector.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { allOf, observed } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, overlaps, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { failedRunOf } from '../../../narration/decision/user-plugins.ts';
import { SCHEDULER } from '../../../cluster-model/components/topology.ts';
import { bold, TONES } from '../../../shapes/basics.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { requestModelOf, sceneFactsOf } from '../../../trace/api-requests/request-model.ts';
import { defineForm } from '../../declare.ts';
import { flow } from '../../parts/layout.ts';
import { podKeyOf } from '../../parts/pods.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { componentCard, controllersCard, schedulerCard } from '../components.ts';
import { drawExchange, type Exchange, exchangeBox, readExchange } from '../exchange.ts';
import { labelsId, needsFoot, slotCountOf } from '../node-rows.ts';
import { type NodeRow, nodeRowsOf, readSpread } from '../read-nodes.ts';
import { nominationOf, type Placement, readPlacement, tileOf } from '../read-placement.ts';
import { classesCard, eventCard, nodeCard, RULE_ID, subjectCard } from './records.ts';
import { pluginCard, shownFunctionsOf } from './plugin-card.ts';
import { nodesBox } from '../zones.ts';

const SIDE_WIDTH = 316;
const CODE_WIDTH = 440;
const CHANNEL_WIDTH = 34;
const OUTSIDE_SHARE = 0.21;

/** The cards beside the nodes, or above them on a phone. An idle scheduler alone folds away. */
function sideBox(
  placement: Placement<Reading>,
  exchange: Exchange | undefined,
  { scale, isNarrow, area }: Sketch,
): Box | undefined {
  const { reading, decision, waiting } = placement;
  const wanted = shownFunctionsOf(reading).length > 0 ? CODE_WIDTH : SIDE_WIDTH;
  const [width, gap] = isNarrow ? [area.width, 4] : [Math.min(wanted, area.width * 0.44), scale.gap * 1.4];
  const trackWidth =
    (area.width - (isNarrow ? 0 : width + CHANNEL_WIDTH) - 3 * scale.padding) * (1 - OUTSIDE_SHARE);
  const records = (own: number): readonly Child[] => [
    exchange && exchangeBox(exchange, reading, scale, own),
    subjectCard(placement, scale, own),
    nodeCard(placement, scale, own),
    eventCard(placement, scale, own),
    classesCard(placement, scale),
  ];
  const components = (own: number): readonly Child[] => [
    !exchange && reading.has('with:apiserver') && componentCard('apiserver', reading, scale),
    controllersCard(placement, scale, own),
    schedulerCard(placement, scale, { width: own, trackWidth, isBrief: exchange !== undefined }),
  ];
  const plugin = pluginCard(reading, scale, width, Boolean(decision && failedRunOf(decision)));
  const cards = [...records(width), plugin, ...components(width)];
  if (cards.filter(Boolean).length === 1 && waiting.length === 0 && !reading.subjects.includes(SCHEDULER))
    return undefined;
  const half = (width - gap) / 2;
  return isNarrow && records(half).some(Boolean)
    ? column(
        { gap },
        plugin,
        row(
          { gap, align: 'start' },
          ...[records, components].map((some) => column({ gap, width: half }, ...some(half))),
        ),
      )
    : column({ gap, width, justify: 'centre' }, ...cards);
}

/** Dashed lines from the subject's rule to the nodes that it selects or is nominated for. They are not messages. */
function drawRule(sketch: Sketch, placement: Placement<Reading>, rows: readonly NodeRow[]): void {
  const { reading, spec, object, nodes, followed } = placement;
  const from = sketch.items.find(({ id }) => id === RULE_ID)?.rect;
  if (!from || !spec || !object) return;
  const nominated = nominationOf(followed, reading);
  for (const { name, labels, evidence } of rows) {
    const node = nodes.find((one) => one.name === name)?.object;
    if (nominated === '' ? !node || !matchesRequiredNodeAffinity(spec, node) : nominated !== name) continue;
    const to = sketch.rectOf(labels.length > 0 && nominated === '' ? labelsId(name) : `track:${name}`);
    const [x, start, end] = [
      sketch.rectOf(nodeId(name)).x - CHANNEL_WIDTH / 2,
      centreOf(from).y,
      centreOf(to).y,
    ];
    sketch.wire(
      `${RULE_ID}:${name}`,
      [point(rightOf(from), start), point(x, start), point(x, end), point(to.x, end)],
      {
        colour: reading.cluster.colourOf(object),
        width: 3,
        isDashed: true,
        evidence: allOf(reading.cluster.evidenceOf(reading.key), evidence),
        isHeadless: true,
        span: [0.3, 0.55],
      },
    );
  }
}

/** Marks a share of every track. The line leaves a gap for a Pod's name. */
function drawShare(sketch: Sketch, percent: string | undefined, rows: readonly NodeRow[]): void {
  for (const { name } of percent ? rows : []) {
    const track = sketch.rectOf(`track:${name}`);
    const [x, top, bottom] = [track.x + (track.width * Number(percent)) / 100, track.y - 6, bottomOf(track)];
    const crossed = sketch.items.find(
      (item) => item.paint?.kind === 'text' && overlaps(item.rect, rect(x - 2, track.y, 4, track.height)),
    )?.rect;
    const spans = crossed
      ? [
          [top, crossed.y],
          [bottomOf(crossed), bottom],
        ]
      : [[top, bottom]];
    for (const [i, ends] of spans.entries())
      sketch.wire(
        `share:${name}:${i}`,
        ends.map((y) => point(x, y)),
        { colour: TONES.bad, width: 3 },
      );
    sketch.label(
      `share:${name}`,
      bold(`${percent}%`, sketch.scale.label, TONES.bad),
      point(x, top),
      ANCHORS.bottom,
    );
  }
}

/** The `spec.nodeName` in the body of a request: an object, a merge patch or a JSON patch. */
function sentNodeOf({ trace, us }: Reading, request: HopEvent): unknown {
  const sent = sceneFactsOf(trace, requestModelOf(trace, request, us))?.sent;
  if (!Array.isArray(sent)) return (sent as Partial<Pod> | undefined)?.spec?.nodeName;
  return sent.filter(isObject).findLast(({ path }) => path === '/spec/nodeName')?.['value'];
}

/** A refused request that sets another node has tried to move the followed Pod there. */
function withRefusedMove(
  node: NodeRow,
  placement: Placement<Reading>,
  exchange: Exchange | undefined,
): NodeRow {
  const { followed, reading } = placement;
  const { request, response } = exchange ?? {};
  if (!followed || request?.subject !== podKeyOf(followed) || !response || Number(response.verb) < 400)
    return node;
  return node.name !== followed.spec.nodeName && node.name === sentNodeOf(reading, request)
    ? { ...node, ghost: { ...tileOf(followed, placement), kind: 'barred', evidence: observed(response) } }
    : node;
}

export const placementForm = defineForm(declaration, (reading) => {
  const placement = readPlacement(reading);
  const exchange = reading.has('with:kubectl') ? readExchange(reading, () => true) : undefined;
  const rows = nodeRowsOf(placement).map((node) => withRefusedMove(node, placement, exchange));
  if (rows.length === 0) return undefined;
  const { trackInMilliCpu, verdicts } = placement;
  const spread = readSpread(placement);
  // A CPU track keeps its scale from step to step.
  const hasOutside =
    trackInMilliCpu > 0 || rows.some(({ gone, ghost }) => gone !== undefined || ghost?.kind === 'barred');

  return (sketch) => {
    const { area, isNarrow } = sketch;
    const side = sideBox(placement, exchange, sketch);
    const style = {
      width: area.width - (side && !isNarrow ? side.width + CHANNEL_WIDTH : 0),
      height: area.height - (side && isNarrow ? side.height + 6 : 0),
      verdicts,
      trackInMilliCpu,
      slotCount: slotCountOf(rows, 4),
      outsideShare: hasOutside ? OUTSIDE_SHARE : 0,
      hasFoot: rows.some(needsFoot),
    };
    const nodes = nodesBox(placement, rows, spread, style, sketch);
    sketch.fill(flow(sketch, { gap: isNarrow ? 6 : CHANNEL_WIDTH }, side, nodes));
    if (!isNarrow) drawRule(sketch, placement, rows);
    if (exchange) drawExchange(sketch, exchange, reading);
    if (trackInMilliCpu > 0) drawShare(sketch, reading.setting('with:mark'), rows);
  };
});
