/** A terminal's input: the line being edited, the history and the queue of commands that were typed ahead. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { sanitizeTerminalText } from '../../../base/encoding/terminal-text.ts';
import { normalizeCommand } from '../../../base/encoding/user-text.ts';
import { isYesOrNo } from '../../../protocol/terminal.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { setLeaveWarning } from '../../kit/use-leave-warning.ts';
import { discardedInputBanner } from '../../session/banners.ts';
import { fileEditsOf } from '../../session/file-edits.ts';
import { startsChapters } from '../../session/gesture.ts';
import { showsPrompt } from '../../session/open-terminal.ts';
import { permits } from '../../session/permissions.ts';
import { draftsOf } from '../../session/session-drafts.ts';
import type { Session } from '../../session/session.ts';
import { isEngineUp } from '../../session/state.ts';
import { runningPrompt } from '../../trace/terminal-commands.ts';
import { builtInOf, completeLine, endingOf, normalizeKubectlLine, wordStart } from './completion.ts';
import { Downloads } from './downloads.ts';
import { expandHistory } from './history-expansion.ts';
import { continueSearch, CTRL_R, type HistorySearch } from './history-search.ts';
import { openEditTarget } from './kubectl-edit.ts';
import { applyInput, EMPTY_LINE, type InputLine, type LineCommand } from './line-editor.ts';
import { splitCommands } from './split-commands.ts';
import { terminalContextAt } from './terminal-context.ts';
import type { LocalEntry } from './transcript.ts';

export interface InputState {
  readonly line: InputLine;
  /** The lines above `line`, in a paste or an unfinished command. They run together with it. */
  readonly earlierLines: readonly string[];
  /** Entered commands that wait for the running one. */
  readonly queue: readonly string[];
  readonly local: readonly LocalEntry[];
  /** Commands typed since the page was opened. */
  readonly typed: readonly string[];
  /** How many commands back Up has gone; 0 is the line being typed. */
  readonly recall: number;
  /** Completions to choose from. */
  readonly candidates: readonly string[];
  readonly search: HistorySearch | null;
  /** Keys for an editor that is about to open. Null while keys go to the input line. */
  readonly heldKeys: readonly string[] | null;
}

/** Input that a terminal has accepted, but not yet run. */
export interface TypedAhead {
  readonly terminal: string;
  readonly commands: readonly string[];
  readonly entered: readonly string[];
  readonly heldKeys: InputState['heldKeys'];
}

