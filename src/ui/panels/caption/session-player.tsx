import { Play } from 'lucide-react';
import { lazy, type ReactNode, Suspense } from 'react';
import { endsCourse, FIRST_PAGE } from '../../../lessons/course.ts';
import { useText } from '../../kit/i18n.ts';
import { motionSecondsOf } from '../../narration/story-step.ts';
import { isArchitectureAlone } from '../../session/canvas.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { lessonOf } from '../../session/place.ts';
import { goTo } from '../../session/places/navigator.ts';
import type { Session } from '../../session/session.ts';
import { stepStory } from '../../session/pace.ts';
import { type CaptionState, useCaptionState } from '../../widgets/caption/caption-state.ts';
import { type CaptionText, useCaptionText } from '../../widgets/caption/use-caption-text.ts';
import { Player, type PlayerLook } from '../player/player.tsx';
import { PlayButton, StepButtons } from '../player/step-buttons.tsx';
import { PaceMenu } from '../transport/pace-menu.tsx';
import { useSkipAhead } from '../transport/use-skip-ahead.tsx';
import { Transport } from '../transport/transport.tsx';
import { ChapterStrip, LookInsideButton, SceneStrip } from './chapter-strip.tsx';

// What is tried at an end is worked out from the whole cluster: the first picture needs none of it.
const SuggestionButton = lazy(async () => ({
  default: (await import('../suggestions/suggestion-row.tsx')).SuggestionButton,
}));
const SuggestionRow = lazy(async () => ({
  default: (await import('../suggestions/suggestion-row.tsx')).SuggestionRow,
}));

export type CaptionLook = Exclude<PlayerLook, 'projector'>;

/** What the first page puts around its story. */
export interface Opening {
  /** The first button is shown instead of Back and Next. */
  readonly isAtStart: boolean;
  /** That button was pressed before the story was ready. */
  readonly isWaiting: boolean;
  readonly onStart: () => void;
  readonly links: ReactNode;
}

interface SessionPlayerProps {
  /** Null for no caption. `slim` has no chapters. */
  readonly look: CaptionLook | null;
  /** The row with the clock, the timeline and the pace. */
  readonly hasTransport: boolean;
  readonly hasCallout?: boolean;
  readonly opening?: Opening;
}

/** Until its story has been computed, the first page says what is coming. */
function useBarText(step: CaptionState['storyStep'], opening: Opening | undefined): CaptionText {
  const t = useText();
  const text = useCaptionText(step);
  const isComing = opening?.isAtStart === true && motionSecondsOf(step) === undefined;
  return isComing ? { id: '', what: t('shell.firstPage.what'), why: t('shell.firstPage.why') } : text;
}

/** The player of the first page, Learn, the Playground, Replay and Labs. */
export function SessionPlayer(props: SessionPlayerProps) {
  const { look, opening } = props;
  const caption = useCaptionState(look !== null);
  const hasActed = useSessionState((state) => state.hasActed);
  const { storyStep } = caption;
  const isFirst = !hasActed || storyStep === undefined;
  const text = useBarText(storyStep, opening);
  const isScene = storyStep?.kind === 'motion' || opening !== undefined;
  return (
    <Player
      look={look ?? 'slim'}
      text={look === null ? null : text}
      code={isFirst ? 'shell.first' : storyStep.what.code}
      event={isFirst || look === 'story' ? 0 : storyStep.event}
      isScene={isScene}
      hasCallout={props.hasCallout === true}
      buttons={<AllButtons {...props} caption={caption} hasSteps={hasActed || isScene} />}
    >
      <Rows {...props} caption={caption} />
    </Player>
  );
}

interface PartProps extends SessionPlayerProps {
  readonly caption: CaptionState;
}

function AllButtons({
  look,
  hasTransport,
  opening,
  caption,
  hasSteps,
}: PartProps & { readonly hasSteps: boolean }) {
  const isReplay = useSessionState((state) => state.replay !== null);
  return (
    <>
      {look === 'slim' && <LookInsideButton caption={caption} size="medium" />}
      {look === 'slim' && !isReplay && suggestionsAfter(caption, SuggestionButton)}
      {hasTransport && !isReplay && <PaceMenu />}
      {hasSteps || look === null ? (
        <Buttons caption={look === null ? null : caption} opening={opening} />
      ) : (
        <EmptyClusterButtons canPlay={hasTransport} />
      )}
    </>
  );
}

