import { ChevronLeft, CircleHelp, Play } from 'lucide-react';
import { lazy, type ReactNode, Suspense, useRef, useState } from 'react';
import type { EventId } from '../../../protocol/ids.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { openDiagnosis } from '../../widgets/diagnosis/open-diagnosis.ts';
import { type CaptionText, useCaptionText } from '../../widgets/caption/use-caption-text.ts';
import { FirstPodCommand } from '../../widgets/kubectl/first-pod-button.tsx';
import { useTimeAttribute, useSession, useSessionState } from '../../session/hooks.ts';
import { highlightKeysOf, highlightHandlers } from '../../session/highlight.ts';
import { Announcer } from '../../widgets/caption/announcer.tsx';
import css from './caption-bar.module.css';
import { ChapterStrip, LookInsideButton, SceneStrip } from './chapter-strip.tsx';
import { type CaptionState, useCaptionState } from '../../widgets/caption/caption-state.ts';
import { useFitText } from '../../widgets/caption/use-fit-text.ts';

// What is tried at an end is worked out from the whole cluster: the first picture needs none of it.
const SuggestionRow = lazy(async () => ({
  default: (await import('../suggestions/suggestion-row.tsx')).SuggestionRow,
}));

/** `story` is large; `line` leaves room for panels; `slim` is the Playground's, without the chapters. */
export type CaptionLook = 'story' | 'line' | 'slim';

/** What the first page puts around its story. */
export interface Opening {
  /** The first button is shown instead of Back and Next. */
  readonly isAtStart: boolean;
  /** That button was pressed before the story was ready. */
  readonly isWaiting: boolean;
  readonly onStart: () => void;
  readonly onEnd: () => void;
  readonly links: ReactNode;
}

interface CaptionBarProps {
  readonly look: CaptionLook;
  /** The story column shows the suggestions at the end, so the bar does not. */
  readonly hasColumn: boolean;
  /** Without a transport, the bar has the play button. */
  readonly hasTransport: boolean;
  readonly opening?: Opening;
}

/** Until its story has been computed, the first page says what is coming. */
function useBarText(step: CaptionState['storyStep'], opening: Opening | undefined): CaptionText {
  const t = useText();
  const text = useCaptionText(step);
  const isComing = opening?.isAtStart === true && step?.motionInSeconds === undefined;
  return isComing ? { id: '', what: t('shell.firstPage.what'), why: t('shell.firstPage.why') } : text;
}

/** What happens and why, with the step buttons and the chapters of the run. Its height is fixed. */
export function CaptionBar({ look, hasColumn, hasTransport, opening }: CaptionBarProps) {
  const story = look === 'story';
  const t = useText();
  const caption = useCaptionState();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  const hasActed = useSessionState((state) => state.hasActed);
  const { storyStep } = caption;
  const first = !hasActed || storyStep === undefined;
  const text = useBarText(storyStep, opening);
  const isScene = storyStep?.motionInSeconds !== undefined || opening !== undefined;

  const hasSteps = hasActed || isScene;
  return (
    <section
      ref={box}
      className={look === 'line' ? css.bar : `${css.bar} ${css[look]}`}
      aria-label={t('shell.caption')}
      data-look={look}
      data-scene={isScene}
      data-caption={first ? 'shell.first' : storyStep.what.code}
    >
      <div className={css.say}>
        <div className={css.mark} />
        <Sentences event={first || story ? 0 : storyStep.event} text={text} />
        <Announcer id={text.id} text={`${text.what} ${text.why}`} />
        <div className={css.buttons}>
          {look === 'slim' && <LookInsideButton caption={caption} size="medium" />}
          {hasSteps ? (
            <StepButtons caption={caption} story={story} opening={opening} />
          ) : (
            <FirstPod story={story} />
          )}
        </div>
      </div>
      {opening ? (
        <SceneStrip>{opening.links}</SceneStrip>
      ) : (
        look !== 'slim' && (
          <ChapterStrip caption={caption} story={story} hasColumn={hasColumn} hasTransport={hasTransport}>
            {!hasColumn && suggestionsAfter(caption)}
          </ChapterStrip>
        )
      )}
    </section>
  );
}

