/** The terminal folded to one line: the latest command with its result, or a preview, and a field to type in. */
import { PanelLeftOpen, Play, Square } from 'lucide-react';
import { useStore } from 'zustand';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useIsTouch } from '../../../kit/use-is-touch.ts';
import { DetourButton } from '../../../lesson-state/detour-button.tsx';
import { useSession, useSessionState, useStoryStep } from '../../../session/hooks.ts';
import { unfoldTerminal } from '../../../session/open-terminal.ts';
import { isClusterPending } from '../../../session/state.ts';
import { terminalInputOf, type TerminalInput } from '../../../widgets/terminal-input/terminal-input.ts';
import { Announcement } from './announcement.tsx';
import { CommandText } from './command-text.tsx';
import { Preview } from './preview.tsx';
import { PromptInput } from './prompt-input.tsx';
import css from './prompt.module.css';
import { lessonActionOf } from './lesson-action.ts';
import { type LatestAction, useLatestAction } from './use-latest-action.ts';

/** The open terminal has the rest. */
const POPUP_LINES_MAX = 12;

export function PromptLine() {
  const t = useText();
  const session = useSession();
  const input = terminalInputOf(session, 't1');
  const isTyping = useStore(input.store, ({ line }) => line.text !== '');
  const preview = useSessionState((state) => state.preview);
  const isPresenting = useSessionState((state) => state.presenting !== null);
  const isPending = useSessionState(isClusterPending);
  const latest = useLatestAction();
  const hasTyped = useStore(input.store, ({ typed }) => typed.length > 0);
  const step = useStoryStep();
  const own = latest && step?.kind === 'lesson' && !hasTyped ? lessonActionOf(latest, step) : latest;
  const shown = preview === null && !isTyping && !isPending ? own : null;
  const isPlayed = useSessionState(
    ({ replay, player }) =>
      replay !== null ||
      (isPresenting && player.played.some(({ prompt }) => prompt.id === latest?.prompt?.id)),
  );
  // The output would cover the chapter that draws it and, on a projector, the cluster after it.
  const hasPopup = latest !== null && !isPlayed && (latest.output.length > 1 || latest.error !== undefined);
  return (
    <section className={css.line} aria-label={t('terminal.line.label')} data-theme="dark" data-prompt>
      <div className={css.text}>
        <span className={css.sign} aria-hidden>
          $
        </span>
        {preview !== null && <Preview gesture={preview} />}
        {shown !== null && <Result latest={shown} />}
        <PromptInput input={input} />
        <Popup input={input} output={hasPopup ? latest.output : []} />
      </div>
      {shown !== null && <ActionButtons latest={shown} hasTyped={hasTyped} />}
      {isPresenting && <DetourButton canStart />}
      <Button look="quiet" icon={PanelLeftOpen} data-unfold onClick={() => unfoldTerminal(session)}>
        <span>{t('shell.tab.terminal')}</span>
      </Button>
      <Announcement latest={latest} />
    </section>
  );
}

function Result({ latest: { text, action, output, error } }: { readonly latest: LatestAction }) {
  const result = error ?? output.findLast((line) => line !== '');
  return (
    <>
      <CommandText text={text} action={action} />
      <samp className={`${css.note} ${css.result}`} data-failed={error !== undefined} title={result}>
        <span>{result}</span>
      </samp>
    </>
  );
}

/** Above the line while it has the focus: completions, or queued commands and output that may not fit the line. */
function Popup({ input, output }: { readonly input: TerminalInput; readonly output: readonly string[] }) {
  const t = useText();
  const { candidates, queue, typed } = useStore(input.store);
  const printed = typed.length > 0 ? output : [];
  const isTouch = useIsTouch();
  // A chapter hides Stop, and the open terminal's status line is not there.
  const hint = queue.length > 0 && !isTouch ? [t('terminal.line.busy')] : [];
  const lines =
    candidates.length > 0
      ? candidates
      : [...queue.map((line) => `${t('terminal.queued')} ${line}`), ...hint, ...printed];
  if (lines.length === 0) return null;
  const more = lines.length > POPUP_LINES_MAX ? [t('terminal.line.more')] : [];
  return <pre className={css.popup}>{[...lines.slice(0, POPUP_LINES_MAX), ...more].join('\n')}</pre>;
}

interface ActionButtonsProps {
  readonly latest: LatestAction;
  readonly hasTyped: boolean;
}

function ActionButtons({ latest: { prompt, isRunning }, hasTyped }: ActionButtonsProps) {
  const t = useText();
  const session = useSession();
  const isReplaying = useSessionState(({ replay }) => replay !== null);
  const isLesson = useSessionState(({ place }) => place.kind === 'lesson');
  const isTouch = useIsTouch();
  if (isReplaying || prompt === undefined) return null;
  // A lesson's own commands are not for stopping.
  if (isRunning && prompt.kind === 'log' && (!isLesson || (isTouch && hasTyped)))
    return (
      <Button
        key="stop"
        look="quiet"
        icon={Square}
        title="Ctrl C"
        onClick={() => terminalInputOf(session, prompt.source).press('\x03')}
      >
        <span>{t('terminal.line.stop')}</span>
      </Button>
    );
  if (isLesson) return null;
  return (
    <Button look="quiet" icon={Play} onClick={() => void session.player.play([prompt])}>
      <span>{t('terminal.replay')}</span>
    </Button>
  );
}
