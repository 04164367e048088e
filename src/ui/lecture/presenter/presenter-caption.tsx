/** The caption below the map while presenting, with the steps and the touch buttons. */
import { Ellipsis, Play, Split } from 'lucide-react';
import { useArchitectureCaption } from '../../architecture/caption.ts';
import { isAtMapEnd } from '../../architecture/stepping.ts';
import { useText } from '../../kit/i18n.ts';
import { useCurrentLesson } from '../../lesson-state/current-lesson.ts';
import { startDetour } from '../../lesson-state/detour.ts';
import { useSavedProgress } from '../../lesson-state/progress.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { isArchitectureAlone } from '../../session/canvas.ts';
import { useFaults, useSessionState, useStoryStep } from '../../session/hooks.ts';
import { lessonOf } from '../../session/place.ts';
import { togglePresenting } from '../../session/presenting.ts';
import { buttonAfter, isOver } from '../../panels/player/lesson-end.ts';
import { Player } from '../../panels/player/player.tsx';
import { PlayerIconButton, StepButtons } from '../../panels/player/step-buttons.tsx';
import '../../panels/terminal/texts.ts';
import { type CaptionText, useCaptionText } from '../../widgets/caption/use-caption-text.ts';
import { itemTitle } from '../playlist/item-title.ts';
import { PlaylistStage } from '../playlist/playlist-stage.tsx';
import { textIn } from '../playlist/playlist.ts';
import { endPlaylist, isCovered, type PlaylistRun, useActiveRun } from '../playlist/run.ts';
import { hasStep } from '../playlist/show-item.ts';
import { type PresenterController, usePresenterState } from './presenter-controller.ts';
import { presenterCommands, presenterTools } from './presenter-commands.ts';
import { useKeyLabel } from './presenter-keys.ts';
import css from './presenter.module.css';
import { hasOpenQuestion } from './reveal.ts';
import { PresenterSteps } from './steps.tsx';
import { Transport } from '../../panels/transport/transport.tsx';

const hasOwnCaption = (run: PlaylistRun): boolean => run.item.kind === 'component' || isCovered(run);

/** The story step's caption, unless the Architecture view or a playlist item has its own. */
export function usePresenterCaption(step: StoryStep | undefined): CaptionText {
  const t = useText();
  const run = useActiveRun();
  const narrated = useCaptionText(step);
  const architecture = useArchitectureCaption();
  const isChapter = useSessionState(({ replay }) => replay !== null);
  if (isChapter) return narrated;
  if (run === null || !hasOwnCaption(run)) return architecture ?? narrated;
  const why = 'caption' in run.item ? textIn(run.item.caption, t.locale) : '';
  return { id: `item ${run.index}`, what: itemTitle(run.item, t), why };
}

export function PresenterCaption({
  controller,
  hasCallout,
}: {
  readonly controller: PresenterController;
  readonly hasCallout: boolean;
}) {
  const run = useActiveRun();
  // The link to the diagnosis is left out, because a presentation has no inspector.
  const text = { ...usePresenterCaption(useStoryStep()), problem: undefined };
  const architecture = useArchitectureCaption();
  const hasSteps = architecture === null && (run === null || !hasOwnCaption(run));
  const isLessonStep = useSessionState(
    ({ place, canvas }) => place.kind === 'lesson' && canvas.kind !== 'decision',
  );
  const hasTools = usePresenterState(controller, (state) => state.hasTools);
  const isLive = useSessionState((state) => state.isLive) && run === null && architecture === null;
  const isStory = useSessionState(({ replay, player }) => replay !== null || player.status === 'scene');
  const buttons = <Buttons controller={controller} />;
  const tools = hasTools && <Tools controller={controller} />;
  // As in the Playground, Live has no caption, and the canvas gets its room.
  if (isLive || isStory)
    return (
      <Player look="projector" text={isStory ? text : null} buttons={buttons}>
        <Transport />
        {tools}
      </Player>
    );
  return (
    <Player
      look="projector"
      isShort={architecture !== null}
      text={text}
      hasCallout={hasCallout}
      buttons={buttons}
    >
      {hasSteps && <PresenterSteps />}
      {run !== null && <PlaylistStage run={run} hasPosition={!hasSteps || !isLessonStep} />}
      {tools}
    </Player>
  );
}