/** What to try after a story's end. The scene ends in What if instead. */
function suggestionsAfter(caption: CaptionState): ReactNode {
  const { ending, motionInSeconds } = caption.storyStep ?? {};
  if (ending === undefined || motionInSeconds !== undefined) return false;
  return (
    <Suspense fallback={null}>
      <SuggestionRow caption={caption} />
    </Suspense>
  );
}

/** The first screen's one button. It takes the click before the cluster is there. */
function FirstPod({ story }: { readonly story: boolean }) {
  const t = useText();
  const session = useSession();
  const [isAsked, setAsked] = useState(false);
  const ask = () => {
    if (isAsked) return;
    setAsked(true);
    void session.runFirstPod().finally(() => setAsked(false));
  };
  return (
    <>
      <Button
        look="primary"
        size={story ? 'large' : 'medium'}
        className={css.first}
        icon={Play}
        aria-busy={isAsked}
        onClick={ask}
      >
        {t(isAsked ? 'shell.firstPodComes' : 'shell.runFirstPod')}
      </Button>
      <FirstPodCommand />
    </>
  );
}

/** A wait may end by itself, and more may come of what was done: a node that is switched off loses its Pods minutes later. */
const canContinue = ({ storyStep, run }: CaptionState): boolean =>
  storyStep?.ending === undefined ||
  storyStep.ending === 'waits' ||
  (run.storySteps.at(-1)?.atUs ?? 0) > storyStep.atUs;

interface StepButtonsProps {
  readonly caption: CaptionState;
  readonly story: boolean;
  readonly opening: Opening | undefined;
}

function StepButtons({ caption, story, opening }: StepButtonsProps) {
  const t = useText();
  const { playhead } = useSession();
  const size = story ? 'large' : 'medium';
  const again = () => {
    const first = caption.run.storySteps[0];
    if (first !== undefined) playhead.seek(first.atUs);
    playhead.play();
  };
  // It has the key of Next, which takes over its focus.
  if (opening?.isAtStart)
    return (
      <Button
        key="next"
        look="primary"
        size={size}
        icon={Play}
        aria-busy={opening.isWaiting}
        onClick={opening.onStart}
      >
        {t(opening.isWaiting ? 'shell.firstPodComes' : 'shell.runFirstPod')}
      </Button>
    );
  const atEnd = opening ? (
    <Button key="end" look="primary" size={size} onClick={opening.onEnd}>
      {t('shell.firstPage.next')}
    </Button>
  ) : (
    <Button key="again" size={size} onClick={again}>
      {t('shell.playAgain')}
    </Button>
  );
  return (
    <>
      <Button
        key="back"
        icon={ChevronLeft}
        size={size}
        title="PgUp"
        onClick={() => playhead.step(-1, 'storyStep')}
      >
        {t('shell.back')}
      </Button>
      {canContinue(caption) ? (
        <Button
          key="next"
          look="primary"
          size={size}
          keyName="PgDn"
          onClick={() => playhead.step(1, 'storyStep')}
        >
          {t('shell.next')}
        </Button>
      ) : (
        atEnd
      )}
    </>
  );
}

interface SentencesProps {
  /** The event that the sentence shows when it is pressed, or 0. */
  readonly event: EventId;
  readonly text: CaptionText;
}

function Sentences({ event, text: { what, why, problem, marked } }: SentencesProps) {
  const t = useText();
  const session = useSession();
  const box = useRef<HTMLDivElement>(null);
  useFitText(box, `${what} ${why} ${problem?.subject ?? ''}`);
  const sentence = marked === undefined ? what : <CodeText text={marked.what} />;
  const reason = problem?.why ?? marked?.why;
  return (
    <div ref={box} className={css.text} data-problem={problem !== undefined}>
      <p className={css.what}>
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
      </p>
      <p className={css.why}>{reason === undefined ? why : <CodeText text={reason} />}</p>
    </div>
  );
}

/** The sentence is a mention, too: it lights what it speaks of while pointed at, and pressed it shows that. */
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
