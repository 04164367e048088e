import type { Session } from '../../session/session.ts';
import { builtInOf, completeLine, suggestAlternative, normalizeKubectlLine } from './completion.ts';
import { openEditTarget } from './kubectl-edit.ts';
import { EMPTY_LINE, type InputLine, type LineCommand, applyInput } from './line-editor.ts';
import type { LocalEntry } from './transcript.ts';

/** What a terminal session holds beside the trace. Replaced, never edited. */
export interface InputState {
  readonly line: InputLine;
  /** What the page itself said in it. */
  readonly local: readonly LocalEntry[];
  /** Lines typed in this visit. */
  readonly typed: readonly string[];
  /** How many lines back Up has gone; 0 = the line that is being typed. */
  readonly recall: number;
  /** What Tab could mean. */
  readonly candidates: readonly string[];
  /** Lines that were entered while a command ran: they follow it, as in a shell. */
  readonly ahead: readonly string[];
}

/** What the page itself answers in a terminal, in the reader's language. */
export interface TerminalTexts {
  readonly help: string;
  /** For a program that is not here, with the line that does the same. */
  readonly notHere: (name: string, line: string) => string;
}

/** Where a key is pressed. */
interface At {
  readonly running: boolean;
  /** The line is for a shell in a container. */
  readonly isInside: boolean;
}

const TYPED_MAX = 200;

/** The input of one terminal session; outlives the panel that shows it. */
export class TerminalInput {
  private readonly session: Session;
  private readonly id: string;
  private readonly listeners = new Set<() => void>();
  state: InputState = { line: EMPTY_LINE, local: [], typed: [], recall: 0, candidates: [], ahead: [] };

  constructor(session: Session, id: string) {
    this.session = session;
    this.id = id;
  }

  readonly subscribe = (listen: () => void): (() => void) => {
    this.listeners.add(listen);
    return () => this.listeners.delete(listen);
  };

  /** One key, a paste or a composed word; `leave` is called for Escape. */
  press(data: string, at: At, words: TerminalTexts, leave: () => void): void {
    const result = applyInput(this.state.line, data);
    if (result.kind === 'line') this.set({ line: result.line, candidates: [] });
    else if (result.command === 'leave') leave();
    else this.obey(result.command, at, words);
  }

  /** Puts a candidate in place of the word at the cursor. */
  take(candidate: string): void {
    const { text, cursor } = this.state.line;
    const start = text.slice(0, cursor).lastIndexOf(' ') + 1;
    const ending = candidate.endsWith('=') || candidate.endsWith('/') ? '' : ' ';
    this.set({
      line: {
        text: text.slice(0, start) + candidate + ending + text.slice(cursor),
        cursor: start + candidate.length + ending.length,
      },
      candidates: [],
    });
  }

  /** Puts a line there that nobody has entered yet. */
  write(text: string): void {
    this.set({ line: { text, cursor: text.length }, candidates: [], recall: 0 });
  }

  private obey(command: LineCommand, { running, isInside }: At, words: TerminalTexts): void {
    switch (command) {
      case 'enter':
        if (running) this.enterAhead();
        else this.enter(words, isInside);
        break;
      case 'interrupt':
        if (running) void this.session.act({ kind: 'interrupt', session: this.id });
        this.set({ line: EMPTY_LINE, candidates: [], recall: 0, ahead: [] });
        break;
      case 'complete':
        if (isInside) break;
        this.set(completeLine(this.state.line, this.session.namesFor(this.state.line.text)));
        break;
      case 'older':
        this.recall(1);
        break;
      case 'newer':
        this.recall(-1);
        break;
      case 'clear':
        this.say({ kind: 'clear', atUs: this.nowUs() });
        break;
      default:
        break;
    }
  }

  private enterAhead(): void {
    const text = this.state.line.text.trim();
    const ahead = text === '' ? this.state.ahead : [...this.state.ahead, text];
    this.set({ line: EMPTY_LINE, candidates: [], recall: 0, ahead });
  }

  /** The command before has ended: the next line that was entered meanwhile runs. */
  goOn(words: TerminalTexts, isInside: boolean): void {
    const [text, ...ahead] = this.state.ahead;
    if (text === undefined) return;
    this.set({ ahead });
    this.run(text, words, isInside);
  }

  private enter(words: TerminalTexts, isInside: boolean): void {
    const text = this.state.line.text.trim();
    this.set({ line: EMPTY_LINE, candidates: [], recall: 0 });
    if (text !== '') this.run(text, words, isInside);
  }

  private run(text: string, words: TerminalTexts, isInside: boolean): void {
    const instead = isInside ? null : suggestAlternative(text);
    if (instead !== null) {
      this.set({ typed: [...this.state.typed, text].slice(-TYPED_MAX) });
      const said = words.notHere(instead.name, instead.line);
      this.say({ kind: 'said', atUs: this.nowUs(), line: text, text: said });
      return;
    }
    const builtIn = builtInOf(text);
    const line = builtIn ?? (isInside ? text : normalizeKubectlLine(text));
    this.set({ typed: [...this.state.typed, line].slice(-TYPED_MAX) });
    switch (builtIn) {
      case undefined:
        openEditTarget(this.session, line);
        void this.session.actAsIs({ kind: 'kubectl', session: this.id, line });
        break;
      case 'clear':
        this.say({ kind: 'clear', atUs: this.nowUs() });
        break;
      case 'help':
        this.say({ kind: 'said', atUs: this.nowUs(), line, text: words.help });
        break;
      case 'undo':
        this.session.undo();
        break;
      case 'redo':
        this.session.redo();
        break;
      case 'reset':
        this.set({ local: [] });
        void this.session.reset();
        break;
    }
  }

  /** Lines to recall, oldest first: what the branch's journal holds for this session and what was typed since. */
  history(): readonly string[] {
    const { branches, branch } = this.session.state;
    const journal = branches.find((entry) => entry.id === branch)?.journal ?? [];
    const done = journal.flatMap(({ action }) =>
      action.kind === 'kubectl' && action.session === this.id ? [action.line] : [],
    );
    const lines = [...done, ...this.state.typed.filter((line) => !done.includes(line))];
    return lines.filter((line, i) => line !== lines[i - 1]);
  }

  private recall(step: 1 | -1): void {
    const history = this.history();
    const recall = Math.max(0, Math.min(history.length, this.state.recall + step));
    const text = recall === 0 ? '' : (history[history.length - recall] ?? '');
    this.set({ recall, line: { text, cursor: text.length }, candidates: [] });
  }

  private say(entry: LocalEntry): void {
    this.set({ local: [...this.state.local, entry] });
  }

  private nowUs(): number {
    return Math.floor(this.session.playhead.us);
  }

  private set(change: Partial<InputState>): void {
    this.state = { ...this.state, ...change };
    for (const listen of this.listeners) listen();
  }
}

const inputs = new WeakMap<Session, Map<string, TerminalInput>>();

/** The input of a terminal session of a page's session. */
export function terminalInputOf(session: Session, id: string): TerminalInput {
  const all = inputs.get(session) ?? new Map<string, TerminalInput>();
  inputs.set(session, all);
  const known = all.get(id) ?? new TerminalInput(session, id);
  all.set(id, known);
  return known;
}