/** In a playlist, Next leads to the next item. */
function useLessonEnd({ session }: PresenterController) {
  const t = useText();
  const run = useActiveRun();
  const step = useStoryStep();
  const lesson = useSessionState((state) => (state.player.status === 'lesson' ? lessonOf(state) : null));
  return run === null && lesson !== null && isOver(session, step)
    ? buttonAfter(session, lesson, t)
    : undefined;
}

/** After the last step of a playlist's last item, Next has nowhere to go. */
function useLectureEnd({ session }: PresenterController) {
  const t = useText();
  const run = useActiveRun();
  const lesson = useCurrentLesson();
  const isStory = useSessionState(({ replay, player }) => replay !== null || player.status === 'scene');
  // Revealing an answer changes only the progress.
  useSavedProgress();
  if (run === null || !run.isShown || isStory || run.index < run.playlist.items.length - 1) return undefined;
  const hasMore =
    hasStep(session, run.item, lesson, 1) || (lesson !== null && hasOpenQuestion(session, lesson));
  if (hasMore && !isCovered(run)) return undefined;
  const end = () => {
    endPlaylist();
    togglePresenting(session);
  };
  return { onClick: end, children: t('playlist.end') };
}

function useMapEnd({ session }: PresenterController) {
  const t = useText();
  const run = useActiveRun();
  const isAtEnd = useSessionState(() => isAtMapEnd(session));
  return run === null && isAtEnd ? { disabled: true, children: t('shell.next') } : undefined;
}

function Buttons({ controller }: { readonly controller: PresenterController }) {
  const t = useText();
  const run = useActiveRun();
  const isFirst = useSessionState(
    (state) => run === null && !state.hasActed && state.place.kind !== 'lesson',
  );
  const hasTools = usePresenterState(controller, (state) => state.hasTools);
  // A lesson has this button in its prompt.
  const offersWhatIf = useSessionState(
    ({ place }) => place.kind === 'architecture' && place.cluster === 'sample',
  );
  // The map and a playlist's items have steps of their own.
  const hasOwnSteps = useSessionState(
    (state) => state.isLive && (run !== null || isArchitectureAlone(state)),
  );
  const lessonEnd = useLessonEnd(controller);
  const lectureEnd = useLectureEnd(controller);
  const mapEnd = useMapEnd(controller);
  const onStep = (direction: 1 | -1) => presenterCommands[direction === 1 ? 'next' : 'back'].run(controller);
  const first = { icon: Play, onClick: () => onStep(1), children: t('shell.runPod') };
  return (
    <>
      {offersWhatIf && (
        <PlayerIconButton
          icon={Split}
          label={t('terminal.line.whatIf')}
          onClick={() => void startDetour(controller.session)}
        />
      )}
      <PlayerIconButton
        icon={Ellipsis}
        label={t('presenter.tools')}
        aria-expanded={hasTools}
        onClick={() => controller.store.setState({ hasTools: !hasTools })}
      />
      <StepButtons
        onStep={onStep}
        isPlain={hasOwnSteps}
        isAlone={isFirst}
        instead={isFirst ? first : (lessonEnd ?? lectureEnd ?? mapEnd)}
      />
    </>
  );
}

/** The commands as buttons, for mouse and touch. Choosing one closes the menu. */
function Tools({ controller }: { readonly controller: PresenterController }) {
  const shownKey = useKeyLabel();
  const t = useText();
  const isPenOn = usePresenterState(controller, (state) => state.isPenOn);
  const isBlocked = usePresenterState(controller, (state) => state.speaker === 'blocked');
  const hasFault = useFaults().length > 0;
  const tools = presenterTools.filter(({ needsFault }) => hasFault || !needsFault);
  return (
    <div className={css.tools} role="toolbar" aria-label={t('presenter.tools')}>
      {isBlocked && <p role="alert">{t('presenter.window.blocked')}</p>}
      {tools.map((command) => {
        const Icon = command.icon;
        return (
          <button
            key={command.id}
            type="button"
            aria-pressed={command.id === 'pen' ? isPenOn : undefined}
            onClick={() => {
              controller.store.setState({ hasTools: false });
              command.run(controller);
            }}
          >
            <Icon aria-hidden />
            {t(command.name)}
            <kbd aria-hidden>{shownKey(command)}</kbd>
          </button>
        );
      })}
    </div>
  );
}
