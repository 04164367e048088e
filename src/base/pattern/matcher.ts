/**
 * A backtracking matcher that remembers which branches have failed at which position, so that its time is
 * linear in the text. Backreferences and lookarounds defeat that, so it also counts its steps.
 */
import { LIMITS } from '../limits.ts';
import type { Instruction, Program } from './program.ts';
import type { Assertion } from './syntax.ts';

export class MatchLimitError extends Error {}

/** Most matches end sooner, and do without the table of visited branches. */
const STEPS_WITHOUT_TABLE = 1000;
const TABLE_MAX_IN_BITS = 2 ** 27;
const FAILED = -1;

const isWord = (character = ''): boolean => /\w/.test(character);

function holds(assertion: Assertion, text: string, at: number): boolean {
  switch (assertion) {
    case 'text start':
      return at === 0;
    case 'text end':
      return at === text.length;
    case 'line start':
      return at === 0 || text[at - 1] === '\n';
    case 'line end':
      return at === text.length || text[at] === '\n';
    default:
      return (isWord(text[at - 1]) !== isWord(text[at])) === (assertion === 'boundary');
  }
}

/** Searches one text. All its searches share one budget of steps. */
export class Matcher {
  private readonly program: Program;
  private readonly text: string;
  private readonly stepsMax: number;
  private readonly prefersLongest: boolean;
  steps = 0;
  private tableFromStep = 0;
  private visited: Uint8Array | undefined;
  private slots: number[] = [];

  constructor(program: Program, text: string, prefersLongest: boolean) {
    this.prefersLongest = prefersLongest;
    this.program = program;
    this.text = text;
    const allowed = LIMITS.patternStepsPerCharacter * (text.length + 100);
    this.stepsMax = Math.min(allowed, LIMITS.patternStepsPerMatch);
  }

  /** The start and end of each group in the first match from `from` on, -1 for a group without a match. */
  search(from: number): readonly number[] | undefined {
    const { slotCount, splitCount, hasBackreference } = this.program;
    const canUseTable = !hasBackreference && splitCount * (this.text.length + 1) < TABLE_MAX_IN_BITS;
    this.tableFromStep = canUseTable ? this.steps + STEPS_WITHOUT_TABLE : Number.POSITIVE_INFINITY;
    this.visited = undefined;
    this.slots = new Array<number>(slotCount).fill(-1);
    for (let at = from; at <= this.text.length; at += 1) if (this.run(0, at) !== FAILED) return this.slots;
    return undefined;
  }

  /** Where a match from `start` ends, or FAILED. A lookbehind passes the `end` that it must reach. */
  private run(entry: number, start: number, end?: number): number {
    const { code } = this.program;
    /** Pairs: a branch to try with its position, or `~slot` with the value to restore. */
    const stack = [entry, start];
    const triesAll = this.prefersLongest && entry === 0;
    let longest: { readonly end: number; readonly slots: number[] } | undefined;
    while (stack.length > 0) {
      let at = stack.pop() as number;
      let next = stack.pop() as number;
      if (next < 0) this.slots[~next] = at;
      while (next >= 0 && at !== FAILED) {
        this.steps += 1;
        if (this.steps > this.stepsMax) throw new MatchLimitError("exceeded PCRE's backtracking limit");
        const instruction = code[next] as Instruction;
        if (instruction.is === 'match') {
          if (!triesAll && (end === undefined || at === end)) return at;
          if (triesAll && at > (longest?.end ?? FAILED)) longest = { end: at, slots: [...this.slots] };
          break;
        }
        at = this.advance(instruction, next, at, stack, entry === 0);
        next = successorOf(instruction, next);
      }
    }
    if (longest === undefined) return FAILED;
    this.slots = longest.slots;
    return longest.end;
  }

  /** The position after one instruction, or FAILED. */
  private advance(step: Instruction, index: number, at: number, stack: number[], isOuter: boolean): number {
    const { text, slots } = this;
    switch (step.is) {
      case 'character':
        return at < text.length && step.accepts(text.charCodeAt(at)) ? at + 1 : FAILED;
      case 'split':
        if (isOuter && this.wasVisited(step.id, at)) return FAILED;
        stack.push(step.second, at);
        return at;
      case 'save':
        stack.push(~step.slot, slots[step.slot] as number);
        slots[step.slot] = at;
        return at;
      case 'progress':
        return slots[step.slot] === at ? FAILED : at;
      case 'assertion':
        return holds(step.assertion, text, at) ? at : FAILED;
      case 'backreference':
        return this.backreference(step.group, step.ignoresCase, at);
      case 'atomic':
        return this.atomic(step, index + 1, at, stack);
      default:
        return at;
    }
  }

  private wasVisited(split: number, at: number): boolean {
    if (this.steps < this.tableFromStep) return false;
    const { splitCount } = this.program;
    this.visited ??= new Uint8Array(Math.ceil((splitCount * (this.text.length + 1)) / 8));
    const bit = at * splitCount + split;
    const byte = this.visited[bit >> 3] as number;
    this.visited[bit >> 3] = byte | (1 << (bit & 7));
    return (byte & (1 << (bit & 7))) !== 0;
  }

  private backreference(group: number, ignoresCase: boolean, at: number): number {
    const [from, to] = [this.slots[2 * group] as number, this.slots[2 * group + 1] as number];
    const wanted = to < from ? '' : this.text.slice(from, to);
    const found = this.text.slice(at, at + wanted.length);
    this.steps += wanted.length >> 4;
    const isSame = ignoresCase ? found.toLowerCase() === wanted.toLowerCase() : found === wanted;
    return isSame ? at + wanted.length : FAILED;
  }

  private atomic(
    { kind, width }: Extract<Instruction, { is: 'atomic' }>,
    body: number,
    at: number,
    stack: number[],
  ): number {
    const before = [...this.slots];
    this.steps += before.length >> 4;
    let end = kind.startsWith('<') ? FAILED : this.run(body, at);
    if (kind.startsWith('<'))
      for (let from = at; end === FAILED && from >= Math.max(0, at - width); from -= 1)
        end = this.run(body, from, at);
    // What the body captured is undone when the matcher backtracks past the group.
    if (end !== FAILED)
      for (const [slot, value] of before.entries()) if (this.slots[slot] !== value) stack.push(~slot, value);
    if (kind === '>') return end;
    return (end !== FAILED) === kind.endsWith('=') ? at : FAILED;
  }
}

function successorOf(instruction: Instruction, index: number): number {
  if (instruction.is === 'split') return instruction.first;
  if (instruction.is === 'jump') return instruction.to;
  return instruction.is === 'atomic' ? instruction.next : index + 1;
}