function Rows({ look, hasTransport, opening, caption }: PartProps) {
  if (opening) return <SceneStrip>{opening.links}</SceneStrip>;
  return (
    <>
      {(look === 'story' || look === 'line') && (
        <ChapterStrip caption={caption} story={look === 'story'}>
          {suggestionsAfter(caption)}
        </ChapterStrip>
      )}
      {hasTransport && <Transport />}
    </>
  );
}

/** What to try after a story's end. The scene ends in What if instead. */
function suggestionsAfter(caption: CaptionState, View = SuggestionRow): ReactNode {
  if (caption.storyStep?.ending === undefined || caption.storyStep.kind === 'motion') return false;
  return (
    <Suspense fallback={null}>
      <View caption={caption} />
    </Suspense>
  );
}

/** An untouched cluster has no steps yet, so its button leads to the first page. */
function EmptyClusterButtons({ canPlay }: { readonly canPlay: boolean }) {
  const t = useText();
  const session = useSession();
  const open = () => void goTo(session, { kind: 'first-page' });
  return (
    <>
      {canPlay && <PlayButton />}
      <StepButtons isAlone onStep={open} instead={{ onClick: open, children: t('shell.introduction') }} />
    </>
  );
}

/** A wait may end by itself, and more may come of what was done: a node that is switched off loses its Pods minutes later. */
const canContinue = ({ storyStep, run }: CaptionState): boolean =>
  storyStep?.ending === undefined ||
  storyStep.ending === 'waits' ||
  (run.storySteps.at(-1)?.atUs ?? 0) > storyStep.atUs;

/** The catalog is not part of the first load. */
const startNextLesson = async (session: Session, lesson: string): Promise<boolean> =>
  (await import('../../lesson-state/lesson-lifecycle.ts')).startLessonAfter(session, lesson);

const continueInPlayground = async (session: Session): Promise<void> =>
  (await import('../../lesson-state/lesson-lifecycle.ts')).tryLessonByHand(session);

interface ButtonsProps {
  /** Null if no caption is shown. */
  readonly caption: CaptionState | null;
  readonly opening: Opening | undefined;
}

function Buttons({ caption, opening }: ButtonsProps) {
  const t = useText();
  const session = useSession();
  const isReplay = useSessionState((state) => state.replay !== null);
  const isOnMap = useSessionState(isArchitectureAlone);
  const lesson = useSessionState(lessonOf);
  const skip = useSkipAhead();
  const onStep = (direction: 1 | -1) => stepStory(session, direction);
  // The map has its own Back and Next.
  if (caption === null) return isOnMap ? <PlayButton /> : <StepButtons isQuiet onStep={onStep} skip={skip} />;
  if (opening?.isAtStart) {
    const { isWaiting, onStart } = opening;
    const children = t(isWaiting ? 'shell.firstPodComes' : 'shell.runFirstPod');
    return (
      <StepButtons
        isAlone
        onStep={onStep}
        instead={{ icon: Play, 'aria-busy': isWaiting, onClick: onStart, children }}
      />
    );
  }
  if (isReplay || canContinue(caption) || skip) return <StepButtons onStep={onStep} skip={skip} />;
  if (lesson !== null) {
    const instead = endsCourse(lesson)
      ? { onClick: () => void continueInPlayground(session), children: t('story.playground') }
      : { onClick: () => void startNextLesson(session, lesson), children: t('story.nextLesson') };
    return <StepButtons onStep={onStep} instead={instead} />;
  }
  const playAgain = () => {
    const first = caption.run.storySteps[0];
    if (first !== undefined) session.playhead.seek(first.atUs);
    session.playhead.play();
  };
  return (
    <StepButtons
      onStep={onStep}
      instead={
        opening
          ? { onClick: () => void startNextLesson(session, FIRST_PAGE), children: t('story.nextLesson') }
          : { look: 'fill', onClick: playAgain, children: t('shell.playAgain') }
      }
    />
  );
}
