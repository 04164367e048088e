/** A time strip inside a form. */
import type { Evidence } from '../../../protocol/evidence.ts';
import type { TimeStrip } from '../../cluster-model/history/strip.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import type { Item } from '../../diagram/frame.ts';
import type { Rect } from '../../diagram/geometry.ts';
import { FORM_ID, type Sketch } from '../../shapes/sketch.ts';
import {
  stripHeightOf,
  stripItems,
  type StripMetrics,
  type StripPlaces,
  stripPlacesOf,
} from '../../shapes/strip-items.ts';

const STRIP_ID = 'strip';

const metricsOf = ({ scale: { subject, label }, isNarrow }: Sketch): StripMetrics => ({
  lane: label * 1.9,
  names: label * (isNarrow ? 6.6 : 7),
  size: label,
  clock: Math.min(subject, 20),
});

/** Reserves room for a time strip. */
export const stripRoom = (sketch: Sketch, strip: TimeStrip, grow = 1): Box =>
  row({ id: STRIP_ID, grow, height: stripHeightOf(strip, sketch.area.width, metricsOf(sketch)) });

function addItems(sketch: Sketch, items: readonly Item[], evidence: Evidence): void {
  sketch.items.push(...items.map((item) => (item.parent ? item : { ...item, parent: FORM_ID, evidence })));
}

export function drawStrip(
  sketch: Sketch,
  strip: TimeStrip,
  evidence: Evidence,
): StripPlaces & { readonly area: Rect } {
  const [area, metrics] = [sketch.rectOf(STRIP_ID), metricsOf(sketch)];
  addItems(sketch, stripItems(strip, area, metrics), evidence);
  return { ...stripPlacesOf(strip, area, metrics), area };
}

/** Fills the sketch with a picture, and the time strip below it. */
export function fillAboveStrip(
  sketch: Sketch,
  picture: Box,
  strip: TimeStrip | undefined,
  evidence: Evidence,
): void {
  const room = strip && row({ id: STRIP_ID, height: stripHeightOf(strip, sketch.area.width) });
  sketch.fill(column({ gap: sketch.scale.gap * 1.5 }, { ...picture, grow: 1 }, room));
  if (strip) addItems(sketch, stripItems(strip, sketch.rectOf(STRIP_ID)), evidence);
}
