/** The shapes that the network forms share. */
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import { type Evidence, inferred, stored } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { elbowBetween } from '../../diagram/elbow.ts';
import { lerpPoint, type Point, type Rect } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Connection } from '../../trace/traffic/connection.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  GROUND,
  icon,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { valueBox } from '../../shapes/records/record.ts';
import { plain } from '../../story/poses/fields.ts';
import { nameOf } from '../../story/poses/names.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { connect } from './connect.ts';
import { moreLine } from './fold.ts';
import { envelope, HIGHLIGHT, outcomeMark, statusBox } from './marks.ts';
import { paper } from './records.ts';
import { countedRequests, isRefused, requestEvidence, resultOf, SAMPLE_SIZE } from './requests.ts';

export const PACKET_COLOUR = 'var(--w-packet)';
const ENDPOINTS_MAX = 4;

/** One dot for each request. */
export const pile = (colours: readonly string[], columns: number, rows: number, pitch: number): Box =>
  row({
    width: columns * pitch,
    height: rows * pitch,
    paint: { kind: 'dots', pitch, colours: colours.slice(0, columns * rows), columns },
    cue: 0.8,
  });

export const repeated = (colour: string, count: number): readonly string[] =>
  Array.from({ length: Math.min(count, 256) }, () => colour);

/** How the latest request ended, above one dot for each recent one. */
export function resultsBox(
  requests: readonly Connection[],
  { scale, isNarrow }: Sketch,
  t: Translate,
): Child {
  const results = requests.map((one) => resultOf(one, t));
  const [last, columns] = [results.at(-1), isNarrow ? 20 : 10];
  return (
    last &&
    column(
      { gap: scale.gap, align: 'start', width: scale.label * 12, evidence: countedRequests(requests) },
      { ...statusBox(last, scale), cue: 0.8 },
      pile(
        results.map(({ tone }) => TONES[tone]),
        columns,
        SAMPLE_SIZE / columns,
        scale.label * (isNarrow ? 0.6 : 1.1),
      ),
      !isNarrow && word(t('form.request.latest', { n: results.length }), scale.label, 'var(--t2)'),
    )
  );
}

export const hasClusterIp = ({ spec }: Service): boolean => (spec.clusterIP || 'None') !== 'None';

interface Rule {
  readonly service: Service;
  /** Of its endpoints. Undefined if a question hides it. */
  readonly count: number | undefined;
  readonly colour: string;
  /** Outside a kernel's panel, it has to say what it is. */
  readonly isAlone?: boolean;
}

/** What a kernel does with the packets for a Service. */
export function kernelRule({ service, count, colour, isAlone }: Rule, scale: Scale, t: Translate): Box {
  const { subject, label, gap } = scale;
  const size = { id: 'rule', padding: gap, height: isAlone ? 0 : subject * 3.2 };
  if (!hasClusterIp(service))
    return centred(
      { ...size, paint: FLOOR },
      bold(t('form.kernel.noRule'), label),
      word(t('form.kernel.noIp'), label, 'var(--t2)'),
    );
  if (count === undefined) return centred({ ...size, paint: FLOOR }, bold('?', subject * 1.5, QUIET));
  const [own, action] = count > 0 ? [colour, 'DNAT'] : [TONES.bad, 'REJECT'];
  return centred(
    { ...size, paint: surface(tint(own, 0.14), { stroke: own, strokeWidth: 2 }) },
    isAlone ? bold(t('form.kernel.rule'), label, inkOf(own)) : code(action, subject, inkOf(own)),
    word(t('form.endpoints.count', { n: count }), label, 'var(--t2)'),
  );
}

/** From an API object to what is configured from it. */
export const drawSource = (
  sketch: Sketch,
  from: string,
  to: string,
  colour: string,
  evidence: Evidence,
): readonly Point[] =>
  connect(sketch, from, to, { id: 'rule-of', evidence, colour, width: 2, isDashed: true });

export function slicePaper(
  { key, object }: { readonly key: string; readonly object: EndpointSlice },
  colour: string,
  scale: Scale,
  t: Translate,
  isPortMarked = false,
): Box {
  const [endpoints, port] = [object.endpoints ?? [], object.ports?.[0]?.port];
  const lines = endpoints
    .map(({ addresses, conditions }) => ({
      address: addresses[0] ?? '',
      isReady: conditions?.ready !== false,
    }))
    .toSorted((a, b) => Number(a.isReady) - Number(b.isReady) || a.address.localeCompare(b.address))
    .slice(0, ENDPOINTS_MAX)
    .toSorted((a, b) => a.address.localeCompare(b.address))
    .map(({ address, isReady }) =>
      row(
        { gap: scale.gap },
        icon(isReady ? 'good' : 'bad', scale.label, TONES[isReady ? 'good' : 'bad']),
        row(
          {},
          code(address, scale.label),
          port !== undefined && row(isPortMarked ? { paint: HIGHLIGHT } : {}, code(`:${port}`, scale.label)),
        ),
      ),
    );
  return paper(
    { key, evidence: stored(key, object), kind: 'EndpointSlice', name: nameOf(object), colour },
    scale,
    ...lines,
    moreLine(endpoints.length - lines.length, scale, t),
    lines.length === 0 &&
      row({ cue: 0.7 }, valueBox({ ...plain('', t('form.endpoints.none')), tone: 'bad' }, colour, scale)),
  );
}

export function drawCross(sketch: Sketch, id: string, at: Point, cue = 0.7): void {
  sketch.label(id, { ...outcomeMark(false, sketch.scale.subject * 1.3), cue }, at);
}

/** A straight arrow whose outcome a question asks about. */
export function drawAsked(sketch: Sketch, id: string, points: readonly [Point, Point], colour: string): void {
  const size = sketch.scale.subject * 1.6;
  const paint = surface(GROUND, { stroke: colour, strokeWidth: 2, radius: size });
  sketch.wire(id, points, { colour, width: 3, evidence: inferred('supposed') });
  sketch.label(
    id,
    centred({ width: size, height: size, paint }, bold('?', sketch.scale.subject)),
    lerpPoint(...points, 0.45),
  );
}

/** Envelopes that follow each other along a way. */
export function sendStream(
  sketch: Sketch,
  id: string,
  points: readonly Point[],
  colour: string,
  count = 3,
): void {
  for (let i = 0; i < count; i++)
    sketch.send(envelope(`${id}:${i}`, colour, sketch.scale.label), points, [
      0.3 + 0.09 * i,
      0.62 + 0.09 * i,
    ]);
}

/** From the clients to the box that they connect to. A refused connection ends at its edge. */
export function drawInlet(sketch: Sketch, to: Rect, latest: Connection | undefined): readonly Point[] {
  const points = elbowBetween(sketch.rectOf('users'), to);
  if (latest === undefined) {
    sketch.wire('idle', points, { colour: QUIET, isDotted: true });
    return points;
  }
  const { scale, isNarrow } = sketch;
  const colour = isRefused(latest) ? TONES.bad : PACKET_COLOUR;
  sketch.wire('requests', points, {
    colour: tint(colour, 0.35),
    width: scale.subject * (isNarrow ? 0.6 : 1.2),
  });
  sketch.wire('direction', points, { colour, width: 3, evidence: requestEvidence(latest) });
  if (isRefused(latest)) {
    sendStream(sketch, 'refused', [...points, ...points.toReversed()], colour);
    drawCross(sketch, 'refusal', points.at(-1) as Point, 0.45);
  }
  return points;
}
