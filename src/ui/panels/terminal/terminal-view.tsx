import '@xterm/xterm/css/xterm.css';
import { lazy, Suspense, useEffect, useMemo, useRef, useSyncExternalStore } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { onSystemColoursChange } from '../../kit/theme-colours.ts';
import { useViewState, useLogs, useSession, useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { displayWidth, type InputLine } from './line-editor.ts';
import { nearestLesson } from './nearest-lesson.ts';
import { type LiveLine, TerminalScreen } from './screen.ts';
import css from './terminal.module.css';
import { terminalInputOf } from './terminal-input.ts';
import { dim, formatPrompt, terminalTranscriptOf, withoutColours } from './transcript.ts';
import { resourceOf } from '../../trace/request-resource.ts';

const LessonSuggestion = lazy(async () => ({
  default: (await import('./lesson-suggestion.tsx')).LessonSuggestion,
}));

interface TerminalViewProps {
  /** Terminal session: t1, t2. */
  readonly id: string;
}

/** Where there are several clusters, the one that kubectl talks to stands before the line. */
function useContextPrompt(): string {
  const detail = useViewState('kubectl')?.detail;
  return detail?.kind === 'kubectl' && detail.context !== undefined ? `${detail.context} $ ` : '';
}

/** One terminal session: what was printed up to the playhead, and a line to type. */
export function TerminalView({ id }: TerminalViewProps) {
  const t = useText();
  const session = useSession();
  const input = terminalInputOf(session, id);
  const { line, local, candidates } = useSyncExternalStore(input.subscribe, () => input.state);
  const us = useSessionState((state) => state.playheadUs);
  const theme = useSessionState((state) => state.theme);
  const large = useSessionState((state) => state.textSize === 'large');
  const logs = useLogs(id);
  const context = useContextPrompt();
  const lesson = useMemo(() => nearestLesson(logs), [logs]);
  const { lines, running, sign } = useMemo(() => terminalTranscriptOf(logs, local, us), [logs, local, us]);
  const live = running ? aheadLine(line, waitText(t, session, id, us)) : typedLine(line, sign || context);
  const shown = useMemo(() => (lines.length === 0 ? [dim(t('panels.terminal.welcome'))] : lines), [lines, t]);

  const words = useMemo(
    () => ({
      help: t('panels.terminal.help'),
      notHere: (name: string, instead: string) => t('words.notHere', { name, line: instead }),
    }),
    [t],
  );
  useEffect(() => {
    if (!running) input.goOn(words, sign !== '');
  }, [running, input, words, sign]);
  const onData = (data: string) => input.press(data, { running, isInside: sign !== '' }, words, leave);
  const { host, screen } = useScreen(onData, t('panels.terminal.hint'), () => input.state.line.text === '');
  useEffect(() => {
    const recolour = () => screen.current?.recolour(large);
    recolour();
    return onSystemColoursChange(recolour);
  }, [screen, theme, large]);
  useEffect(
    () => screen.current?.show(shown, { text: live.text, columns: live.columns, cursor: live.cursor }),
    [screen, shown, live.text, live.columns, live.cursor],
  );

  const take = (candidate: string) => {
    input.take(candidate);
    screen.current?.xterm.focus();
  };
  return (
    <div className={css.session} data-t={us} data-session={id} data-running={running}>
      <div ref={host} className={css.host} />
      <Candidates candidates={candidates} onTake={take} />
      <Suspense fallback={null}>{lesson !== null && <LessonSuggestion id={lesson} />}</Suspense>
      <NewLines lines={lines} />
    </div>
  );
}

/** An xterm in a host element; made once, it hears the newest handlers. */
function useScreen(onData: (data: string) => void, label: string, isEmpty: () => boolean) {
  const host = useRef<HTMLDivElement>(null);
  const screen = useRef<TerminalScreen | null>(null);
  const latest = useRef({ onData, isEmpty, label });
  useEffect(() => {
    latest.current = { onData, isEmpty, label };
    screen.current?.relabel(label);
  });
  useEffect(() => {
    if (host.current === null) return;
    const made = new TerminalScreen(host.current, latest.current.label);
    screen.current = made;
    made.xterm.onData((data) => latest.current.onData(data));
    made.xterm.attachCustomKeyEventHandler((event) => isForTerminal(event, made, latest.current.isEmpty()));
    return () => {
      made.dispose();
      screen.current = null;
    };
  }, []);
  return { host, screen };
}

/** Shift+Tab always leaves, Tab leaves an empty line; the page's palette, copying and pasting are the browser's. */
function isForTerminal(event: KeyboardEvent, screen: TerminalScreen, empty: boolean): boolean {
  const key = event.key.toLowerCase();
  const control = event.ctrlKey || event.metaKey;
  if (key === 'tab') return !event.shiftKey && !empty;
  if (control && (key === 'k' || key === 'v')) return false;
  return !(control && key === 'c' && screen.xterm.hasSelection());
}

/** Esc leaves the terminal: the focus goes to the tab of its panel. */
function leave(): void {
  const tab = document.querySelector<HTMLElement>('[role="tab"][data-tab="terminal"]');
  if (tab !== null) tab.focus();
  else if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

function waitText(t: Translate, session: Session, id: string, us: number): string {
  const part = session.state.roster.find((entry) => entry.kind === 'kubectl')?.id ?? 'kubectl';
  const detail = session.trace.viewStateAt(part, us)?.detail;
  const what =
    detail?.kind === 'kubectl' ? (detail.sessions.find((entry) => entry.id === id)?.waitsFor ?? '') : '';
  if (what === '') return t('panels.terminal.runs');
  if (what.includes('watch=true') || what.includes('watch=1') || what.includes('follow=true'))
    return t('panels.terminal.waitsForever');
  return t('panels.terminal.waits', { what: shortRequest(what) });
}

/** `POST /api/v1/namespaces/default/pods?…` → `POST pods`. */
function shortRequest(request: string): string {
  const space = request.indexOf(' ');
  return `${request.slice(0, space)} ${resourceOf(request.slice(space + 1))}`;
}

/** While a command runs: what it waits for, and what is already typed for the time after it. */
function aheadLine({ text, cursor }: InputLine, waits: string): LiveLine {
  if (text === '')
    return { text: `\x1b[97m█\x1b[0m ${dim(waits)}`, columns: 2 + displayWidth(waits), cursor: -1 };
  return {
    text: `\x1b[97m${text}\x1b[0m  ${dim(waits)}`,
    columns: displayWidth(text) + 2 + displayWidth(waits),
    cursor: displayWidth(text.slice(0, cursor)),
  };
}

function typedLine(line: InputLine, sign: string): LiveLine {
  const before = sign === '' ? 2 : displayWidth(sign);
  return {
    text: `${formatPrompt(sign)}\x1b[97m${line.text}\x1b[0m`,
    columns: before + displayWidth(line.text),
    cursor: before + displayWidth(line.text.slice(0, line.cursor)),
  };
}

/** Screen readers hear what was printed last, once; the terminal itself would read itself out again with every repaint. */
function NewLines({ lines }: { readonly lines: readonly string[] }) {
  const known = useRef(lines);
  const region = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const before = known.current;
    known.current = lines;
    if (lines.length <= before.length || region.current === null) return;
    region.current.textContent = lines.slice(before.length).map(withoutColours).join('\n');
  }, [lines]);
  return <div ref={region} className="unseen" role="log" aria-live="polite" />;
}

const SHOWN_MAX = 40;

/** What Tab could mean. */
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
