/** The caption below the map: the tour's step, a stop of the path, a fault's effect, or what the layer shows. */
import { useCallback } from 'react';
import { useStore } from 'zustand';
import { citedText } from '../../protocol/cited-text.ts';
import type { Text } from '../../protocol/text.ts';
import { type Translate, useText } from '../kit/i18n.ts';
import { isArchitectureAlone, layerOf, stopOf, tourOf } from '../session/canvas.ts';
import { useAtPlayhead, useSession, useSessionState, useThrottledAtPlayhead } from '../session/hooks.ts';
import { runStepsOf } from '../session/run-steps.ts';
import type { Session } from '../session/session.ts';
import type { ArchitectureLayer, SessionState } from '../session/state.ts';
import { type CaptionText, useCaptionText } from '../widgets/caption/use-caption-text.ts';
import { isStop, lastStoppedCard } from './card-faults.ts';
import { faultStepAt } from './fault-story.ts';
import { sideFederationOf } from './federation-source.ts';
import type { ComponentKind } from './model/components.ts';
import { outageTextsAt } from './outage-texts.ts';
import { type Storyline, storylineOf } from './storylines/storyline.ts';
import './texts.ts';
import { TOUR } from './tour.ts';

export type ArchitectureCaption = Pick<CaptionText, 'id' | 'what' | 'why' | 'marked'>;

const NEEDED = { metrics: /\+prometheus\b/, logs: /\+logs\b/ } as const;

/** The texts mark the names of apps with backticks. */
function markedCaptionOf(id: string, what: Text, why: Text, t: Translate): ArchitectureCaption {
  const plain = (text: Text) => t.say(text).replaceAll('`', '');
  return { id, what: plain(what), why: plain(why), marked: { what, why } };
}

const captionOf = (id: string, t: Translate, why = `${id}.why`): ArchitectureCaption =>
  markedCaptionOf(id, { code: `architecture.${id}.what` }, { code: `architecture.${why}` }, t);

/** Why a layer has no path: the cluster lacks its add-on, or nothing has taken the path yet. */
function emptyCaptionOf(session: Session, layer: ArchitectureLayer, t: Translate): ArchitectureCaption {
  const isMissing =
    layer === 'federation'
      ? sideFederationOf(session).getState().status === 'failed'
      : (layer === 'metrics' || layer === 'logs') && !NEEDED[layer].test(session.state.world);
  if (isMissing) return captionOf(`missing.${layer}`, t);
  return captionOf(`layer.${layer}`, t, `empty.${layer}`);
}

function outageCaptionOf(session: Session, t: Translate): ArchitectureCaption | undefined {
  const card = lastStoppedCard(session);
  const texts = outageTextsAt(session.trace, session.playhead.us, card, t);
  return (
    texts && {
      id: `outage ${card?.id}`,
      what: t.say(texts.what),
      why: texts.why.map((one) => t.say(one)).join(t.locale === 'en' ? ' ' : ''),
    }
  );
}

/** Null unless the view is on screen outside a lesson. */
export function architectureCaption(session: Session, t: Translate): ArchitectureCaption | null {
  const { state } = session;
  if (!isArchitectureAlone(state)) return null;
  const [tour, layer] = [TOUR[tourOf(state) ?? -1], layerOf(state)];
  if (tour !== undefined) return markedCaptionOf(tour.what, { code: tour.what }, { code: tour.why }, t);
  if (layer === 'overview') return outageCaptionOf(session, t) ?? captionOf('layer.overview', t);
  const { steps } = storylineOf(session);
  return steps.length === 0
    ? emptyCaptionOf(session, layer, t)
    : stopCaptionOf(layer, steps, stopOf(state), t);
}

/** An `index` past the last stop is the whole path. */
export function stopCaptionOf(
  layer: ArchitectureLayer,
  steps: Storyline['steps'],
  index: number,
  t: Translate,
): ArchitectureCaption {
  const last = steps.at(-1);
  const step = steps[index] ?? (last?.isFailure ? last : undefined);
  if (step === undefined) return captionOf(`layer.${layer}`, t);
  const textOf = (suffix: string) => citedText(`architecture.step.${step.id}${suffix}`, step.variables);
  return markedCaptionOf(`${layer} ${index}`, textOf(''), textOf('.why'), t);
}

const isAtRest = (state: SessionState): boolean =>
  isArchitectureAlone(state) && tourOf(state) === null && layerOf(state) === 'overview';

/** `pointed` is the kind of component whose card is open. */
export function useArchitectureCaption(pointed?: ComponentKind): ArchitectureCaption | null {
  const t = useText();
  const session = useSession();
  const shown = useSessionState((state) => isArchitectureAlone(state) && state.canvas);
  const panel = useSessionState((state) => state.drawerOpen && state.bottomTab);
  const { status } = useStore(sideFederationOf(session));
  const caption = useThrottledAtPlayhead(
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the caption reads them from the session
    useCallback(() => architectureCaption(session, t), [session, t, shown, panel, status]),
  );
  // The narrator explains the faults that Stop it does not cause.
  const isFree = useSessionState(isAtRest);
  const faultStep = useAtPlayhead((trace, us) => {
    const fault = trace.faultsAt(us).at(-1)?.fault;
    return isFree && fault && !isStop(fault) ? faultStepAt(trace, runStepsOf(session), us) : undefined;
  });
  const narrated = useCaptionText(faultStep);
  if (caption !== null && pointed !== undefined) return captionOf(`pointed.${pointed}`, t);
  return faultStep === undefined ? caption : narrated;
}
