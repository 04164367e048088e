/** Draws messages and edge labels on the overlay canvas. */
import type { Route } from '../graph/lanes.ts';
import type { Rect } from '../graph/rect.ts';
import type { MapMessage } from '../graph/messages.ts';
import type { Palette } from './palette.ts';
import type { SpriteCache } from './sprites.ts';
import type { WireGlow } from './wire-glow.ts';

/** Where the picture lies on the screen: React Flow's transform, and the size of the overlay in CSS px. */
export interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
  readonly width: number;
  readonly height: number;
  readonly deviceScale: number;
}

/** Words that rest on an edge, on a plate of the surface's colour. */
export interface EdgeLabel {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

export interface DrawScene {
  readonly tokens: readonly MapMessage[];
  /** By edge id. */
  readonly glows: ReadonlyMap<string, WireGlow>;
  readonly plates: readonly EdgeLabel[];
  readonly routes: ReadonlyMap<string, Route>;
  /** Areas that have the panel's colour behind them; elsewhere the canvas shows. */
  readonly surfaces: readonly Rect[];
  readonly palette: Palette;
  readonly sprites: SpriteCache;
  readonly viewport: Viewport;
  /** Still pictures stand on whole device pixels, so that words are sharp. */
  readonly still: boolean;
}

/** Who draws on a canvas has the browser put the whole map together anew: one that is empty and stays so is left alone. */
const blank = new WeakSet<CanvasRenderingContext2D>();

/** Paints one instant. */
export function drawMessages(paint: CanvasRenderingContext2D, scene: DrawScene): void {
  const { viewport } = scene;
  if (scene.tokens.length + scene.plates.length + scene.glows.size > 0) blank.delete(paint);
  else if (blank.has(paint)) return;
  else blank.add(paint);
  paint.setTransform(1, 0, 0, 1, 0, 0);
  paint.clearRect(0, 0, viewport.width * viewport.deviceScale, viewport.height * viewport.deviceScale);
  const scale = viewport.zoom * viewport.deviceScale;
  paint.setTransform(
    scale,
    0,
    0,
    scale,
    viewport.x * viewport.deviceScale,
    viewport.y * viewport.deviceScale,
  );
  drawGlows(paint, scene);
  for (const token of scene.tokens) if (token.kind === 'band') drawBand(paint, scene, token);
  for (const plate of scene.plates) drawEdgeLabel(paint, scene, plate);
  paint.setTransform(1, 0, 0, 1, 0, 0);
  for (const token of scene.tokens) if (!token.selected) stamp(paint, scene, token);
  for (const token of scene.tokens) if (token.selected) stamp(paint, scene, token);
}

function stamp(paint: CanvasRenderingContext2D, scene: DrawScene, token: MapMessage): void {
  const { viewport } = scene;
  const scale = viewport.zoom * viewport.deviceScale;
  const sprite = scene.sprites.get(token, isOnSurface(scene, token.x, token.y));
  const x = (token.x - sprite.width / 2) * scale + viewport.x * viewport.deviceScale;
  const y = (token.y - sprite.height / 2) * scale + viewport.y * viewport.deviceScale;
  if (scene.still) paint.drawImage(sprite.image, Math.round(x), Math.round(y));
  else paint.drawImage(sprite.image, x, y);
}

const isOnSurface = (scene: DrawScene, x: number, y: number): boolean =>
  scene.surfaces.some(
    (rect) => x >= rect.x && x <= rect.x + rect.width && y >= rect.y && y <= rect.y + rect.height,
  );

/** A steady stripe along the whole edge; its number is stamped on top. */
function drawBand(paint: CanvasRenderingContext2D, scene: DrawScene, token: MapMessage): void {
  const route = scene.routes.get(token.edge);
  if (!route) return;
  paint.strokeStyle = scene.palette.wires[token.wire];
  paint.lineWidth = 6;
  paint.lineCap = 'round';
  // The numbers of a road's stops stay free.
  const free = token.wire === 'packet' ? STOP_RADIUS : 0;
  paint.setLineDash(free === 0 ? [] : [route.lut.lengthInPx - 2 * free, route.lut.lengthInPx]);
  paint.lineDashOffset = -free;
  paint.stroke(pathOf(route));
  paint.setLineDash([]);
}

/** A halo and a core. A canvas shadow would look the same and cost far more. */
const GLOW_STROKES = [
  { width: 14, alpha: 0.12 },
  { width: 8, alpha: 0.25 },
  { width: 2.5, alpha: 1 },
] as const;

function drawGlows(paint: CanvasRenderingContext2D, { glows, routes, palette, tokens }: DrawScene): void {
  paint.lineCap = 'round';
  for (const [edge, { wire, strength }] of glows) {
    const route = routes.get(edge);
    if (route === undefined || tokens.some((token) => token.kind === 'band' && token.edge === edge)) continue;
    paint.strokeStyle = palette.wires[wire];
    for (const { width, alpha } of GLOW_STROKES) {
      paint.lineWidth = width;
      paint.globalAlpha = alpha * strength;
      paint.stroke(pathOf(route));
    }
  }
  paint.globalAlpha = 1;
}

const STOP_RADIUS = 14;

/** Bands are painted in every frame, and a route is read from its text only once. */
const paths = new WeakMap<Route, Path2D>();

function pathOf(route: Route): Path2D {
  const known = paths.get(route) ?? new Path2D(route.d);
  paths.set(route, known);
  return known;
}

function drawEdgeLabel(paint: CanvasRenderingContext2D, scene: DrawScene, plate: EdgeLabel): void {
  paint.font = `500 12px ${scene.palette.ui}`;
  paint.textBaseline = 'alphabetic';
  paint.textAlign = 'center';
  const width = paint.measureText(plate.text).width;
  paint.fillStyle = isOnSurface(scene, plate.x, plate.y) ? scene.palette.surface : scene.palette.bg;
  paint.fillRect(plate.x - width / 2 - 6, plate.y - 8, width + 12, 16);
  paint.fillStyle = scene.palette.text;
  paint.fillText(plate.text, plate.x, plate.y + 4);
}
