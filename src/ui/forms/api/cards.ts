/** The cards that the forms about the API share: clients, kube-apiserver and etcd. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isKubectl } from '../../trace/program-calls.ts';
import { type Box, type BoxOptions, type Child, column, row } from '../../diagram/box.ts';
import { wrapText } from '../../diagram/measure-text.ts';
import { latestCommand } from '../../trace/latest-command.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import type { Gate, Tone } from '../../shapes/poses/pose.ts';
import { gateBox } from '../../shapes/control-plane/apiserver.ts';
import { bold, centred, clipped, code, icon, INK, QUIET, type Scale, surface } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { crossFlow, flow, gapBox } from '../parts/layout.ts';
import { statusBox } from '../parts/marks.ts';
import { panel, standsFor } from '../parts/panels.ts';
import type { FormReading } from '../form.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import type { FormRecord } from '../parts/records.ts';
import { ARRIVED, drawExchange, drawStorage, type Exchange } from './exchange.ts';
import { shortened } from './short-command.ts';
import { terminalBox, typedBox } from './terminal.ts';

/** The outline of what does not exist. */
export const ABSENT = surface('none', { stroke: QUIET, strokeWidth: 2, isDashed: true, radius: 13 });

export const noteOf = (text: string, tone: Tone, scale: Scale, cue = ARRIVED): Box => ({
  ...statusBox({ text, tone }, scale),
  cue,
});

export const CHECK_TONES = { untried: 'plain', passed: 'good', failed: 'bad' } as const;

export const gateMark = (id: Gate['id'], tone: Tone, size: number): Box => ({
  ...gateBox(id, tone, size),
  id: `check:${id}`,
  cue: ARRIVED,
});

/** A button on the dashboard's page. */
export const clickButton = (label: string, scale: Scale, padding: NonNullable<BoxOptions['padding']>): Box =>
  centred({ padding, paint: surface('var(--now)') }, bold(label, scale.label, 'var(--nowink)'));

export const clientWidthOf = ({ scale, isNarrow, area }: Sketch): number =>
  isNarrow ? (area.width - scale.padding) / 2 : scale.subject * 10.5;

/** Its name wraps, so that all clients are equally wide. */
export function clientPanel(
  sketch: Sketch,
  { symbol, name, ...options }: BoxOptions & Readonly<{ symbol: IconName; name: string }>,
  ...content: readonly Child[]
): Box {
  const [{ scale }, width] = [sketch, clientWidthOf(sketch)];
  const room = width - 2 * scale.padding - scale.subject - scale.gap;
  const lines = wrapText(name, { size: scale.subject, isBold: true }, room + scale.subject, 2);
  return panel(
    { width, grow: 1, ...options },
    scale,
    row(
      { gap: scale.gap },
      icon(symbol, scale.subject, INK),
      column({}, ...lines.map((line) => clipped(line, scale.subject, room, INK, true))),
    ),
    ...content,
  );
}

/** The latest command, or the one that a question is about. See `shortened` for `finding`. */
export function kubectlPanel(
  reading: FormReading<'with:command=TEXT' | 'hide:output'>,
  sketch: Sketch,
  finding?: string,
): Box {
  const { scale } = sketch;
  const [next, width] = [reading.setting('with:command'), clientWidthOf(sketch) - 2 * scale.padding];
  const own = { id: 'client', symbol: 'client', name: KUBECTL, target: standsFor(KUBECTL) } as const;
  if (next !== undefined) {
    const typed = typedBox(next, scale, width);
    return clientPanel(sketch, own, typed, reading.has('hide:output') && code('?', scale.subject * 1.5));
  }
  const command = latestCommand(reading.trace, reading.us);
  const larger = { ...scale, label: scale.label + 2 };
  return clientPanel(
    sketch,
    own,
    command?.programs.some(isKubectl) && terminalBox(shortened(reading, command, finding), larger, width),
  );
}

export const recordOf = (
  { cluster }: FormReading,
  key: string,
  object: KubeObject,
  name = object.metadata.name ?? '',
): FormRecord => ({
  key,
  evidence: cluster.evidenceOf(key),
  kind: object.kind,
  name,
  colour: cluster.colourOf(object),
});

/** The clients, kube-apiserver and etcd, from left to right, or on a phone from top to bottom. */
export function drawChain(
  sketch: Sketch,
  [clients, server, store]: readonly [readonly Child[], Box, Box],
  exchange: Exchange | undefined,
  sender = 'client',
): void {
  const senders = crossFlow(sketch, { gap: sketch.scale.padding }, ...clients);
  sketch.fill(flow(sketch, {}, senders, gapBox(sketch, 5.7, 3), server, gapBox(sketch, 1.6, 1.4), store));
  drawStorage(sketch, exchange);
  if (exchange) drawExchange(sketch, sketch.rectOf(sender), sketch.rectOf('apiserver'), exchange);
}
