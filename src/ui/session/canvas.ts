/** What the canvas shows: a view, and what is open over it. All transitions are pure. */
import type { PartId } from '../../protocol/ids.ts';
import type { MAP_LAYERS, Exhibit } from '../../protocol/step-view.ts';
import type { Direction } from '../narration/direction.ts';
import type { ArchitecturePlace, Place } from './place.ts';

export interface Architecture {
  readonly layer: (typeof MAP_LAYERS)[number];
  /** The step of the guided tour, or null. */
  readonly tour: number | null;
  /** The stop of the layer's path, from 0. A number past the last stop shows the whole path. */
  readonly stop?: number;
}

export interface Inside {
  readonly part: PartId;
  /** Empty or unknown for the part's default view. */
  readonly view: string;
  /** What the view follows, such as an object key or a query. Empty lets the view choose. */
  readonly about: string;
  /** What the scene draws for the view. Null while Details are open. */
  readonly picture: Direction | null;
}

type View =
  /** `architecture` is where that view resumes. */
  | { readonly kind: 'cluster' | 'objects'; readonly architecture?: Architecture }
  | ({ readonly kind: 'architecture' } & Architecture);

export type Overlay =
  | { readonly kind: 'form'; readonly direction: Direction }
  /** Why Pending. `pod` is an object key. */
  | { readonly kind: 'pending'; readonly pod: string }
  | { readonly kind: 'composer' }
  /** A lesson step's YAML, output or summary. */
  | { readonly kind: 'exhibit'; readonly exhibits: readonly Exhibit[] }
  | ({ readonly kind: 'inside' } & Inside)
  /** A Pod's scheduling decision, step by step. */
  | { readonly kind: 'decision'; readonly pod: string };

export type Canvas = View | (Overlay & { readonly under: Canvas });

/** From bottom to top. Each kind is open at most once. */
const ORDER: readonly Canvas['kind'][] = ['form', 'pending', 'composer', 'exhibit', 'inside', 'decision'];

/** What the user opens from the scene's controls, from top to bottom. */
export const CARDS = ['composer', 'pending', 'form'] as const;

export const CLOSE_UPS = ['decision', 'inside'] as const;

const DEFAULT_ARCHITECTURE: Architecture = { layer: 'overview', tour: null };

/** Finds an overlay, even if another one covers it. */
export function findOverlay<Kind extends Overlay['kind']>(
  canvas: Canvas,
  kind: Kind,
): Extract<Overlay, { kind: Kind }> | undefined {
  if (!('under' in canvas)) return undefined;
  const overlay: Overlay = canvas;
  return overlay.kind === kind
    ? (overlay as Extract<Overlay, { kind: Kind }>)
    : findOverlay(canvas.under, kind);
}

/** The view without its overlays. */
export const baseOf = (canvas: Canvas): View => ('under' in canvas ? baseOf(canvas.under) : canvas);

function architectureOf(canvas: Canvas): Architecture {
  const base = baseOf(canvas);
  return base.kind === 'architecture'
    ? { layer: base.layer, tour: base.tour, ...(base.stop !== undefined && { stop: base.stop }) }
    : (base.architecture ?? DEFAULT_ARCHITECTURE);
}

const isSame = (a: Architecture, b: Architecture): boolean =>
  a.layer === b.layer && a.tour === b.tour && a.stop === b.stop;

function withBase(canvas: Canvas, kind: View['kind'], architecture: Architecture): Canvas {
  if ('under' in canvas) return { ...canvas, under: withBase(canvas.under, kind, architecture) };
  if (kind === 'architecture') return { kind, ...architecture };
  return isSame(architecture, DEFAULT_ARCHITECTURE) ? { kind } : { kind, architecture };
}

function insert(canvas: Canvas, overlay: Overlay): Canvas {
  if (!('under' in canvas) || ORDER.indexOf(canvas.kind) < ORDER.indexOf(overlay.kind))
    return { ...overlay, under: canvas };
  return canvas.kind === overlay.kind
    ? { ...overlay, under: canvas.under }
    : { ...canvas, under: insert(canvas.under, overlay) };
}

