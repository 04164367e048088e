/** Derives a session's branches from its steps, without running the engine. */
import type { ActionStep, SessionStep } from '../../protocol/action.ts';
import { isBackgroundAction } from '../../protocol/external-program.ts';

export interface BranchSummary {
  readonly id: string;
  readonly name?: string | undefined;
  /** Undefined for a fresh cluster. It stays set after the parent has been deleted. */
  readonly parent?: BranchSummary;
  /** For a fresh cluster, the branch that was current before it. */
  readonly left?: BranchSummary;
  readonly isNamedFork?: boolean;
  /** A lesson or a playlist began it under its own title, which the user has not changed. */
  readonly isPrepared?: boolean;
  readonly actions: readonly ActionStep[];
  /** How many of the actions are the parent's. */
  readonly inherited: number;
  readonly undone: readonly ActionStep[];
  readonly guest?: string | undefined;
  /** The number of the last step after which it was the current branch. */
  readonly lastStep: number;
}

/** One branch: its actions, and what undo and redo lead to. */
interface Line extends BranchSummary {
  name?: string | undefined;
  isPrepared?: boolean;
  actions: readonly ActionStep[];
  undone: readonly ActionStep[];
  lastStep: number;
  readonly left?: Line;
  begunHere?: Line | undefined;
  guest?: string | undefined;
}

/** What came of the steps of a session. */
export interface BranchRegistry {
  /** Branch that is current at the end. */
  readonly current: string;
  readonly branches: readonly string[];
  readonly summaries: readonly BranchSummary[];
  /** The actions in effect on that branch, oldest first. */
  readonly actions: readonly ActionStep[];
  /** The shared moment that this branch or its ancestor was opened from. */
  readonly guest: string | undefined;
  /** How many branches were ever made: the next one is called after this number plus one. */
  readonly made: number;
  /** The steps that changed something, each with the branch that was current behind it. */
  readonly taken: readonly { readonly step: SessionStep; readonly current: string }[];
}

/**
 * Keeps book of the branches that steps make, by the rules of the engine's host (`worker/branches.ts`), without computing any of them: the page
 * must know what a branch will be called before an engine has run the session.
 */
export function branchRegistryOf(steps: readonly SessionStep[]): BranchRegistry {
  const book = new BranchRegistryBuilder();
  const taken: { readonly step: SessionStep; readonly current: string }[] = [];
  for (const step of steps) {
    if (book.take(step)) taken.push({ step, current: book.current.id });
    book.current.lastStep = taken.length;
  }
  const { current, lines, made } = book;
  return {
    current: current.id,
    actions: current.actions,
    guest: current.guest,
    branches: lines.map(({ id }) => id),
    summaries: lines,
    made,
    taken,
  };
}

class BranchRegistryBuilder {
  made = 1;
  current: Line = { id: 'main', actions: [], inherited: 0, undone: [], lastStep: 0 };
  lines: readonly Line[] = [this.current];

  /** Answers whether the step changes anything. */
  take(step: SessionStep): boolean {
    switch (step.kind) {
      case 'act':
        this.#act(step);
        return true;
      case 'begin':
        this.#open({
          actions: [],
          inherited: 0,
          left: this.current,
          name: step.name,
          isPrepared: step.name !== undefined,
        });
        return true;
      case 'fork':
        this.#fork(step.atUs, step.name);
        return true;
      case 'undo':
        return this.#undo();
      case 'redo':
        return this.#redo();
      default:
        return this.#change(step);
    }
  }

  #open(line: Omit<Line, 'id' | 'undone' | 'lastStep'>): void {
    this.made += 1;
    this.current = { ...line, id: `branch-${this.made}`, undone: [], lastStep: 0 };
    this.lines = [...this.lines, this.current];
  }

  #fork(atUs: number, name?: string): void {
    const parent = this.current;
    const actions = parent.actions.filter((act) => act.atUs <= atUs);
    const isNamedFork = name !== undefined;
    this.#open({ actions, inherited: actions.length, guest: parent.guest, parent, name, isNamedFork });
  }

  #act(step: ActionStep): void {
    const { atUs, playedToUs } = step;
    const actions = this.current.actions.filter((act) => act.atUs <= atUs);
    if (atUs < playedToUs) this.#fork(atUs);
    this.current.actions = [...actions, step];
    if (isBackgroundAction(step.action)) return;
    this.current.undone = [];
    this.current.begunHere = undefined;
  }

  #undo(): boolean {
    const line = this.current;
    const last = line.actions.findLastIndex(({ action }) => !isBackgroundAction(action));
    if (last >= line.inherited) {
      line.undone = [...line.actions.slice(last), ...line.undone];
      line.actions = line.actions.slice(0, last);
      return true;
    }
    const { left } = line;
    if (left === undefined || !this.lines.includes(left)) return false;
    left.begunHere = line;
    this.lines = this.lines.filter((other) => other !== line);
    this.current = left;
    return true;
  }

  #redo(): boolean {
    const line = this.current;
    const { undone } = line;
    for (const [i, next] of undone.entries()) {
      if (i > 0 && !isBackgroundAction(next.action)) break;
      line.actions = [...line.actions.filter((act) => act.atUs <= next.atUs), next];
      line.undone = undone.slice(i + 1);
    }
    if (undone.length > 0) return true;
    const { begunHere } = line;
    if (begunHere === undefined) return false;
    line.begunHere = undefined;
    this.lines = [...this.lines, begunHere];
    this.current = begunHere;
    return true;
  }

  #change(
    step: Extract<SessionStep, { kind: 'switch-branch' | 'rename-branch' | 'delete-branch' }>,
  ): boolean {
    const line = this.lines.find(({ id }) => id === step.branch);
    if (line === undefined) return false;
    if (step.kind === 'switch-branch') this.current = line;
    if (step.kind === 'rename-branch')
      Object.assign(line, { guest: line.guest ?? step.guest, name: step.name, isPrepared: false });
    if (step.kind !== 'delete-branch') return true;
    if (this.lines.length === 1) return false;
    this.lines = this.lines.filter((other) => other !== line);
    if (this.current === line) this.current = this.lines[0] as Line;
    return true;
  }
}
