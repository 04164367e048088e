/** The caption below the map while presenting, with the steps and the touch buttons. */
import { Ellipsis, Pause, Play } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { useArchitectureCaption } from '../../architecture/use-architecture-caption.ts';
import { useText } from '../../kit/i18n.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { useTimeAttribute, useSessionState } from '../../session/hooks.ts';
import { Announcer } from '../../widgets/caption/announcer.tsx';
import { useCaptionState } from '../../widgets/caption/caption-state.ts';
import { type CaptionText, useCaptionText } from '../../widgets/caption/use-caption-text.ts';
import { useFitText } from '../../widgets/caption/use-fit-text.ts';
import { itemTitle } from '../playlist/item-title.ts';
import { PlaylistStage } from '../playlist/playlist-stage.tsx';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { textIn } from '../playlist/playlist.ts';
import { isCovered, type PlaylistRun, useActiveRun } from '../playlist/run.ts';
import { type PresenterController, usePresenterState } from './presenter-controller.ts';
import { type PresenterCommand, presenterCommands, presenterTools } from './presenter-commands.ts';
import { useKeyLabel } from './presenter-keys.ts';
import css from './presenter.module.css';
import { PresenterSteps } from './steps.tsx';

const hasOwnCaption = (run: PlaylistRun): boolean => run.item.kind === 'component' || isCovered(run);

/** The story step's caption, unless the Architecture view or a playlist item has its own. */
export function usePresenterCaption(step: StoryStep | undefined): CaptionText {
  const t = useText();
  const run = useActiveRun();
  const narrated = useCaptionText(step);
  const architecture = useArchitectureCaption();
  if (run === null || !hasOwnCaption(run)) return architecture ?? narrated;
  const why = 'caption' in run.item ? textIn(run.item.caption, t.locale) : '';
  return { id: `item ${run.index}`, what: itemTitle(run.item, t), why };
}

export function PresenterCaption({ controller }: { readonly controller: PresenterController }) {
  const t = useText();
  const caption = useCaptionState();
  const run = useActiveRun();
  const text = usePresenterCaption(caption.storyStep);
  const { id, what, why } = text;
  const architecture = useArchitectureCaption();
  const hasSteps = architecture === null && (run === null || !hasOwnCaption(run));
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  const hasTools = usePresenterState(controller, (state) => state.hasTools);
  return (
    <section
      ref={box}
      className={css.said}
      data-short={architecture !== null}
      aria-label={t('shell.caption')}
    >
      <div className={css.mark} />
      <Sentences text={text} />
      <Announcer id={id} text={`${what} ${why}`} />
      <Buttons controller={controller} />
      {hasSteps && <PresenterSteps caption={caption} />}
      {run !== null && <PlaylistStage run={run} />}
      {hasTools && <Tools controller={controller} />}
    </section>
  );
}

function Sentences({ text: { what, why, marked } }: { readonly text: CaptionText }) {
  const box = useRef<HTMLDivElement>(null);
  useFitText(box, `${what} ${why}`);
  return (
    <div ref={box} className={css.sentences}>
      <p className={css.what}>{marked ? <CodeText text={marked.what} /> : what}</p>
      <p className={css.why}>{marked ? <CodeText text={marked.why} /> : why}</p>
    </div>
  );
}

function Buttons({ controller }: { readonly controller: PresenterController }) {
  const t = useText();
  const playing = useSessionState((state) => state.playing);
  const run = useActiveRun();
  const isFirst = useSessionState((state) => run === null && !state.hasActed && state.lesson === null);
  const hasTools = usePresenterState(controller, (state) => state.hasTools);
  const { back, play, next } = presenterCommands;
  return (
    <div className={css.buttons}>
      {isFirst ? (
        <button type="button" className={css.first} onClick={() => next.run(controller)}>
          <Play aria-hidden />
          {t('shell.runFirstPod')}
        </button>
      ) : (
        <>
          <RoundButton command={back} controller={controller} />
          <RoundButton
            command={play}
            controller={controller}
            label={t(playing ? 'transport.pause' : 'transport.play')}
          >
            {playing ? <Pause aria-hidden /> : <Play aria-hidden />}
          </RoundButton>
          <RoundButton command={next} controller={controller} />
        </>
      )}
      <button
        type="button"
        aria-label={t('presenter.tools')}
        title={t('presenter.tools')}
        aria-expanded={hasTools}
        onClick={() => controller.store.setState({ hasTools: !hasTools })}
      >
        <Ellipsis aria-hidden />
      </button>
    </div>
  );
}

interface RoundButtonProps {
  readonly command: PresenterCommand;
  readonly controller: PresenterController;
  readonly label?: string;
  readonly children?: ReactNode;
}

function RoundButton({ command, controller, label, children }: RoundButtonProps) {
  const shownKey = useKeyLabel();
  const t = useText();
  const name = label ?? t(command.name);
  const Icon = command.icon;
  return (
    <button
      type="button"
      aria-label={name}
      title={`${name} (${shownKey(command)})`}
      onClick={() => command.run(controller)}
    >
      {children ?? <Icon aria-hidden />}
    </button>
  );
}

/** The commands as buttons, for mouse and touch. Choosing one closes the menu. */
function Tools({ controller }: { readonly controller: PresenterController }) {
  const shownKey = useKeyLabel();
  const t = useText();
  const isPenOn = usePresenterState(controller, (state) => state.isPenOn);
  const isAgain = usePresenterState(controller, (state) => state.isAgain);
  const isBlocked = usePresenterState(controller, (state) => state.speaker === 'blocked');
  const pressed: Readonly<Record<string, boolean>> = { pen: isPenOn, again: isAgain };
  return (
    <div className={css.tools} role="toolbar" aria-label={t('presenter.tools')}>
      {isBlocked && <p role="alert">{t('presenter.window.blocked')}</p>}
      {presenterTools.map((command) => {
        const Icon = command.icon;
        return (
          <button
            key={command.id}
            type="button"
            aria-pressed={pressed[command.id]}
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
