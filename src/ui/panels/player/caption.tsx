import { CircleHelp, FastForward } from 'lucide-react';
import type { ReactNode } from 'react';
import type { EventId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { Slot } from '../../kit/slot.tsx';
import { highlightHandlers, highlightKeysOf } from '../../session/highlight.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { waitBefore } from '../../session/player/next-move.ts';
import type { CaptionText } from '../../widgets/caption/use-caption-text.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { openDiagnosis } from '../../widgets/diagnosis/open-diagnosis.ts';
import { colourOfName } from '../../widgets/objects/app-colour.ts';
import { waitText } from '../transport/wait-text.ts';
import css from './player.module.css';

interface CaptionProps {
  /** The event that the sentence shows when it is pressed, or 0. */
  readonly event: EventId;
  readonly text: CaptionText;
}

/** What happens and why. The type never shrinks: an unusually long caption makes the player taller. */
export function Caption({ event, text: { what, why, problem, marked } }: CaptionProps) {
  const t = useText();
  const session = useSession();
  const colourOf = (name: string) => colourOfName(session.trace, name);
  const sentence = marked === undefined ? what : <CodeText text={marked.what} colourOf={colourOf} />;
  const reason = problem?.why ?? marked?.why;
  return (
    <div className={css.text} data-problem={problem !== undefined}>
      <h2 className={css.what}>
        <Later />
        {event === 0 || problem !== undefined ? sentence : <Mention event={event} text={sentence} />}
        {problem !== undefined && (
          <button
            type="button"
            className={css.diagnose}
            onClick={() => openDiagnosis(session, problem.subject)}
          >
            <CircleHelp size="1em" strokeWidth={2} aria-hidden />
            {t('story.diagnose')}
          </button>
        )}
      </h2>
      <p className={css.why}>{reason === undefined ? why : <CodeText text={reason} colourOf={colourOf} />}</p>
      <Slot name="command" />
    </div>
  );
}

/** The wait that a chapter has skipped to reach this step. */
function Later() {
  const t = useText();
  const replay = useSessionState((state) => state.replay);
  const waitInUs = useAtPlayhead((_, us) => {
    const steps = replay?.story.steps ?? [];
    return waitBefore(
      steps,
      steps.findLastIndex(({ atUs }) => atUs <= us),
      replay?.fromUs,
    );
  });
  return (
    waitInUs > 0 && (
      <span className={css.later} data-later>
        <FastForward size="0.9em" aria-hidden />
        {t('transport.later', { wait: waitText(waitInUs, t) })}{' '}
      </span>
    )
  );
}

/** Hovering highlights the sentence's subject, and a click selects its event. */
function Mention({ event, text }: { readonly event: EventId; readonly text: ReactNode }) {
  const t = useText();
  const session = useSession();
  const show = () => {
    session.playhead.pause();
    const kind = session.trace.hopById(event) === undefined ? 'event' : 'hop';
    session.select({ kind, id: String(event) });
  };
  return (
    <button
      type="button"
      className={css.about}
      title={t('shell.caption.show')}
      onClick={show}
      {...highlightHandlers(session, highlightKeysOf(session.trace.eventById(event)))}
    >
      {text}
    </button>
  );
}
