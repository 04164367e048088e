import { type Action, type JournalEntry, NO_ACTION, type SessionStep } from '../../protocol/action.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { isBackgroundAction } from '../../protocol/external-program.ts';
import type { BranchInfo } from '../../protocol/update.ts';
import type { World } from '../../engine/world/world.ts';
import { resolveActionTarget } from './action-target.ts';
import { retargetNames } from './retarget-names.ts';
import {
  advance,
  forkRecorded,
  putToRest,
  reach,
  type RecordedTimeline,
  startRecorded,
  TRACE_LIMITS,
  type TraceLimits,
} from './branch-window.ts';

export interface Branch extends RecordedTimeline {
  readonly id: string;
  name: string;
  readonly parent: string;
  readonly forkAtUs: number;
  /** Journal entries taken over from the parent; they cannot be undone here. */
  readonly inherited: number;
  redo: readonly JournalEntry[];
  /** A fresh beginning leads back to the branch that was left for it. */
  left?: Branch | undefined;
  /** The fresh beginning that was taken back last: redo goes there again. */
  begunHere?: Branch | undefined;
}

const hasUndoStep = ({ timeline, inherited }: Branch): boolean =>
  timeline.journal.findLastIndex(({ action }) => !isBackgroundAction(action)) >= inherited;

/** A command that asks for what cannot be; its message is a sentence for people. */
export class CommandRefusal extends Error {}

/** The futures of one session: which there are, which is current, and what each step makes of them. */
export class Branches {
  list: readonly Branch[];
  current: Branch;
  readonly world: World;
  private readonly limits: TraceLimits;
  /** How many branches were ever created. */
  count = 1;
  /** The names in the record that the session started from. An old action is never retargeted to one of them. */
  namedInRecord: ReadonlySet<string> = new Set();
  private missed: readonly Action[] = [];
  /** A cluster that has just booted. It never runs itself: new branches start from a copy of it. */
  booted: RecordedTimeline | undefined;

  constructor(world: World, limits = TRACE_LIMITS, main = startRecorded(world, limits)) {
    this.world = world;
    this.limits = limits;
    this.current = {
      id: 'main',
      name: 'main',
      parent: '',
      forkAtUs: 0,
      ...main,
      inherited: 0,
      redo: [],
    };
    this.list = [this.current];
  }

  /** Carries out a step. Answers from which instant the current branch is another one, or -1. A step that needs code which is not loaded may be taken again. */
  take(step: SessionStep): number {
    switch (step.kind) {
      case 'act':
        return this.act(step.atUs, step.playedToUs, step.action);
      case 'begin':
        this.begin(step.atUs, step.name);
        return -1;
      case 'fork': {
        const branch = this.fork(this.current, step.atUs);
        branch.name = step.name ?? branch.name;
        return -1;
      }
      case 'undo':
        return this.undo();
      case 'redo':
        return this.redo();
      default:
        this.changeBranches(step);
        return -1;
    }
  }

  /** Gives the current branch, on which nothing has been done, a run that was computed elsewhere. */
  adopt(run: RecordedTimeline): void {
    Object.assign(this.current, run, { redo: [], begunHere: undefined });
  }

  /** Acts that were left out, because what they were aimed at is not in this run, since this was asked last. */
  takeMissed(): readonly Action[] {
    const { missed } = this;
    this.missed = [];
    return missed;
  }

  /** What was refused when it was done is refused again, and does not stand in the way of the rest. */
  takeAgain(step: SessionStep): void {
    try {
      this.take(step);
    } catch (error) {
      if (!(error instanceof CommandRefusal)) throw error;
    }
  }

  private act(atUs: number, playedToUs: number, action: Action): number {
    const { list, current, count } = this;
    let branch = current;
    if (atUs < playedToUs) branch = this.fork(branch, atUs);
    else this.cutBack(branch, atUs);
    if (!isBackgroundAction(action)) {
      branch.redo = [];
      branch.begunHere = undefined;
    }
    const renamed = retargetNames(
      action,
      () => branch.timeline.simulator.trace.objectWrites(),
      branch.timeline.journal,
      this.namedInRecord,
    );
    const here = resolveActionTarget(branch.timeline.simulator, renamed);
    try {
      this.carryOut(branch, { atUs, action: here ?? NO_ACTION });
    } catch (error) {
      Object.assign(this, { list, current, count });
      throw error;
    }
    if (here === null) this.missed = [...this.missed, action];
    return atUs;
  }

  /** An act that throws is not in the journal. */
  private carryOut(branch: Branch, { atUs, action }: JournalEntry): void {
    const { timeline, recorder } = branch;
    timeline.act(atUs, action);
    try {
      advance(branch, atUs);
    } catch (error) {
      timeline.undo();
      recorder.rewind(atUs, timeline.simulator.trace.size);
      throw error;
    }
  }

