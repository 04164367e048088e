/** The two lines below the picture: the tour's step, or what the lit layer shows. */
import { type Translate, useText } from '../kit/i18n.ts';
import { useSessionState } from '../session/hooks.ts';
import { isArchitectureAlone } from '../session/mode.ts';
import type { SessionState } from '../session/state.ts';
import { TOUR } from './tour.ts';
import './texts.ts';

const NEEDED = { metrics: /\+(?:prometheus|metrics|fast-metrics)\b/, logs: /\+logs\b/ } as const;

/** Whether the world was started without what the lit layer is about. */
function isLayerMissing({ layer, world, clusters }: SessionState): boolean {
  if (layer === 'federation') return clusters.length === 0;
  return (layer === 'metrics' || layer === 'logs') && !NEEDED[layer].test(world);
}

function captionIdOf(state: SessionState): string | null {
  const { tour, layer } = state;
  if (!isArchitectureAlone(state)) return null;
  if (tour !== null) return `tour.${TOUR[tour]?.id}`;
  return isLayerMissing(state) ? `missing.${layer}` : `layer.${layer}`;
}

export interface ArchitectureCaption {
  readonly id: string;
  readonly what: string;
  readonly why: string;
}

function captionOf(id: string | null, t: Translate): ArchitectureCaption | null {
  const text = (line: string) => t.say({ code: `architecture.${id}.${line}` });
  return id === null ? null : { id, what: text('what'), why: text('why') };
}

/** Null unless the view is on screen outside a lesson. */
export const architectureCaption = (state: SessionState, t: Translate): ArchitectureCaption | null =>
  captionOf(captionIdOf(state), t);

export const useArchitectureCaption = (): ArchitectureCaption | null =>
  captionOf(useSessionState(captionIdOf), useText());
