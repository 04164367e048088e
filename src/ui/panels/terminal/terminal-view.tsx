import '@xterm/xterm/css/xterm.css';
import { lazy, type MouseEvent, Suspense, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { abbreviateHome, HOME } from '../../../protocol/terminal.ts';
import { useText } from '../../kit/i18n.ts';
import { useScreenScale } from '../../kit/screen-scale.ts';
import { onSystemColoursChange } from '../../kit/theme-colours.ts';
import { useIsTouch } from '../../kit/use-is-touch.ts';
import { useLeaveWarning } from '../../kit/use-leave-warning.ts';
import {
  usePermits,
  useSession,
  useSessionState,
  useTimeAttribute,
  useViewState,
} from '../../session/hooks.ts';
import { permits } from '../../session/permissions.ts';
import { isClusterPending } from '../../session/state.ts';
import { DownloadQuestion } from './download-question.tsx';
import { EditorLayer } from './editor/editor-layer.tsx';
import { FirstCommands } from './first-commands.tsx';
import { liveAreaOf } from './live-area.ts';
import { nearestLesson } from './nearest-lesson.ts';
import { refusedManifest } from './refused-manifest.ts';
import { RowButtons } from './row-buttons.tsx';
import { TerminalScreen } from './screen.ts';
import css from './terminal.module.css';
import { terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';
import './texts.ts';
import { dim, type TranscriptLine, withoutColours } from '../../widgets/terminal-input/transcript.ts';
import { TerminalKeys } from './touch/terminal-keys.tsx';
import { useCommandStatus, useTranscript } from './use-transcript.ts';

const MistakesNotice = lazy(async () => ({
  default: (await import('../manifest/mistakes-notice.tsx')).MistakesNotice,
}));
const LessonSuggestion = lazy(async () => ({
  default: (await import('./lesson-suggestion.tsx')).LessonSuggestion,
}));

interface TerminalViewProps {
  /** Terminal session: t1, t2. */
  readonly id: string;
}

/** The open file, and a prompt with the directory and, with several clusters, kubectl's current context. */
function useShellState(id: string) {
  const detail = useViewState('kubectl')?.detail;
  const { context, sessions = [] } = detail?.kind === 'kubectl' ? detail : {};
  const { cwd = HOME, editor } = sessions.find((one) => one.id === id) ?? {};
  const names = [context, cwd === HOME ? undefined : abbreviateHome(cwd)].filter(
    (name) => name !== undefined,
  );
  return { editor, ownPrompt: names.length === 0 ? '' : `${names.join(' ')} $ ` };
}

/** The commands that wait for the running one, followed by those that wait for a replay. */
function useQueue(id: string, typedAhead: readonly string[]): readonly string[] {
  const waiting = useSessionState((state) => state.waitingInput);
  return useMemo(
    () => [
      ...typedAhead,
      ...waiting.flatMap((input) => (input.kind === 'kubectl' && input.session === id ? [input.line] : [])),
    ],
    [id, typedAhead, waiting],
  );
}

/** One terminal session: its output up to the playhead, and the input line. */
export function TerminalView({ id }: TerminalViewProps) {
  const t = useText();
  const session = useSession();
  const input = terminalInputOf(session, id);
  const {
    line,
    earlierLines,
    queue: typedAhead,
    local,
    candidates,
    search,
    heldKeys,
  } = useStore(input.store);
  const queue = useQueue(id, typedAhead);
  useLeaveWarning(queue.length > 0);
  const isRestoring = useSessionState(isClusterPending);
  const box = useRef<HTMLDivElement>(null);
  useTimeAttribute(box);
  const offersLessons = usePermits('lessons');
  const suggests =
    useSessionState((state) => permits(state, 'firstCommands') && state.presenting === null) && !isRestoring;
  const { editor, ownPrompt } = useShellState(id);
  const { logs, lines, running, sign } = useTranscript(id, local);
  const lesson = useMemo(() => (offersLessons ? nearestLesson(logs) : null), [logs, offersLessons]);
  const explains = usePermits('diagnosis');
  const refused = useMemo(() => (explains ? refusedManifest(logs) : undefined), [logs, explains]);
  const status = useCommandStatus(running);
  const prompt = running === null ? sign || ownPrompt : null;
  const isTouch = useIsTouch();
  const live = useMemo(
    () => liveAreaOf(t, { line, earlierLines, queue, search, heldKeys }, prompt, status, isTouch),
    [t, line, earlierLines, queue, search, heldKeys, prompt, status, isTouch],
  );
  const shown = useMemo(() => {
    if (isRestoring) return [{ text: dim(t('terminal.restoring')) }];
    return lines.length === 0 ? [{ text: dim(t('panels.terminal.welcome')) }] : lines;
  }, [isRestoring, lines, t]);

  const onData = (data: string) => input.press(data, leave);
  const isEmpty = () => input.state.line.text === '' && !input.state.heldKeys?.length;
  const { host, screen } = useScreen(onData, t('panels.terminal.hint'), isEmpty);
  useEffect(() => screen?.show(shown, live), [screen, shown, live]);

  const take = (candidate: string) => {
    input.take(candidate);
    screen?.xterm.focus();
  };
  const run = (command: string) => {
    input.submit(command);
    screen?.xterm.focus();
  };
  const focusUnlessUsed = (event: MouseEvent) => {
    if (editor === undefined && isIdleClick(event)) screen?.xterm.focus();
  };
  return (
    <div ref={box} className={css.session} data-session={id} data-running={running !== null}>
      <div className={css.body} role="presentation" onClick={focusUnlessUsed}>
        <EditorLayer terminal={id} file={editor} onClosed={() => screen?.xterm.focus()} />
        <div className={css.screen}>
          <div ref={host} className={css.host} />
          {screen !== null && <RowButtons screen={screen} running={running} status={status} />}
        </div>
        <DownloadQuestion downloads={input.downloads} onAnswered={() => screen?.xterm.focus()} />
        <Candidates candidates={candidates} onTake={take} />
        {suggests &&
          id === 't1' &&
          logs.length + lines.length + local.length + earlierLines.length + candidates.length === 0 && (
            <FirstCommands onRun={run} />
          )}
        <Suspense fallback={null}>{lesson !== null && <LessonSuggestion id={lesson} />}</Suspense>
        <Suspense fallback={null}>
          {refused && <MistakesNotice key={refused.prompt.id} {...refused} />}
        </Suspense>
        <NewLines lines={lines} />
        <div className="unseen" aria-live="polite">
          {status?.text.code === 'terminal.status.paused' && t.say(status.text)}
        </div>
      </div>
      <TerminalKeys
        {...{ input, screen, lines }}
        isRunning={running !== null}
        isEditing={editor !== undefined}
      />
    </div>
  );
}

/** A click on a margin or a hint. It would take the focus away, and the next command's letters would be shortcuts. */
function isIdleClick({ target, currentTarget }: MouseEvent): boolean {
  // React also delivers the clicks inside portals.
  if (!(target instanceof Element) || !currentTarget.contains(target)) return false;
  return (
    target.closest('button, a, input, label, .xterm') === null &&
    document.getSelection()?.isCollapsed !== false
  );
}

/** Creates the xterm once, and keeps its handlers, label and theme up to date. */
function useScreen(onData: (data: string) => void, label: string, isEmpty: () => boolean) {
  const host = useRef<HTMLDivElement>(null);
  const [screen, setScreen] = useState<TerminalScreen | null>(null);
  const theme = useSessionState((state) => state.theme);
  const baseSize = useSessionState((state) =>
    state.textSize === 'large' ? 16 : permits(state, 'largeTerminal') ? 13 : 12,
  );
  const fontSize = Math.round(baseSize * useScreenScale().chrome);
  const hasPalette = usePermits('allKeys');
  const latest = useRef({ onData, isEmpty, hasPalette, label, fontSize });
  useEffect(() => {
    latest.current = { onData, isEmpty, hasPalette, label, fontSize };
  });
  useEffect(() => {
    if (host.current === null) return;
    const made = new TerminalScreen(host.current, latest.current.label, latest.current.fontSize);
    made.xterm.onData((data) => latest.current.onData(data));
    made.xterm.attachCustomKeyEventHandler((event) => isForTerminal(event, made, latest.current));
    setScreen(made);
    return () => made.dispose();
  }, []);
  useEffect(() => screen?.relabel(label), [screen, label]);
  useEffect(() => {
    const recolour = () => screen?.recolour(fontSize);
    recolour();
    return onSystemColoursChange(recolour);
  }, [screen, theme, fontSize]);
  return { host, screen };
}

/** Shift+Tab always leaves, and Tab leaves an empty line. The palette key, copy and paste go to the browser. */
function isForTerminal(
  event: KeyboardEvent,
  screen: TerminalScreen,
  { isEmpty, hasPalette }: { readonly isEmpty: () => boolean; readonly hasPalette: boolean },
): boolean {
  const key = event.key.toLowerCase();
  const control = event.ctrlKey || event.metaKey;
  if (key === 'tab') return !event.shiftKey && !isEmpty();
  if (control && ((key === 'k' && hasPalette) || key === 'v')) return false;
  return !(control && key === 'c' && screen.xterm.hasSelection());
}

/** Esc leaves the terminal: the focus goes to the tab of its panel. */
function leave(): void {
  const tab = document.querySelector<HTMLElement>('[role="tab"][data-tab="terminal"]');
  if (tab !== null) tab.focus();
  else if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

/** Announces new output to screen readers once. xterm would repeat all of it at each repaint. */
function NewLines({ lines }: { readonly lines: readonly TranscriptLine[] }) {
  const known = useRef(lines);
  const region = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const before = known.current;
    known.current = lines;
    if (lines.length <= before.length || region.current === null) return;
    region.current.textContent = lines
      .slice(before.length)
      .map(({ text }) => withoutColours(text))
      .join('\n');
  }, [lines]);
  return <div ref={region} className="unseen" role="log" aria-live="polite" />;
}

const SHOWN_MAX = 40;

/** The completions that Tab found. */
function Candidates({
  candidates,
  onTake,
}: {
  readonly candidates: readonly string[];
  readonly onTake: (candidate: string) => void;
}) {
  const t = useText();
  if (candidates.length === 0) return null;
  return (
    <div
      className={css.candidates}
      role="group"
      aria-label={t('panels.terminal.choices', { n: candidates.length })}
    >
      {candidates.slice(0, SHOWN_MAX).map((candidate) => (
        <button key={candidate} type="button" className={css.candidate} onClick={() => onTake(candidate)}>
          {candidate}
        </button>
      ))}
    </div>
  );
}
