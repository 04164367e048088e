/** Compiles a parsed regular expression to instructions for the matcher. */
import { LIMITS } from '../limits.ts';
import { type GroupKind, type Node, PatternSyntaxError, type Syntax } from './syntax.ts';

interface Split {
  readonly is: 'split';
  /** Numbers the splits of a program from 0. */
  readonly id: number;
  first: number;
  second: number;
}

export type Instruction =
  | Extract<Node, { is: 'character' | 'assertion' | 'backreference' }>
  | Split
  | { readonly is: 'jump'; to: number }
  /** `save` stores the position in a slot. `progress` fails if the position has not moved since. */
  | { readonly is: 'save' | 'progress'; readonly slot: number }
  /** Its body follows and ends with `match`. `width` is the longest text that the body can match. */
  | { readonly is: 'atomic'; readonly kind: GroupKind; readonly width: number; next: number }
  | { readonly is: 'match' };

export interface Program {
  readonly code: readonly Instruction[];
  readonly groupNames: readonly string[];
  /** Two for each group, then one for each loop. */
  readonly slotCount: number;
  readonly splitCount: number;
  readonly hasBackreference: boolean;
}

function widthOf(node: Node): number {
  switch (node.is) {
    case 'character':
      return 1;
    case 'assertion':
      return 0;
    case 'backreference':
      return Number.POSITIVE_INFINITY;
    case 'sequence':
      return node.items.reduce((sum, item) => sum + widthOf(item), 0);
    case 'choice':
      return node.items.reduce((most, item) => Math.max(most, widthOf(item)), 0);
    case 'repeat':
      return node.max * widthOf(node.body) || 0;
    default:
      return widthOf(node.body);
  }
}

class Compiler {
  readonly code: Instruction[] = [];
  slotCount: number;
  splitCount = 0;
  private nodeCount = 0;

  constructor(groupCount: number) {
    this.slotCount = 2 * groupCount;
  }

  emit(node: Node): void {
    const { code } = this;
    this.nodeCount += 1;
    if (this.nodeCount > LIMITS.patternInstructions)
      throw new PatternSyntaxError('regular expression is too large');
    switch (node.is) {
      case 'sequence':
        for (const item of node.items) this.emit(item);
        return;
      case 'choice':
        return this.choice(node.items);
      case 'repeat':
        return this.repeat(node);
      case 'capture':
        code.push({ is: 'save', slot: 2 * node.group });
        this.emit(node.body);
        code.push({ is: 'save', slot: 2 * node.group + 1 });
        return;
      case 'atomic': {
        const head = { is: 'atomic' as const, kind: node.kind, width: widthOf(node.body), next: 0 };
        code.push(head);
        this.emit(node.body);
        head.next = code.push({ is: 'match' });
        return;
      }
      default:
        code.push(node);
    }
  }

  /** A split whose branches both lead to the next instruction, until the caller redirects one. */
  private split(): Split {
    const next = this.code.length + 1;
    const split: Split = { is: 'split', id: this.splitCount, first: next, second: next };
    this.splitCount += 1;
    this.code.push(split);
    return split;
  }

  private choice(items: readonly Node[]): void {
    const exits = items.slice(0, -1).map((item) => {
      const split = this.split();
      this.emit(item);
      const exit = { is: 'jump' as const, to: 0 };
      split.second = this.code.push(exit);
      return exit;
    });
    this.emit(items.at(-1) as Node);
    for (const exit of exits) exit.to = this.code.length;
  }

  private repeat({ body, min, max, isLazy }: Extract<Node, { is: 'repeat' }>): void {
    const { code } = this;
    for (let n = 0; n < min; n += 1) this.emit(body);
    const isEndless = max === Number.POSITIVE_INFINITY;
    const [start, slot] = [code.length, this.slotCount];
    const canBeEmpty = body.is !== 'character';
    if (canBeEmpty) this.slotCount += 1;
    const splits: Split[] = [];
    while (splits.length < (isEndless ? 1 : max - min)) {
      splits.push(this.split());
      if (canBeEmpty) code.push({ is: 'save', slot });
      this.emit(body);
      if (canBeEmpty) code.push({ is: 'progress', slot });
    }
    if (isEndless) code.push({ is: 'jump', to: start });
    for (const split of splits) split[isLazy ? 'first' : 'second'] = code.length;
  }
}

/** Throws a PatternSyntaxError if the program would be too large. */
export function compileProgram({ root, groupNames }: Syntax): Program {
  const compiler = new Compiler(groupNames.length);
  compiler.emit({ is: 'capture', group: 0, body: root });
  const { code, slotCount, splitCount } = compiler;
  code.push({ is: 'match' });
  const hasBackreference = code.some(({ is }) => is === 'backreference');
  return { code, groupNames, slotCount, splitCount, hasBackreference };
}