  private fork(from: Branch, atUs: number): Branch {
    reach(from, atUs);
    this.count += 1;
    const id = `branch-${this.count}`;
    const { timeline, recorder } = forkRecorded(from, atUs);
    const branch: Branch = {
      id,
      name: id,
      parent: from.id,
      forkAtUs: atUs,
      timeline,
      recorder,
      inherited: timeline.journal.length,
      redo: [],
    };
    this.list = [...this.list, branch];
    this.current = branch;
    return branch;
  }

  private begin(atUs: number, name: string | undefined): void {
    const id = `branch-${this.count + 1}`;
    const booted = atUs >= BOOT_UNTIL_US ? this.booted : undefined;
    const branch: Branch = {
      id,
      name: name ?? id,
      parent: '',
      forkAtUs: 0,
      ...(booted ? forkRecorded(booted, BOOT_UNTIL_US) : startRecorded(this.world, this.limits)),
      inherited: 0,
      redo: [],
      left: this.current,
    };
    advance(branch, atUs);
    this.count += 1;
    this.list = [...this.list, branch];
    this.current = branch;
  }

  /** Goes back to the branch that was left for a fresh beginning, if nothing is done in this one and that one still exists. */
  private leaveBeginning(branch: Branch): void {
    const { left } = branch;
    if (left === undefined || !this.list.includes(left)) return;
    left.begunHere = branch;
    this.list = this.list.filter((b) => b !== branch);
    this.current = left;
  }

  private beginAgain(branch: Branch): void {
    if (branch.begunHere === undefined) return;
    this.list = [...this.list, branch.begunHere];
    this.current = branch.begunHere;
    branch.begunHere = undefined;
  }

  /** Takes back the last action, and the background requests that came after it. */
  private undo(): number {
    const branch = this.current;
    if (!hasUndoStep(branch)) {
      this.leaveBeginning(branch);
      return -1;
    }
    let undone = this.undoEntry(branch);
    while (isBackgroundAction(undone.action)) undone = this.undoEntry(branch);
    return undone.atUs;
  }

  private undoEntry(branch: Branch): JournalEntry {
    const { frontierUs } = branch.timeline;
    const undone = branch.timeline.undo() as JournalEntry;
    branch.redo = [undone, ...branch.redo];
    if (undone.atUs > frontierUs) branch.recorder.close();
    branch.recorder.rewind(undone.atUs, branch.timeline.simulator.trace.size);
    // The undone action had changed faces at that very instant: draw them as they are without it.
    branch.recorder.settle(branch.timeline.simulator);
    return undone;
  }

  private redo(): number {
    const branch = this.current;
    const [entry] = branch.redo;
    if (!entry) {
      this.beginAgain(branch);
      return -1;
    }
    for (const [i, next] of branch.redo.entries()) {
      if (i > 0 && !isBackgroundAction(next.action)) break;
      this.cutBack(branch, next.atUs);
      this.carryOut(branch, next);
      branch.redo = branch.redo.slice(1);
    }
    return entry.atUs;
  }

  private changeBranches(
    step: Extract<SessionStep, { kind: 'switch-branch' | 'rename-branch' | 'delete-branch' }>,
  ): void {
    const branch = this.named(step.branch);
    if (step.kind === 'rename-branch') branch.name = step.name;
    else if (step.kind === 'delete-branch') this.deleteBranch(branch);
    else {
      reach(branch, step.untilUs);
      this.current = branch;
    }
  }

  private deleteBranch(branch: Branch): void {
    if (this.list.length === 1)
      throw new CommandRefusal('this is the only branch; start another one before you delete it');
    this.list = this.list.filter((b) => b !== branch);
    if (this.current === branch) this.current = this.list[0] as Branch;
    // Nothing leads back to it any more: what it held is free.
    for (const other of this.list) {
      if (other.left === branch) other.left = undefined;
      if (other.begunHere === branch) other.begunHere = undefined;
    }
  }

  /** Frees the oldest branches that are not shown, until the others together store no more than one may. */
  freeHiddenBranches(besideId: string): void {
    let stored = 0;
    for (const branch of this.list.toReversed()) {
      if (branch === this.current || branch.id === besideId) continue;
      const { size, first } = branch.timeline.simulator.trace;
      stored += size - first;
      if (stored > this.limits.storedMax && size > first) putToRest(branch);
    }
  }

  /** Goes back on this branch: the unseen future is dropped. */
  private cutBack(branch: Branch, atUs: number): void {
    reach(branch, atUs);
    branch.timeline.rewind(atUs);
    branch.recorder.rewind(atUs, branch.timeline.simulator.trace.size);
  }

  named(id: string): Branch {
    const found = this.list.find((b) => b.id === id);
    if (!found) throw new CommandRefusal(`there is no branch "${id}"; it may have been deleted`);
    return found;
  }

  infos(): readonly BranchInfo[] {
    return this.list.map((b) => ({
      id: b.id,
      name: b.name,
      parent: b.parent,
      forkAtUs: b.forkAtUs,
      frontierUs: b.timeline.reachedUs,
      journal: b.timeline.journal,
      canUndo: hasUndoStep(b) || (b.left !== undefined && this.list.includes(b.left)),
      canRedo: b.redo.length > 0 || b.begunHere !== undefined,
    }));
  }
}
