/** The caption below the picture: a fault's effect, the tour's step, the storyline's step, or what the layer shows. */
import { type Translate, useText } from '../kit/i18n.ts';
import type { StoryStep } from '../narration/story-step.ts';
import { isArchitectureAlone, layerOf, tourOf } from '../session/canvas.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import type { ArchitectureLayer, SessionState } from '../session/state.ts';
import { useCaptionText } from '../widgets/caption/use-caption-text.ts';
import { faultStepAt } from './fault-story.ts';
import { progressOf, type Storyline, storylineOf } from './storylines/player.ts';
import { TOUR } from './tour.ts';
import './texts.ts';

const NEEDED = { metrics: /\+(?:prometheus|metrics|fast-metrics)\b/, logs: /\+logs\b/ } as const;

/** Whether the world was started without what the lit layer is about. */
function isLayerMissing(layer: ArchitectureLayer, { world, clusters }: SessionState): boolean {
  if (layer === 'federation') return clusters.length === 0;
  return (layer === 'metrics' || layer === 'logs') && !NEEDED[layer].test(world);
}

function captionIdOf(state: SessionState): string | null {
  const [tour, layer] = [tourOf(state), layerOf(state)];
  if (!isArchitectureAlone(state)) return null;
  if (tour !== null) return `tour.${TOUR[tour]?.id}`;
  return isLayerMissing(layer, state) ? `missing.${layer}` : `layer.${layer}`;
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

/** Undefined in a lesson and during the tour, which have captions of their own. */
export function useFaultStep(): StoryStep | undefined {
  const session = useSession();
  const isFree = useSessionState((state) => isArchitectureAlone(state) && tourOf(state) === null);
  return useAtPlayhead((trace, us) => (isFree ? faultStepAt(trace, session.storySteps, us) : undefined));
}

/** Undefined where none is played. A fault interrupts the one that plays in the control plane. */
export function useStoryline(): Storyline | undefined {
  const session = useSession();
  const hasFaultStep = useFaultStep() !== undefined;
  const isPlayed = useSessionState(
    (state) =>
      isArchitectureAlone(state) && tourOf(state) === null && !(hasFaultStep && layerOf(state) === 'control'),
  );
  // The storyline depends on the layer and the open panel too.
  const read = () => (isPlayed ? storylineOf(session) : undefined);
  useSessionState(read);
  const storyline = useAtPlayhead(read);
  return storyline?.steps.length ? storyline : undefined;
}

/** The index of the step that is playing; the number of steps once all have played. */
export const useStepIndex = (storyline: Storyline | undefined): number =>
  useAtPlayhead((_, us) => {
    const progress = storyline === undefined ? [] : progressOf(storyline, us);
    return progress.every((one) => one === 1) ? progress.length : progress.findLastIndex((one) => one > 0);
  });

interface PlayedCaption extends ArchitectureCaption {
  /** While it is set, `why` is the sentence of its latest step. */
  readonly storyline?: Storyline;
  /** Whether that step is still playing, or has failed. */
  readonly isStepCurrent?: boolean;
}

export function useArchitectureCaption(): PlayedCaption | null {
  const t = useText();
  const caption = captionOf(useSessionState(captionIdOf), t);
  const faultStep = useFaultStep();
  const narrated = useCaptionText(faultStep);
  const storyline = useStoryline();
  const index = useStepIndex(storyline);
  const step = storyline?.steps[Math.max(0, index)] ?? storyline?.steps.at(-1);
  if (faultStep !== undefined) return narrated;
  if (caption === null || storyline === undefined || step === undefined) return caption;
  const sentence = t.say({ code: `architecture.step.${step.id}`, params: step.params });
  // In Live, the storyline is over before it is shown.
  const why = storyline.startUs === null ? sentence : t('architecture.replayed', { sentence });
  const isStepCurrent = index < storyline.steps.length || step.isFailure === true;
  return { ...caption, why, storyline, isStepCurrent };
}