/** Replaces an overlay of the same kind. Those that rank higher stay in front. */
export function withOverlay(canvas: Canvas, overlay: Overlay): Canvas {
  if (overlay.kind === 'form') return insert(withView(canvas, 'cluster'), overlay);
  if (overlay.kind === 'pending') return insert(without(canvas, 'composer'), overlay);
  if (overlay.kind === 'exhibit' && overlay.exhibits.length === 0) return without(canvas, 'exhibit');
  return insert(canvas, overlay);
}

/** Closes overlays, whether or not they are in front. */
export function without(canvas: Canvas, ...kinds: readonly Overlay['kind'][]): Canvas {
  if (!('under' in canvas)) return canvas;
  const under = without(canvas.under, ...kinds);
  if (kinds.includes(canvas.kind)) return under;
  return under === canvas.under ? canvas : { ...canvas, under };
}

/** Changes the view under the overlays. A form closes, because only the Cluster view draws one. */
export const withView = (canvas: Canvas, view: View['kind']): Canvas =>
  baseOf(canvas).kind === view ? canvas : withBase(without(canvas, 'form'), view, architectureOf(canvas));

/** Changes the layer or the tour, without opening the Architecture view. */
export function withArchitecture(canvas: Canvas, change: Partial<Architecture>): Canvas {
  const before = architectureOf(canvas);
  // Another layer begins at its first stop.
  const { stop: _stop, ...fresh } = before;
  const after = {
    ...(change.layer === undefined || change.layer === before.layer ? before : fresh),
    ...change,
  };
  return isSame(after, before) ? canvas : withBase(canvas, baseOf(canvas).kind, after);
}

/** With a `part`, opens its inside view. Whatever `change` leaves out is kept from the one that is open. */
export function withInside(canvas: Canvas, change: Partial<Inside>): Canvas {
  const { part, view = '', about = '', picture = null } = { ...findOverlay(canvas, 'inside'), ...change };
  return part === undefined ? canvas : insert(canvas, { kind: 'inside', part, view, about, picture });
}

/** For restoring later. The inside view supplies its picture again when it is mounted. */
export const savedCanvas = (canvas: Canvas): Canvas => withInside(canvas, { picture: null });

interface State {
  readonly canvas: Canvas;
}

const NO_EXHIBITS: readonly Exhibit[] = [];

export const viewOf = ({ canvas }: State): View['kind'] => baseOf(canvas).kind;

export const layerOf = ({ canvas }: State): Architecture['layer'] => architectureOf(canvas).layer;

export const stopOf = ({ canvas }: State): number => architectureOf(canvas).stop ?? 0;

/** Null in the other views. */
export function tourOf({ canvas }: State): number | null {
  const base = baseOf(canvas);
  return base.kind === 'architecture' ? base.tour : null;
}

export const insideOf = ({ canvas }: State): Inside | undefined => findOverlay(canvas, 'inside');

export const openPartOf = (state: State): PartId | null => insideOf(state)?.part ?? null;

export const insideAboutOf = (state: State): string => insideOf(state)?.about ?? '';

export const decisionPodOf = ({ canvas }: State): string | null =>
  canvas.kind === 'decision' ? canvas.pod : null;

export const exhibitsOf = ({ canvas }: State): readonly Exhibit[] =>
  findOverlay(canvas, 'exhibit')?.exhibits ?? NO_EXHIBITS;

export const isOpenOnCanvas = ({ canvas }: State, kind: Overlay['kind']): boolean =>
  findOverlay(canvas, kind) !== undefined;

export const isCloseUp = ({ canvas }: State): boolean =>
  canvas.kind === 'inside' || canvas.kind === 'decision';

/** Outside lessons, the Architecture view has its own caption and describes its selection in place. */
export const isArchitectureAlone = (state: State & { readonly place: Place }): boolean =>
  state.place.kind !== 'lesson' && viewOf(state) === 'architecture' && !isCloseUp(state);

/** The Architecture view with nothing over it. */
export const architectureCanvasOf = ({ layer = 'overview', stop, tour }: ArchitecturePlace): Canvas => ({
  kind: 'architecture',
  layer,
  tour: tour ?? null,
  ...(stop !== undefined && { stop }),
});
