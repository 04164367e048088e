/** How low a picture can be laid out above the Evidence panel. */
import type { Frame } from '../../diagram/frame.ts';
import { frameProblems } from '../../diagram/frame-problems.ts';
import type { Canvas } from '../../pictures/canvas-size.ts';
import type { Layout } from '../../pictures/clip.ts';
import { type CitedShape, citedShapesOf } from './shapes.ts';

/** A phone's canvas without the panel, for which every picture is made. */
const USUAL_HEIGHT = 560;
const HEIGHTS = [200, 240, 280, 320, 360, 400, 440, 480, 520];

const nameOf = ({ id, label }: CitedShape): string => `${id} ${label.text}`;

const fits = ({ size }: Frame, { width, height }: Canvas): boolean =>
  size.width < width + 0.5 && size.height < height + 0.5;

/** The least height at which it is as legible as usual, and has the clicked shape and its labelled messages. */
export function leastHeightOf(layOut: Layout, canvas: Canvas, clicked: string | undefined): number {
  const whole = { ...canvas, height: USUAL_HEIGHT };
  const usual = layOut(whole);
  const flaws = frameProblems(usual, whole).length;
  const shapes = citedShapesOf(usual, false);
  const messages = shapes.filter(({ paths, label }) => paths.length > 0 && label.number !== '').map(nameOf);
  const isNamed = shapes.some(({ id, label }) => id === clicked && label.text !== '');
  const hasClicked = (all: readonly CitedShape[]) =>
    all.some(({ id, label }) => id === clicked && (!isNamed || label.text !== ''));
  const suffices = (height: number): boolean => {
    const area = { ...canvas, height };
    const frame = layOut(area);
    if (!fits(frame, area) || frameProblems(frame, area).length > flaws) return false;
    const own = citedShapesOf(frame, false);
    const names = new Set(own.map(nameOf));
    return messages.every((name) => names.has(name)) && (hasClicked(own) || !hasClicked(shapes));
  };
  return HEIGHTS.find(suffices) ?? Math.max(USUAL_HEIGHT, usual.size.height);
}
