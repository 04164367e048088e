/** Canvases as plain data, which can also be passed to `page.evaluate`. */
import type { Architecture, Canvas } from '../canvas.ts';

export const CLUSTER_CANVAS: Canvas = { kind: 'cluster' };

export const architectureCanvas = (
  layer: Architecture['layer'] = 'control',
  tour: number | null = null,
): Canvas => ({ kind: 'architecture', layer, tour });

export const insideCanvas = (part: string, view = '', about = ''): Canvas => ({
  kind: 'inside',
  part,
  view,
  about,
  picture: null,
  under: CLUSTER_CANVAS,
});

export const decisionCanvas = (pod: string): Canvas => ({ kind: 'decision', pod, under: CLUSTER_CANVAS });
