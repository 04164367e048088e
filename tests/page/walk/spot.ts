/** Where a user can be, and how the address and the tab's title name it. Written apart from the page's own tables. */
import { builtInLesson } from '../support/lessons.ts';

export type Origin = 'own' | 'copy' | 'link' | 'sample';

/** A cluster of the user's. Each marker is a ConfigMap with a name that is used only once. */
export interface Cluster {
  readonly origin: Origin;
  readonly preset: string;
  readonly markers: string[];
  /** A counter that says when the Playground showed it last, or 0. */
  usedAt: number;
  /** Its terminal runs a long `sleep`. */
  isBusy: boolean;
  /** It came to be while the page had storage. */
  isSaved: boolean;
}

export interface LessonSpot {
  readonly kind: 'lesson';
  readonly id: string;
  /** Undefined if any step will do. */
  readonly step?: number | undefined;
}

export interface ArchitectureSpot {
  readonly kind: 'architecture';
  readonly cluster: 'own' | 'sample';
}

export type Spot =
  | { readonly kind: 'start' | 'first-page' | 'learn' | 'lecture' | 'labs' | 'lab' | 'snapshot' | 'run' }
  /** Without a choice or a preset, it opens the latest cluster. */
  | { readonly kind: 'playground'; readonly choice?: Cluster; readonly preset?: string }
  | ArchitectureSpot
  | LessonSpot
  | { readonly kind: 'counterexample'; readonly returnTo: LessonSpot }
  | { readonly kind: 'what-if'; readonly returnTo: LessonSpot | ArchitectureSpot; readonly copy: Cluster };

export const PRODUCT = 'Kube Orrery';
export const LAB_SEARCH = '?lab=service-unreachable&seed=1';
export const RUN_HASH = '#run=true&preset=nodes-1';

/** Both are cheap. The second has a setup, whose narration must never be shown. */
export const LESSONS = new Map(['first-pod', 'it-comes-back'].map((id) => [id, builtInLesson(id)]));

const TITLES = {
  start: PRODUCT,
  'first-page': 'Your first Pod',
  learn: 'Learn',
  lecture: 'Lecture',
  playground: 'Playground',
  architecture: 'Architecture',
  labs: 'Labs',
  lab: 'Restore a Service that refuses connections',
  snapshot: 'Snapshot of a real cluster',
  run: 'Commands from a link',
} as const;

export function titleOf(spot: Spot): string {
  if (spot.kind === 'lesson') return LESSONS.get(spot.id)?.texts.en.title ?? '';
  return 'returnTo' in spot ? `What if…? ${titleOf(spot.returnTo)}` : TITLES[spot.kind];
}

const ADDRESSES = {
  start: /^$/,
  'first-page': /^(?:#intro)?$/,
  learn: /^\?mode=learn$/,
  lecture: /^$/,
  playground: /^\?mode=playground$/,
  labs: /^\?mode=labs$/,
  lab: new RegExp(`^\\${LAB_SEARCH}$`),
  snapshot: /^#snapshot$/,
  run: new RegExp(`^${RUN_HASH}$`),
} as const;

export function addressOf(spot: Spot): RegExp {
  if ('returnTo' in spot) return addressOf(spot.returnTo);
  if (spot.kind === 'lesson') return new RegExp(`^#${spot.id}:${spot.step ?? '\\d+'}$`);
  if (spot.kind !== 'architecture') return ADDRESSES[spot.kind];
  return spot.cluster === 'own' ? /^\?mode=playground&view=architecture$/ : /^\?view=architecture$/;
}

/** Spots with the same key share an entry of the history. */
export function keyOf(spot: Spot): string {
  if (spot.kind === 'lesson') return spot.id;
  return spot.kind === 'architecture' ? `architecture ${spot.cluster}` : spot.kind;
}

/** A lesson that is resumed is wherever it was left last. */
export function withAnyStep<S extends Spot>(spot: S): S {
  if ('returnTo' in spot) return { ...spot, returnTo: withAnyStep(spot.returnTo) };
  return spot.kind === 'lesson' ? { ...spot, step: undefined } : spot;
}

export const hasCluster = (kind: string): boolean =>
  ['lesson', 'counterexample', 'what-if', 'lecture', 'playground', 'architecture'].includes(kind);

export const isOwnCluster = (spot: Spot): boolean =>
  spot.kind === 'playground' || (spot.kind === 'architecture' && spot.cluster === 'own');

export const markersIn = (text: string): readonly string[] => text.match(/marker-\d+/g) ?? [];
