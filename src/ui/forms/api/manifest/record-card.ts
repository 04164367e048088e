/** The record in etcd, with each field level with its line of the file. */
import { ETCD } from '../../../cluster-model/components/topology.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, point, rightOf } from '../../../diagram/geometry.ts';
import { MONO_ADVANCE_IN_EM, wrapText } from '../../../diagram/measure-text.ts';
import {
  bold,
  clipped,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { etcdShape, etcdTitle } from '../../../shapes/things/etcd.ts';
import { panelPaint } from '../../../shapes/things/panel.ts';
import { recordId, recordPaint, slotSurface } from '../../../shapes/things/record.ts';
import { statusField } from '../../../story/poses/fields.ts';
import { standsFor } from '../../parts/panels.ts';
import type { FieldValue } from './field-values.ts';
import { CARD_PADDING, LANE_WIDTH, type Layout, ownFieldOf } from './layout.ts';
import { chip, type ChipSize, fittedCode, placerIn, smaller, tag } from './pieces.ts';
import type { ManifestView } from './read-view.ts';
import { textAt } from './short-text.ts';
import { drawSlice } from './slice-card.ts';
import { spansOf } from './timing.ts';

const SLOTS_MAX = 6;
const TEMPLATE_INSET = 8;

function replicasBox(
  { text }: FieldValue,
  { colour, record }: ManifestView,
  { size, widthMax }: ChipSize,
): Box {
  const count = fittedCode(text, size * 1.15, widthMax, INK);
  const slot = row({
    width: size,
    height: size * 1.2,
    paint: slotSurface(colour, record.state === 'stored'),
  });
  const slotCount = /^\d+$/.test(text) ? Number(text) : 0;
  const fits = slotCount <= SLOTS_MAX && slotCount * (size + 5) + count.width + 5 <= widthMax;
  return row({ gap: 5 }, ...Array.from({ length: fits ? slotCount : 0 }, () => slot), row({}), count);
}

function valueBox(field: FieldValue, view: ManifestView, room: ChipSize): Box {
  const { text, look, isOpen, isBroken } = field;
  const isStored = view.record.state === 'stored';
  const colour = isBroken ? TONES.bad : isOpen ? QUIET : view.colour;
  const outline = surface(GROUND, { stroke: colour, strokeWidth: 1.6, isDashed: !isStored });
  if (look === 'selector') return tag(text, room, colour, isStored ? 'filled' : 'dashed');
  if (look === 'label') return tag(text, room, colour, isStored ? 'hollow' : 'dashed');
  if (look === 'unset') return clipped(text, smaller(room.size), room.widthMax);
  if (isOpen || isBroken || (look === 'port' && !isStored)) return chip(text, room, inkOf(colour), outline);
  if (look === 'port') return chip(text, room, 'var(--nowink)', surface('var(--now)'));
  if (look === 'image') return chip(text, room, inkOf(colour), surface(tint(colour, 0.2)));
  return look === 'replicas'
    ? replicasBox(field, view, room)
    : fittedCode(text, room.size, room.widthMax, INK);
}

/** The lines of the frame around the Pod template's fields, if they are last and have a free line above them. */
function templateLinesOf({ fields }: ManifestView, { lines }: Layout): readonly [number, number] | undefined {
  const isInside = lines.map(({ field }) => fields[field ?? -1]?.isInTemplate);
  const [first, last] = [isInside.indexOf(true), isInside.lastIndexOf(true)];
  const above = Math.max(0, isInside.slice(0, first).lastIndexOf(false));
  if (first - above < 2 || isInside.slice(first, last).includes(false)) return undefined;
  return [Math.max(above + 1, first - 2), last];
}

function selectionText({ record, bond, t }: ManifestView): string | undefined {
  const edges = record.relations.filter(({ type }) => type === 'selects');
  if (bond !== 'selects' || edges.length === 0) return undefined;
  const n = edges.filter(({ to }) => to.startsWith('pods/')).length;
  if (n === 0) return t('manifest-step.selects.none');
  return t(record.state === 'stored' ? 'manifest-step.selects' : 'manifest-step.selects.would', { n });
}

/** What the cluster has added to the file. A preview has neither. */
function addedFieldOf({
  record,
  manifest,
  fields,
  t,
}: ManifestView): readonly [string, string, boolean] | undefined {
  const object = record.state === 'stored' ? record.object : undefined;
  if (manifest.object.kind === 'Service' && fields.every(({ name }) => name !== 'clusterIP')) {
    const address = (object?.['spec'] as { readonly clusterIP?: string } | undefined)?.clusterIP;
    if (object === undefined) return ['clusterIP', t('manifest-step.unassigned'), false];
    return address ? ['clusterIP', address, true] : undefined;
  }
  const status = object && statusField(object);
  if (object?.kind === 'Deployment' && status?.value === 'Ready') {
    const [ready, wanted] = [textAt(object, 'status.readyReplicas') || '0', textAt(object, 'spec.replicas')];
    return ['Pods', t('manifest-step.ready', { ready, wanted }), true];
  }
  return status && [status.name, status.value, true];
}

function drawContext(sketch: Sketch, view: ManifestView, layout: Layout, freeLines: readonly number[]): void {
  const { record, lines, size } = layout;
  const place = placerIn(sketch, recordId(view.record.key));
  const [left, right, cue] = [
    record.x + CARD_PADDING,
    rightOf(record) - CARD_PADDING,
    spansOf(view).store[1],
  ];
  for (const [i, field] of view.context.entries()) {
    const y = lines[freeLines[i] ?? -1]?.y;
    if (y === undefined) return;
    const label = fittedCode(field.name, smaller(size), right - left, 'var(--t2)', false);
    const value = valueBox(field, view, { size, widthMax: right - left - label.width - 8 });
    place(`manifest:context:${i}`, row({ cue }, label), point(left, y));
    place(`manifest:context:${i}:value`, row({ cue }, value), point(right, y), ANCHORS.right);
  }
}

/** The port that kube-apiserver has allocated, if the file names none. */
function drawNodePort(sketch: Sketch, view: ManifestView, layout: Layout, line: number | undefined): void {
  const [{ record, lines, size }, { object, state, key }] = [layout, view.record];
  const [port, y] = [textAt(object, 'spec.ports.0.nodePort'), lines[line ?? -1]?.y];
  if (state !== 'stored' || port === '' || y === undefined) return;
  if (view.fields.some(({ name }) => name === 'nodePort')) return;
  const [place, cue, room] = [placerIn(sketch, recordId(key)), spansOf(view).store[1], record.width / 3];
  const name = fittedCode('nodePort', smaller(size), room, 'var(--t2)', false);
  const note = clipped(view.t('manifest-step.onNodes'), smaller(size, 0.7), room);
  const value = row({ cue, gap: 8 }, note, fittedCode(port, size, room, INK));
  place('manifest:node-port', row({ cue }, name), point(record.x + CARD_PADDING, y));
  place('manifest:node-port:value', value, point(rightOf(record) - CARD_PADDING, y), ANCHORS.right);
}

/** Uses the lines that have no field. */
function drawNotes(sketch: Sketch, view: ManifestView, layout: Layout, freeLines: readonly number[]): void {
  const { record, lines, size } = layout;
  const place = placerIn(sketch, recordId(view.record.key));
  const [left, right, small] = [record.x + CARD_PADDING, rightOf(record) - CARD_PADDING, smaller(size)];
  const spans = spansOf(view);
  const selector = lines.findIndex(({ field }) => view.fields[field ?? -1]?.look === 'selector');
  const counted =
    view.bond === 'selects' ? (freeLines.findLast((i) => i < selector) ?? freeLines.at(-1)) : undefined;
  const selection = selectionText(view);
  if (selection !== undefined && counted !== undefined) {
    const ink = inkOf(view.record.pods.length > 0 ? view.colour : TONES.bad);
    const box = { ...clipped(selection, size, right - left, ink, true), cue: spans.pods[1] };
    place('manifest:selection', row({}, box), point(right, lines[counted]?.y ?? 0), ANCHORS.right);
  }
  const [line, next, ...rest] = freeLines.filter((i) => i !== counted);
  drawNodePort(sketch, view, layout, rest.at(-1));
  const added = addedFieldOf(view);
  drawContext(sketch, view, layout, freeLines.slice(1));
  if (line === undefined || added === undefined) return;
  const [name, value, isSet] = added;
  const [y, label] = [lines[line]?.y ?? 0, fittedCode(name, small, right - left, 'var(--t2)', false)];
  const room = right - left - label.width - 8;
  const box = isSet ? fittedCode(value, size, room, INK) : clipped(value, small, room);
  place('manifest:added', row({ cue: spans.store[1] }, label), point(left, y));
  place('manifest:added:value', row({ cue: spans.store[1] }, box), point(right, y), ANCHORS.right);
  if (name !== 'clusterIP' || !isSet || next !== line + 1) return;
  const origin = clipped(view.t('manifest-step.assigned'), smaller(size, 0.7), right - left);
  place('manifest:added:by', row({ cue: spans.store[1] }, origin), point(right, y + size * 0.68), [1, 0]);
}

function drawTie(sketch: Sketch, view: ManifestView, layout: Layout, field: number, y: number): void {
  const { file, record, rows } = layout;
  const from = point(rightOf(file) - 6, rows.find((one) => ownFieldOf(one) === field)?.y ?? y);
  const lane = rightOf(file) + LANE_WIDTH * (view.fields.length - field);
  const end = point(sketch.isNarrow ? rightOf(record) : record.x, y);
  const span = spansOf(view).field(field);
  const points = sketch.isNarrow ? [from, point(lane, from.y), point(lane, y), end] : [from, end];
  const look = {
    colour: view.colour,
    width: sketch.isNarrow ? 1.4 : 2,
    isDashed: view.record.state !== 'stored',
  };
  sketch.wire(`manifest:tie:${field}`, points, { ...look, span });
  const dot = row({ width: 8, height: 8, cue: span[1], paint: surface(view.colour, { radius: 4 }) });
  sketch.label(`manifest:tie:${field}`, dot, end);
}

/** A workload's selector has to match its template's labels. Returns the width that the bracket takes. */
function drawMatch(sketch: Sketch, view: ManifestView, { lines, record, size }: Layout): number {
  const yOf = (look: FieldValue['look'], isInTemplate: boolean) =>
    lines.find(
      ({ field = -1 }) =>
        view.fields[field]?.look === look && view.fields[field].isInTemplate === isInTemplate,
    )?.y;
  const [from, to] = [yOf('selector', false), yOf('label', true)];
  if (view.bond !== 'owns' || from === undefined || to === undefined || record.width < size * 17) return 0;
  const words = view.t('manifest-step.mustMatch').split(' ');
  const label = column({}, ...words.map((one) => bold(one, smaller(size), inkOf(view.colour))));
  const x = rightOf(record) - CARD_PADDING - label.width - 9;
  const span = spansOf(view).pods;
  const points = [point(x - 12, from), point(x, from), point(x, to), point(x - 12, to)];
  sketch.wire('manifest:match', points, { colour: view.colour, span });
  const y = sketch.isNarrow ? (from + to) / 2 : to - label.height / 2;
  placerIn(sketch, recordId(view.record.key))('manifest:match', { ...label, cue: span[0] }, point(x + 5, y));
  return rightOf(record) - CARD_PADDING - x + 14;
}

/** Returns the lines that it frames. */
function drawTemplate(sketch: Sketch, view: ManifestView, layout: Layout): readonly number[] {
  const { record, lines, size, pitch } = layout;
  const [first = -1, last = -1] = sketch.isNarrow ? [] : (templateLinesOf(view, layout) ?? []);
  const [top, bottom] = [lines[first]?.y, lines[last]?.y];
  if (top === undefined || bottom === undefined) return [];
  const place = placerIn(sketch, recordId(view.record.key));
  const [left, cue] = [record.x + CARD_PADDING + 6, spansOf(view).store[1]];
  const paint = surface(GROUND, {
    stroke: view.colour,
    radius: 10,
    isDashed: view.record.state !== 'stored',
  });
  const height = Math.min(bottom + pitch / 2 + 2, bottomOf(record) - 3) - top + pitch / 2 - 2;
  const frame = row({ width: record.width - 2 * TEMPLATE_INSET, height, paint, cue });
  const heading = (content: string) => bold(content, smaller(size, 0.85), 'var(--t2)');
  place('manifest:template', frame, point(record.x + TEMPLATE_INSET, top - pitch / 2 + 2), [0, 0]);
  place(
    'manifest:template:title',
    row({ cue }, heading(view.t('manifest-step.template'))),
    point(left, top + 2),
  );
  const above =
    lines.findIndex(({ field = -1 }) => view.manifest.fields[field]?.path.includes('containers')) - 1;
  if (above > first && lines[above]?.field === undefined) {
    const title = row(
      { gap: 6, cue },
      icon('container', smaller(size), 'var(--t2)'),
      heading(view.t('manifest-step.container')),
    );
    place('manifest:container', title, point(left, lines[above]?.y ?? 0));
  }
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** Says which side a Service's port is on. */
function sideOf({ name }: FieldValue, { manifest, t }: ManifestView, size: number): Box | false {
  const isPort = manifest.object.kind === 'Service' && (name === 'port' || name === 'targetPort');
  return isPort && word(t(`manifest-step.side.${name}`), smaller(size, 0.7));
}

/** Returns the lines that it takes: a long text goes on in the free lines below it. */
function drawField(
  sketch: Sketch,
  view: ManifestView,
  { lines, size }: Layout,
  line: number,
  [left, right]: readonly [number, number],
  freeBelow: readonly number[],
): readonly number[] {
  const { y = 0, field = -1 } = lines[line] ?? {};
  const value = view.fields[field];
  if (value === undefined) return [];
  const place = placerIn(sketch, recordId(view.record.key));
  const [room, cue] = [right - left, spansOf(view).field(field)[1]];
  const needed = (value.text.length + 2) * size * MONO_ADVANCE_IN_EM;
  const isLong =
    value.look === 'text' && freeBelow.length > 0 && needed + value.name.length * size * 0.5 > room * 1.15;
  const nameRoom = isLong ? room : Math.max(room * 0.45, room - 16 - needed);
  const name = fittedCode(value.name, smaller(size), nameRoom, 'var(--t2)', false);
  place(`manifest:field:${field}`, row({ cue }, name), point(left, y));
  if (isLong) {
    const font = { size: smaller(size, 0.85), isMono: true };
    return wrapText(value.text, font, room - 12, freeBelow.length).map((text, i) => {
      const box = row({ cue }, fittedCode(text.trim(), font.size, room - 12, INK));
      place(`manifest:value:${field}:${i}`, box, point(left + 12, lines[line + 1 + i]?.y ?? 0));
      return line + 1 + i;
    });
  }
  const box = valueBox(value, view, { size, widthMax: room - name.width - 8 });
  const side = sideOf(value, view, size);
  const hasSide = side && name.width + side.width + box.width + 20 < room;
  place(
    `manifest:value:${field}`,
    row({ cue, gap: 8 }, hasSide && side, box),
    point(right, y),
    ANCHORS.right,
  );
  return [];
}

function drawFields(sketch: Sketch, view: ManifestView, layout: Layout): void {
  const { record, lines } = layout;
  const framed = drawTemplate(sketch, view, layout);
  const bracket = drawMatch(sketch, view, layout);
  const free = [...lines.keys()].filter((i) => i > 0 && lines[i]?.field === undefined && !framed.includes(i));
  const taken = lines.flatMap(({ y, field }, i) => {
    if (field === undefined) return [];
    const inset = framed.includes(i) ? 6 : 0;
    const range = [
      record.x + CARD_PADDING + inset,
      rightOf(record) - CARD_PADDING - (bracket || inset),
    ] as const;
    const freeBelow = sketch.isNarrow
      ? []
      : free.filter((one) => one > i).filter((one, k) => one === i + 1 + k);
    drawTie(sketch, view, layout, field, y);
    return drawField(sketch, view, layout, i, range, freeBelow);
  });
  if (bracket === 0)
    drawNotes(
      sketch,
      view,
      layout,
      free.filter((i) => !taken.includes(i)),
    );
}

export function drawRecord(sketch: Sketch, view: ManifestView, layout: Layout): void {
  const { etcd, record, lines, size, headHeight } = layout;
  const { manifest, fields, colour, t } = view;
  const { key, state } = view.record;
  const [inEtcd, y] = [placerIn(sketch, 'etcd'), etcd.y + headHeight / 2];
  const paint = { ...panelPaint({}), stroke: 'var(--w-etcd)' };
  sketch.fill(row({ ...etcdShape(), paint, target: standsFor(ETCD) }), etcd);
  inEtcd('manifest:etcd', etcdTitle(smaller(size, 0.9)), point(etcd.x + CARD_PADDING, y));
  const tone = state === 'refused' ? TONES.bad : state === 'absent' ? QUIET : colour;
  if (state !== 'stored') {
    const outline = surface(GROUND, { stroke: tone, strokeWidth: 1.4, radius: size, isDashed: true });
    const badge = row(
      { padding: [1, size * 0.7], paint: outline },
      bold(t(`manifest-step.${state}`), smaller(size), inkOf(tone)),
    );
    inEtcd('manifest:state', badge, point(rightOf(etcd) - 10, y), ANCHORS.right);
  }
  const { kind, name } = manifest.object;
  const label = [`${name} (${kind})`, ...fields.map((field) => `${field.name} ${field.text}`)].join(', ');
  const sheet = row({
    width: record.width,
    height: record.height,
    evidence: view.record.evidence,
    cue: spansOf(view).store[1],
    paint: recordPaint({ colour: state === 'absent' ? LINE : tone, isCopy: state !== 'stored' }),
    target: { kind: state === 'stored' ? 'record' : 'image', id: key, label },
  });
  inEtcd(recordId(key), sheet, record, [0, 0]);
  const room = record.width - 2 * CARD_PADDING - 14;
  const own = fittedCode(name, size, room / 2, inkOf(colour));
  const isShort = word(kind, size).width + own.width + 12 < room;
  const kindBox = clipped(kind, isShort ? size : smaller(size, 0.7), room - own.width - 8, 'var(--t2)', true);
  const title = row(
    { gap: 8, cue: sheet.cue ?? 0 },
    kindBox,
    fittedCode(name, size, room - kindBox.width - 8, inkOf(colour)),
  );
  placerIn(sketch, recordId(key))('manifest:title', title, point(record.x + CARD_PADDING, lines[0]?.y ?? 0));
  drawFields(sketch, view, layout);
  drawSlice(sketch, view, layout);
}