const TYPED_MAX = 200;
/** Other lines get no download key, which would make links longer. */
const MAY_NAME_ADDRESS = /https?:\/\/|[$`]|\.sh\b|\b(?:curl|wget|xargs)\b/;
const OPENS_EDITOR =
  /(?:^|[;&] *)(?:sudo +|\w+=\S* +)*(?:vim?|nano|(?:k(?:ubectl)? +(?:-\S+ +(?:\w\S* +)?)*)?edit)(?: |$)/;
const NO_INPUT = { line: EMPTY_LINE, earlierLines: [], candidates: [], recall: 0, search: null } as const;

/** Outlives the panel that shows it, so queued commands also run while the panel is closed. */
export class TerminalInput {
  readonly store: StoreApi<InputState> = createStore<InputState>(() => ({
    ...NO_INPUT,
    queue: [],
    local: [],
    typed: [],
    heldKeys: null,
  }));
  readonly downloads: Downloads;
  /** The commands that were entered with the Enter key, and not by a button. Only these download and expand `!`. */
  private readonly entered = new Set<string>();
  private readonly session: Session;
  private readonly id: string;
  /** A command that the trace does not show yet. */
  private sent: { isSaved: boolean } | null = null;
  private lastQuery = '';
  /** What was being typed before the history replaced it. Down returns to it, as in bash. */
  private unsent = '';

  constructor(session: Session, id: string) {
    this.session = session;
    this.id = id;
    this.downloads = new Downloads(session, id);
    // Loaded ahead, so that the first command after a reload saves what was typed in the Editor.
    draftsOf(session);
    session.playhead.subscribe(() => {
      this.checkSent();
      // Not during the playhead's notification, whose other listeners do not expect an action.
      if (this.downloads.isActive) queueMicrotask(() => this.serveDownloads());
      if (this.state.queue.length > 0) queueMicrotask(() => this.runQueue());
      if (this.state.heldKeys !== null) queueMicrotask(() => this.releaseKeys());
    });
    // A lab's session may be closed with a queue, so only its terminal view warns.
    if (session === session.page)
      this.store.subscribe(({ queue }) => setLeaveWarning(this, queue.length > 0));
    session.store.subscribe((state, before) => {
      if (state.world !== before.world) this.set({ queue: [], heldKeys: null });
    });
  }

  get state(): InputState {
    return this.store.getState();
  }

  /** Handles a key, a paste or a composed word. A paste never runs before Enter. */
  press(data: string, onEscape: () => void = () => undefined): void {
    if (this.holdKey(data) || this.searchWith(data)) return;
    const { line, earlierLines } = this.state;
    const lastEarlier = earlierLines.at(-1);
    if (data === '\x7f' && line.cursor === 0 && lastEarlier !== undefined) {
      const joined = { text: lastEarlier + line.text, cursor: lastEarlier.length };
      return this.set({ line: joined, earlierLines: earlierLines.slice(0, -1) });
    }
    const result = applyInput(line, data);
    if (result.kind === 'line')
      this.set({ line: result.line, earlierLines: [...earlierLines, ...result.above], candidates: [] });
    else if (result.command === 'leave') onEscape();
    else this.handle(result.command);
  }

  /** Replaces the word at the cursor with a completion. */
  take(candidate: string): void {
    const { text, cursor } = this.state.line;
    const start = wordStart(text.slice(0, cursor));
    const ending = endingOf(candidate);
    this.set({
      line: {
        text: text.slice(0, start) + candidate + ending + text.slice(cursor),
        cursor: start + candidate.length + ending.length,
      },
      candidates: [],
    });
  }

  /** Replaces the input without running it. */
  write(command: string): void {
    const earlierLines = command.split('\n');
    const text = earlierLines.pop() ?? '';
    this.set({ ...NO_INPUT, earlierLines, line: { text, cursor: text.length } });
  }

  /** Puts a command under Up without running it. */
  remember(command: string): void {
    this.set({ typed: [...this.state.typed, command].slice(-TYPED_MAX) });
  }

  /** Runs commands as if they were typed: at once, or after a replay and the running command. */
  submit(...commands: readonly string[]): void {
    this.session.placeSignal.addEventListener('abort', this.dropWaiting);
    for (const line of commands.map(normalizeCommand)) {
      const builtIn = builtInOf(line);
      // These two are the way out of a session that keeps breaking the engine.
      if (this.session.state.engine === 'broken' && (builtIn === 'reset' || builtIn === 'undo'))
        this.run(line);
      else void this.session.whenCurrent({ kind: 'kubectl', session: this.id, line }, () => this.enter(line));
    }
  }

  /** Gives a key to the open editor. Unlike with `press`, Ctrl+C does not end the editor's command. */
  holdForEditor(data: string): void {
    this.set({ heldKeys: [...(this.state.heldKeys ?? []), data] });
  }

  /** The editor takes the held keys one at a time, because those after `:wq` are the shell's. */
  takeHeldKey(): string | undefined {
    const [key, ...rest] = this.state.heldKeys ?? [];
    if (this.state.heldKeys !== null) this.set({ heldKeys: key === undefined ? null : rest });
    return key;
  }

  /** Removes the waiting input, so that another session of the same cluster can `resume` it. */
  suspend(): TypedAhead {
    const { queue, heldKeys } = this.state;
    const commands = [...queue, ...this.heldCommands()];
    this.set({ queue: [], heldKeys: null });
    this.session.discardInput((input) => input.kind === 'kubectl' && input.session === this.id);
    return { terminal: this.id, commands, entered: [...this.entered], heldKeys };
  }

  resume({ commands, entered, heldKeys }: TypedAhead): void {
    for (const command of entered) this.entered.add(command);
    this.submit(...commands);
    this.set({ heldKeys });
  }

  /** The commands that wait for the cluster to load. */
  heldCommands(): readonly string[] {
    return this.session.state.waitingInput.flatMap((input) =>
      input.kind === 'kubectl' && input.session === this.id ? [input.line] : [],
    );
  }

  /** Commands run only in the place where they were typed. The history keeps those that did not. */
  private readonly dropWaiting = (): void => {
    const held = this.heldCommands();
    const { queue, typed } = this.state;
    this.set({ queue: [], heldKeys: null, typed: [...typed, ...queue, ...held].slice(-TYPED_MAX) });
    this.downloads.end();
    if (queue.length > 0) this.session.say(discardedInputBanner);
  };

  private holdKey(data: string): boolean {
    this.releaseKeys();
    const { heldKeys } = this.state;
    const isEditing =
      this.session.state.replay === null && terminalContextAt(this.session, this.id).isEditing;
    if (data === '\x03' || (heldKeys === null && !isEditing)) return false;
    this.holdForEditor(data);
    return true;
  }

  /** As in a real terminal, the shell reads the keys that the command has left unread. */
  private releaseKeys(): void {
    const { heldKeys, queue } = this.state;
    if (heldKeys === null || queue.length + this.session.state.waitingInput.length > 0 || this.isBusy())
      return;
    this.set({ heldKeys: null });
    for (const key of heldKeys) this.press(key);
  }

  /** False if the key is the input line's. Most keys that end a search also have their usual effect. */
  private searchWith(data: string): boolean {
    const { search, earlierLines, line } = this.state;
    if (search === null) {
      if (data !== CTRL_R) return false;
      const original = [...earlierLines, line.text].join('\n');
      this.set({
        search: { query: '', index: this.history().length, hasFailed: false, original },
        candidates: [],
      });
      return true;
    }
    const history = this.history();
    const next = continueSearch(search, data, history, this.lastQuery);
    if (next === null) {
      this.lastQuery = search.query;
      this.unsent = search.original;
      this.set({ search: null, recall: history.length - search.index });
      if (data === '\x07') this.write(search.original);
      return ['\x07', '\x1b', '\n', '\t'].includes(data);
    }
    this.write(history[next.index] ?? search.original);
    const { text } = this.state.line;
    const at = text.lastIndexOf(next.query);
    this.set({ search: next, line: { text, cursor: at < 0 ? Math.min(line.cursor, text.length) : at } });
    return true;
  }

  private serveDownloads(): void {
    const { playhead, state } = this.session;
    const isOver =
      !this.isBusy() && state.replay === null && Math.floor(playhead.us) >= Math.floor(playhead.playedToUs);
    if (isOver) this.downloads.end();
    else this.downloads.update();
  }

  private pressEnter(): void {
    const lines = [...this.state.earlierLines, this.state.line.text];
    const text = lines.join('\n');
    if (isYesOrNo(text) && text.trim() !== '' && this.downloads.store.getState().question !== null) {
      this.set(NO_INPUT);
      return this.downloads.answer(/y/i.test(text));
    }
    const commands = isYesOrNo(text) && this.isAsking() ? [lines.join('')] : splitCommands(lines);
    this.set({ ...NO_INPUT, earlierLines: commands === null ? lines : [] });
    for (const command of commands ?? []) this.entered.add(normalizeCommand(command));
    this.submit(...(commands ?? []));
    if (OPENS_EDITOR.test(commands?.at(-1) ?? '')) this.set({ heldKeys: [] });
  }

  private enter(line: string): void {
    if (isYesOrNo(line) && this.isAsking()) return this.send(line.trim());
    this.set({ queue: [...this.state.queue, line] });
    this.session.player.finishCommand(this.id);
    this.runQueue({ mayBranch: true });
    const { playhead } = this.session;
    // In Live, a command starts the clock. A queued one does too, or the one ahead of it would never end.
    if (this.state.queue.length > 0 && playhead.isLive && !playhead.isInPast) playhead.play();
  }

  private interrupt(): void {
    const { session, id } = this;
    const action = { kind: 'interrupt', session: id } as const;
    this.set({ ...NO_INPUT, queue: [], heldKeys: null });
    this.downloads.end();
    session.discardInput(
      (input) => ['kubectl', 'interrupt'].includes(input.kind) && 'session' in input && input.session === id,
    );
    void session.whenCurrent(action, () => (this.isBusy() ? session.act(action) : undefined));
  }

  private handle(command: LineCommand): void {
    switch (command) {
      case 'enter':
        return this.pressEnter();
      case 'interrupt':
        return this.interrupt();
      case 'logout':
        return this.logOut();
      case 'complete':
        return this.complete();
      case 'older':
        return this.recall(1);
      case 'newer':
        return this.recall(-1);
      case 'clear':
        return this.say({ kind: 'clear', atUs: this.nowUs() });
      default:
        return;
    }
  }

  /** Only a shell on a node or in a container can end. */
  private logOut(): void {
    if (this.isInShell() && !this.isBusy() && this.state.earlierLines.length === 0) this.submit('exit');
  }

  private complete(): void {
    const { line } = this.state;
    const context = terminalContextAt(this.session, this.id);
    // The page does not know a container's files.
    if (!this.isInContainer()) this.set(completeLine(line, this.session.namesFor(line.text), context));
  }

  /** The prompt of a command that was sent appears only when the engine has computed past it. */
  private checkSent(): void {
    const { trace, playhead } = this.session;
    if (this.sent?.isSaved === true && !playhead.awaitsAnswer && trace.frontierUs > this.nowUs())
      this.sent = null;
  }

  private isBusy(): boolean {
    if (!isEngineUp(this.session.state)) return true;
    this.checkSent();
    return this.sent !== null || runningPrompt(this.session.trace, this.id, this.nowUs()) !== null;
  }

  /** The running command waits for a yes or no, which must not be queued behind it. */
  private isAsking(): boolean {
    const last = this.session.trace.logsOf(this.id, this.nowUs()).at(-1);
    return last?.stream === 'stdout' && /\[y\/n\]:? $/i.test(last.text);
  }

  private isInShell(): boolean {
    const logs = this.session.trace.logsOf(this.id, this.nowUs());
    return (logs.findLast(({ stream }) => stream === 'shell')?.text ?? '') !== '';
  }

  private isInContainer(): boolean {
    return this.isInShell() && terminalContextAt(this.session, this.id).machine === '';
  }

  /** Only Enter may start a branch: rewinding past the running command must not release the queue. */
  private runQueue({ mayBranch = false } = {}): void {
    const { playhead } = this.session;
    if (!mayBranch && Math.floor(playhead.us) < Math.floor(playhead.playedToUs)) return;
    for (;;) {
      const [command, ...queue] = this.state.queue;
      if (command === undefined || this.isBusy()) return;
      this.set({ queue });
      this.expandAndRun(command);
    }
  }

  /** The journal gets the expanded line, so a replay does not depend on the history. */
  private expandAndRun(line: string): void {
    const { history } = terminalContextAt(this.session, this.id);
    const isEntered = this.entered.has(line);
    const result = isEntered && history && !this.isInContainer() ? expandHistory(line, history) : { line };
    if ('line' in result) return this.run(result.line, isEntered);
    this.remember(line);
    this.say({ kind: 'said', atUs: this.nowUs(), line, text: sanitizeTerminalText(result.message) });
  }

  private run(text: string, isEntered = false): void {
    const t = translatorFor(this.session.state.locale);
    const builtIn = builtInOf(text);
    const { commands } = terminalContextAt(this.session, this.id);
    const line = builtIn ?? (this.isInShell() ? text : normalizeKubectlLine(text, commands));
    this.remember(line);
    switch (builtIn) {
      case undefined:
        return this.send(line, isEntered);
      case 'clear':
        return this.say({ kind: 'clear', atUs: this.nowUs() });
      case 'help':
        return this.say({ kind: 'said', atUs: this.nowUs(), line, text: t('panels.terminal.help') });
      case 'undo':
        return this.session.undo();
      case 'redo':
        return this.session.redo();
      case 'reset':
        this.set({ local: [], queue: [] });
        return void this.session.reset();
    }
  }

  private send(line: string, isEntered = false): void {
    const sent = { isSaved: false };
    this.sent = sent;
    const isEditedInPanel = openEditTarget(this.session, line);
    // A plain kubectl line opens no editor, and is shorter in a link without the flag.
    const isPlain = line.startsWith('kubectl ') && !/\b(?:vim?|nano|edit)\b/.test(line);
    const mayDownload = isEntered && MAY_NAME_ADDRESS.test(line) && permits(this.session.state, 'downloads');
    const action = {
      kind: 'kubectl',
      session: this.id,
      line,
      ...(mayDownload && { downloadKey: this.downloads.begin() }),
      ...(!isPlain && !isEditedInPanel && { hasEditor: true as const }),
    } as const;
    const { session } = this;
    const done = fileEditsOf(session)
      .run(action)
      .finally(() => {
        sent.isSaved = true;
      });
    // An open terminal shows the output, which a chapter would cover, and so does an editor.
    const isPlayed = isEntered && showsPrompt(session.state) && !OPENS_EDITOR.test(line);
    if (isPlayed && startsChapters(session.state) && this.state.queue.length === 0)
      void done.then(() => session.player.playLatest());
  }

  /** Oldest first: this terminal's commands in the branch's journal, merged with those that were only typed. */
  private history(): readonly string[] {
    const { branches, branch } = this.session.state;
    const journal = branches.find((entry) => entry.id === branch)?.journal ?? [];
    const lines = journal.flatMap(({ action }) =>
      action.kind === 'kubectl' && action.session === this.id ? [action.line] : [],
    );
    let end = lines.length;
    for (const line of this.state.typed.toReversed()) {
      const at = lines.slice(0, end).lastIndexOf(line);
      if (at < 0) lines.splice(end, 0, line);
      else end = at;
    }
    return lines.filter((line, i) => line !== lines[i - 1]);
  }

  private recall(step: 1 | -1): void {
    const history = this.history();
    const { earlierLines, line, recall: before } = this.state;
    const recall = Math.max(0, Math.min(history.length, before + step));
    if (before === 0) this.unsent = [...earlierLines, line.text].join('\n');
    this.write(history[history.length - recall] ?? this.unsent);
    this.set({ recall });
  }

  private say(entry: LocalEntry): void {
    const afterId = this.session.trace.logsOf(this.id, entry.atUs).at(-1)?.id ?? -1;
    this.set({ local: [...this.state.local, { ...entry, afterId }] });
  }

  /** The time that the terminal shows. During a story, that is where the player returns to. */
  private nowUs(): number {
    return this.session.player.nowUs;
  }

  private set(change: Partial<InputState>): void {
    this.store.setState(change);
  }
}

const inputs = new WeakMap<Session, Map<string, TerminalInput>>();
/** By draft scope and terminal. A lab's task gets a new session whenever it is shown. */
const latestStores = new Map<string, StoreApi<InputState>>();

function openInput(session: Session, id: string): TerminalInput {
  const input = new TerminalInput(session, id);
  if (session.draftScope === undefined || session === session.page) return input;
  const key = `${session.draftScope} ${id}`;
  const { line, earlierLines } = latestStores.get(key)?.getState() ?? NO_INPUT;
  input.store.setState({ line, earlierLines });
  latestStores.set(key, input.store);
  return input;
}

export function terminalInputOf(session: Session, id: string): TerminalInput {
  const all = inputs.get(session) ?? new Map<string, TerminalInput>();
  inputs.set(session, all);
  const known = all.get(id) ?? openInput(session, id);
  all.set(id, known);
  return known;
}

/** Suspends every terminal of the session. */
export function suspendTerminals(session: Session): readonly TypedAhead[] {
  return [...(inputs.get(session)?.values() ?? [])].map((input) => input.suspend());
}
