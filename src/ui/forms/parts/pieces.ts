/** What the forms of workloads share. */
import type { Condition } from '../../../kube/json/value.ts';
import type { Job } from '../../../kube/types/batch.ts';
import type { PodTemplateSpec } from '../../../kube/types/pod.ts';
import { type Box, type BoxOptions, type Child, column, row, wrapped } from '../../diagram/box.ts';
import type { Wire } from '../../diagram/frame.ts';
import { lerpPoint, type Point, type Rect } from '../../diagram/geometry.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { bold, centred, code, GROUND, inkOf, QUIET, type Scale, surface, word } from '../../shapes/basics.ts';
import { valueBox } from '../../shapes/records/record.ts';
import { blockLook } from '../../shapes/things/pod.ts';
import {
  stripHeightOf,
  stripItems,
  type StripMetrics,
  type StripPlaces,
  stripPlacesOf,
} from '../../shapes/strip-items.ts';
import type { TimeStrip } from '../../cluster-model/history/strip.ts';
import type { FormReading } from '../form.ts';
import { type FormRecord, paper } from './shapes.ts';
import { FORM_ID, type Sketch } from '../../shapes/sketch.ts';

const STRIP_ID = 'strip';

export const createdAtUs = ({ trace, us }: FormReading, key: string): number =>
  trace.objectHistory(key).findLast(({ atUs, object }, i, all) => atUs <= us && object && !all[i - 1]?.object)
    ?.atUs ?? 0;

export const resultOf = ({ status }: Job): Condition | undefined =>
  status?.conditions?.find(({ type }) => /^(?:Failed|Complete)$/.test(type));

/** Without the shell that runs it. */
export function commandOf({ spec }: PodTemplateSpec): string {
  const { command = [], args = [], image = '' } = spec?.containers[0] ?? {};
  return [...command, ...args].join(' ').replace(/^\S*sh -c /, '') || image;
}

export const stampedIf = (isChanged: boolean, field: Field): Field =>
  isChanged ? { ...field, look: 'stamp' } : field;

/** A field's name above its value. */
export const stackedField = (field: Field, colour: string, scale: Scale, before?: Child): Box =>
  column(
    { align: 'start' },
    word(field.name, scale.label, 'var(--t2)'),
    row({ gap: scale.gap, height: scale.subject * 1.4 }, before, valueBox(field, colour, scale)),
  );

/** A record with its fields beside its name. They wrap if `width` is too small. */
export function widePaper(record: FormRecord, scale: Scale, width: number, ...fields: readonly Child[]): Box {
  const sheet = paper(record, scale);
  const gap = scale.padding * 2;
  return row(
    { ...sheet, gap },
    ...sheet.children,
    wrapped(
      width - sheet.width - gap,
      scale.padding * 1.8,
      fields.filter((one) => one !== false && one !== undefined),
    ),
  );
}

/** The place of a Pod that does not exist, or that a question hides. */
export const emptyBlock = (id: string, name: string, scale: Scale, options: BoxOptions = {}): Box =>
  centred(
    {
      id,
      paint: { ...blockLook({ state: 'off', isOutdated: false }, QUIET).paint, fill: 'none' },
      padding: [0, scale.padding],
      height: scale.subject * 2.6,
      ...options,
    },
    code(name, scale.subject, QUIET),
  );

export const pill = (colour: string, { label }: Scale, verb: string, before?: Child): Box =>
  row(
    {
      gap: 4,
      padding: [1, label / 2],
      paint: surface(GROUND, { stroke: colour, strokeWidth: 1.4, radius: label }),
    },
    before,
    bold(verb, label, inkOf(colour)),
  );

/** An arrow, with `label` in the middle of its last segment. */
export function arrow(
  sketch: Sketch,
  id: string,
  points: readonly Point[],
  look: Partial<Wire>,
  label?: Child,
): void {
  sketch.wire(id, points, { width: 3, hasArrow: true, ...look });
  if (!label) return;
  const middle = lerpPoint(points.at(-2) as Point, points.at(-1) as Point, 0.44);
  sketch.label(id, { ...label, ...(look.span && { cue: look.span[0] }) }, middle);
}

const metricsOf = ({ scale: { subject, label }, isNarrow }: Sketch): StripMetrics => ({
  lane: label * 1.9,
  names: label * (isNarrow ? 6.6 : 7),
  size: label,
  clock: Math.min(subject, 20),
});

/** Reserves room for a time strip. */
export const stripRoom = (sketch: Sketch, strip: TimeStrip, grow = 1): Box =>
  row({ id: STRIP_ID, grow, height: stripHeightOf(strip, sketch.area.width, metricsOf(sketch)) });

export function drawStrip(sketch: Sketch, strip: TimeStrip): StripPlaces & { readonly area: Rect } {
  const [area, metrics] = [sketch.rectOf(STRIP_ID), metricsOf(sketch)];
  sketch.items.push(
    ...stripItems(strip, area, metrics).map((item) => ({ ...item, parent: item.parent || FORM_ID })),
  );
  return { ...stripPlacesOf(strip, area, metrics), area };
}
