/** An aggregated API, such as the metrics of `kubectl top`: kube-apiserver forwards the request to a Pod. */
import { requestFact } from '../command/call-evidence.ts';
import { fact } from '../../../protocol/cited-text.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { sectionOf } from './sections.ts';
import { countWord } from '../../shapes/count.ts';
import { type Cited, type Evidence, observed, observedAll } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { panel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  clipped,
  code,
  GROUND,
  INK,
  inkOf,
  noteBox,
  QUIET,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { podId, podTarget } from '../../shapes/things/pod.ts';
import { verbLabel } from '../../shapes/trail-label.ts';
import { cardOfPart, lastHop, lastSegmentOf } from '../../trace/hop-search.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { OutputLine } from '../parts/output.ts';
import { citeNodes, clusterAt } from '../parts/places.ts';
import { answeredAtUs, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { terminalBox, terminalOf } from './output.ts';
import { legsOf } from './path.ts';
import { fittedName, lettersIn, SECONDARY, stationBox } from './pieces.ts';
import { kubeletOf } from './relay.ts';
import { drawStage, otherNodesOf, roomsOf } from './stage.ts';

const COLOUR = 'var(--w-etcd)';
const SAMPLES_MAX = 4;
const SCRAPED_MAX = 2;
/** Longer than metrics-server's default resolution of 60 s. */
const SCRAPE_AGE_MAX_IN_SECONDS = 120;

interface Sample {
  readonly line: OutputLine;
  readonly nameIn: (width: number, size: number) => string;
  readonly colour: string;
  /** CPU and memory, as printed. */
  readonly values: readonly string[];
}

interface Server extends Cited {
  readonly key: string;
  readonly name: string;
  readonly group: string;
  readonly isMetrics: boolean;
  readonly samples: readonly Sample[];
  /** Its response, which has the samples. */
  readonly response: Evidence | undefined;
  /** The name or the namespace that it has no sample for. */
  readonly unknown: string | undefined;
  readonly t: Translate;
}

/** The usage is the point of the table, so its namespaces and the units in its header make room. */
function narrowTable(lines: readonly OutputLine[]): readonly OutputLine[] {
  const header = lines[0]?.text ?? '';
  if (!header.includes('CPU(cores)')) return lines;
  const rows = lines.map(({ text }) =>
    text
      .replaceAll(/\((?:cores|bytes)\)/g, '')
      .split(/\s+/)
      .slice(Number(header.startsWith('NAMESPACE'))),
  );
  const widthOf = (i: number) => Math.max(...rows.map((cells) => cells[i]?.length ?? 0));
  const widths = (rows[0] ?? []).map((_, i) => widthOf(i));
  return lines.map((line, n) => ({
    ...line,
    text: (rows[n] ?? [])
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd(),
  }));
}

function samplesOf(lines: readonly OutputLine[], cluster: Snapshot): readonly Sample[] {
  const pods = new Map(cluster.index.list('pods').map(({ object }) => [object.metadata.name, object]));
  return lines.flatMap((line) => {
    const cells = line.text.split(/\s+/);
    const values = [/^\d+m$/, /^\d+Mi$/].flatMap(
      (pattern) => cells.findLast((cell) => pattern.test(cell)) ?? [],
    );
    const [pod] = cells.flatMap((cell) => pods.get(cell) ?? []);
    const nameIn = (width: number, size: number) =>
      pod ? fittedName(pod, width, size) : elide(cells[0] ?? '', lettersIn(width, size));
    return values.length === 2
      ? [{ line, values, nameIn, colour: pod ? cluster.colourOf(pod) : SECONDARY }]
      : [];
  });
}

const amountOf = ({ values }: Sample, i: number): number => Number.parseInt(values[i] ?? '0');

function samplesBox(
  { samples, response, t }: Server,
  { scale: { label, gap }, isNarrow }: Sketch,
  width: number,
): Box {
  const shown = samples.slice(0, isNarrow ? 2 : SAMPLES_MAX);
  const [size, columns] = [Math.max(13, label - 1), isNarrow ? [0] : [0, 1]];
  const room = width - 2 * gap;
  const [nameWidth, cellWidth] = isNarrow ? [room * 0.46, room * 0.54] : [room * 0.32, room * 0.34];
  const bar = (sample: Sample, i: number) =>
    row(
      { gap: 4, width: cellWidth },
      row({
        width: Math.max(
          2,
          ((cellWidth - size * 4.3) * amountOf(sample, i)) /
            Math.max(1, ...shown.map((one) => amountOf(one, i))),
        ),
        height: size,
        paint: surface(sample.colour, { radius: 3, isGrowing: true }),
      }),
      code(sample.values[i] ?? '', size),
    );
  const more = samples.length > shown.length ? `+${samples.length - shown.length}` : '';
  return column(
    { gap: 3, padding: gap, grow: 1, justify: 'centre', paint: surface(GROUND), evidence: response },
    row(
      {},
      row({ width: nameWidth }, word(more, size, SECONDARY)),
      ...columns.map((i) =>
        row({ width: cellWidth }, word(i === 0 ? 'CPU' : t('replay.stream.memory'), size, SECONDARY)),
      ),
    ),
    ...shown.map((sample) =>
      row(
        {},
        row({ width: nameWidth }, code(sample.nameIn(nameWidth - 6, size), size, inkOf(sample.colour))),
        ...columns.map((i) => bar(sample, i)),
      ),
    ),
  );
}

function serverBox(server: Server, sketch: Sketch, width: number): Box {
  const { key, name, group, samples, unknown, evidence, t } = server;
  const { scale } = sketch;
  const room = width - 2 * scale.gap;
  return column(
    {
      id: podId(key),
      evidence,
      target: podTarget(key),
      width,
      grow: 1,
      gap: scale.gap,
      padding: scale.gap,
      paint: surface(inkOf(COLOUR), { radius: 10 }),
    },
    row(
      { padding: [0, scale.gap] },
      code(elide(name, lettersIn(room - scale.subject * 3.5, scale.subject)), scale.subject, GROUND),
      SPACER,
      word('Pod', scale.label, GROUND),
    ),
    samples.length > 0
      ? samplesBox(server, sketch, room)
      : column(
          {
            grow: 1,
            justify: 'centre',
            align: 'centre',
            height: scale.subject * 2.6,
            paint: surface(GROUND),
          },
          unknown !== undefined &&
            unknown !== '' &&
            code(elide(unknown, lettersIn(room - 8, scale.subject)), scale.subject),
          unknown === undefined
            ? clipped(t('replay.stream.serves', { group }), scale.label, room - 8, INK)
            : noteBox({ text: t('replay.stream.noSample'), tone: 'bad' }, scale.label),
        ),
  );
}

const kubeletBox = (node: string, { scale }: Sketch): Box => ({
  ...stationBox(kubeletOf({ node, outcome: 'reached' }), { ...scale, subject: scale.label }),
  id: `kubelet:${node}`,
});

function scrapedNodes(names: readonly string[], cluster: Snapshot, sketch: Sketch): Child {
  const { scale, isNarrow } = sketch;
  if (isNarrow || names.length === 0) return undefined;
  const boxes = names
    .slice(0, SCRAPED_MAX)
    .map((name) =>
      panel(
        { ...nodeShape(name), target: nodeTarget(name), padding: scale.gap, gap: 3, align: 'centre' },
        scale,
        nodeTitle(name, scale.label, { lettersMax: 9 }),
        kubeletBox(name, sketch),
      ),
    );
  const more =
    names.length > SCRAPED_MAX &&
    countWord('+', citeNodes(cluster, names.slice(SCRAPED_MAX)), scale.label, QUIET);
  return column({}, row({ gap: scale.gap, justify: 'end' }, more, ...boxes), row({ height: scale.gap }));
}

/** A kubelet's latest metrics before the request reached the server. */
function scrapeOf(node: string, onward: HopEvent, { trace }: Snapshot): Evidence | undefined {
  const isScrape = ({ from, to, verb }: HopEvent) =>
    from === `kubelet/${node}` && to === onward.to && verb === '200';
  return observedAll([lastHop(trace, onward.atUs, SCRAPE_AGE_MAX_IN_SECONDS, isScrape)]);
}

/** They happened before the command, so they have no number and are there from the start. */
function drawScrapes(
  sketch: Sketch,
  { key, t }: Server,
  node: string,
  others: readonly string[],
  scrapes: ReadonlyMap<string, Evidence | undefined>,
): void {
  const [{ scale, isNarrow }, server] = [sketch, sketch.rectOf(podId(key))];
  const lookOf = (name: string) => {
    const evidence = scrapes.get(name);
    return evidence ? { colour: COLOUR, width: 3, evidence } : { colour: QUIET, width: 1.2, evidence };
  };
  connect(sketch, `kubelet:${node}`, podId(key), { ...lookOf(node), at: 0.15 });
  for (const name of isNarrow ? [] : others.slice(0, SCRAPED_MAX)) {
    const from = sketch.rectOf(nodeId(name));
    const { x } = centreOf(from);
    sketch.wire(
      `scrape:${name}`,
      [point(x, bottomOf(sketch.rectOf(`kubelet:${name}`))), point(x, server.y)],
      lookOf(name),
    );
  }
  const own = sketch.rectOf(`kubelet:${node}`);
  const label = verbLabel(
    t('replay.stream.scrape'),
    COLOUR,
    (scale.subject + scale.label) / 2,
    scrapes.get(node),
  );
  sketch.label(
    'scrape',
    label,
    point(own.x + own.width * 0.15 + 10, (bottomOf(own) + server.y) / 2),
    [0, 0.5],
  );
}

function captionOf(
  { code: status }: Call,
  { isMetrics, unknown }: Server,
): readonly [Named<'what'>, Named<'why'>] {
  if (unknown !== undefined)
    return [status === 404 ? 'stream.noSamples' : 'stream.noUsage', 'stream.noSamples'];
  const why = isMetrics ? 'stream.metrics' : 'stream.aggregated';
  return [status >= 400 || status === 0 ? 'stream.aggregatedFailed' : 'stream.aggregated', why];
}

function unknownOf({ code: status, attributes, response }: Call): string | undefined {
  if (status === 404) return attributes.name;
  return status === 200 && response?.items?.length === 0 ? attributes.namespace : undefined;
}

function replyOf({ code: status }: Call, { isMetrics, unknown, t }: Server): string {
  if (!isMetrics || status >= 400) return String(status);
  return t(unknown === undefined ? 'replay.stream.usage' : 'replay.stream.emptyList');
}

export const aggregatedPicture: Picture = (exchange, command, t) => {
  const call = exchange.calls.at(-1);
  if (!call?.onward) return [];
  const cluster = clusterAt(command.trace, call.onward.atUs);
  const [, , group = '', version = ''] = call.request.label.split(/[/?]/);
  const [part, hasFailed] = [call.onward.to, call.code >= 400];
  const own = terminalOf(exchange, command, t, COLOUR);
  const narrowed = narrowTable(own.lines);
  const samples = samplesOf(narrowed, cluster);
  const { onward } = call;
  const atUs = answeredAtUs(exchange, command);
  const sections = [call.request, onward].map((hop) => sectionOf(command.trace, hop, atUs));
  const server = {
    key: cardOfPart(part),
    evidence: cluster.evidenceOf(cardOfPart(part)),
    response: sections[1]?.response,
    name: lastSegmentOf(part),
    group,
    isMetrics: group === 'metrics.k8s.io',
    samples,
    unknown: group === 'metrics.k8s.io' ? unknownOf(call) : undefined,
    t,
  };
  const colours = new Map(samples.map(({ line, colour }) => [line, colour]));
  const lines = narrowed.map((line) => ({
    text: line.text,
    isError: line.isError === true,
    ...(colours.has(line) && { colour: colours.get(line) ?? INK }),
  }));
  const [node = '', key] = [part.split('/')[1], `apiservices.apiregistration.k8s.io/${version}.${group}`];
  const [object, others, { isMetrics }] = [cluster.get(key), otherNodesOf(cluster, node), server];
  const scraped = isMetrics ? [node, ...others.slice(0, SCRAPED_MAX)] : [];
  const scrapes = new Map(scraped.map((name) => [name, scrapeOf(name, onward, cluster)]));
  return [
    {
      atUs,
      chapter: 'stream',
      ...caption(...captionOf(call, server), {
        server: fact(server.name, observed(onward)),
        name: requestFact(server.unknown ?? '', call),
      }),
      subjects: [server.key],
      draw(sketch) {
        const [rooms, { scale }] = [roomsOf(sketch), sketch];
        drawStage(sketch, {
          cluster,
          t,
          rooms,
          node,
          client: terminalBox({ ...own, lines }, sketch, rooms),
          through: call.request.verb === 'GET' ? 2 : 3,
          records: object ? [{ key, object, field: `→ ${server.name}` }] : [],
          ...(isMetrics && { absent: t('replay.stream.noMetrics') }),
          above: isMetrics && scrapedNodes(others, cluster, sketch),
          content: column(
            {},
            isMetrics && row({}, kubeletBox(node, sketch)),
            isMetrics && row({ height: scale.label + 20 }),
            serverBox(server, sketch, rooms.content),
          ),
          stations: [],
          path: {
            colour: hasFailed ? TONES.bad : COLOUR,
            isTube: false,
            target: podId(server.key),
            sections,
            ...legsOf(call.request.verb, false, replyOf(call, server)),
          },
        });
        if (isMetrics) drawScrapes(sketch, server, node, others, scrapes);
      },
    },
  ];
};
