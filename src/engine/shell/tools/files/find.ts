import { lookupTable } from '../../../../base/lookup.ts';
import type { Tool } from '../../tool.ts';
import { Accounts } from '../support/accounts.ts';
import { unescapeText } from '../support/bytes.ts';
import { checkDepth, defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { baseName, directoryName, joinPath } from '../support/paths.ts';
import { matchesWildcard } from '../support/patterns.ts';
import { type Entry, walk } from '../support/walk.ts';
import { modeText, parseMode } from './modes.ts';
import { printFields, statFields } from './stat.ts';

type Test = (entry: Entry) => boolean;

const NOT_SIMULATED =
  `-amin -anewer -atime -cmin -cnewer -ctime -daystart -execdir -fls -follow -fprint -fprintf -fstype
  -ilname -inum -iregex -links -lname -ls -mount -newermt -nogroup -nouser -ok -regex -regextype -samefile -xdev -xtype`.split(
    /\s+/,
  );
const SIZE_UNITS: Readonly<Record<string, number>> = lookupTable({
  c: 1,
  b: 512,
  k: 1024,
  M: 2 ** 20,
  G: 2 ** 30,
});
const typeLetter = ({ info }: Entry) => modeText(info).charAt(0).replace('-', 'f');

/** `+5` is more than 5, and `-5` is less. */
function comparing(typed: string, valueOf: (entry: Entry) => number): Test {
  if (!/^[+-]?\d+$/.test(typed)) throw new ToolError(`invalid argument '${typed}'`);
  const sign = /^\d/.test(typed) ? 0 : Number(`${typed[0]}1`);
  return (entry) => Math.sign(valueOf(entry) - Math.abs(Number(typed))) === sign;
}

const age = (unitInSeconds: number) => (call: Invocation, typed: string) =>
  comparing(typed, ({ info }) =>
    Math.floor((call.context.nowEpochSeconds - info.modifiedAtEpochSeconds) / unitInSeconds),
  );

const wildcard =
  (part: (name: string) => string, flags: string) =>
  (call: Invocation, glob: string): Test =>
  ({ name }) =>
    matchesWildcard(call, glob, part(name), flags);

const owner =
  (database: 'passwd' | 'group') =>
  (call: Invocation, typed: string): Test => {
    const id = new Accounts(call, database).idOf(typed);
    if (id === undefined)
      throw new ToolError(`'${typed}' is not the name of a known ${database === 'group' ? 'group' : 'user'}`);
    return ({ info }) => (database === 'group' ? info.gid : info.uid) === id;
  };

/** The tests that take one argument. */
const TESTS: Readonly<Record<string, (call: Invocation, typed: string) => Test>> = lookupTable({
  '-name': wildcard(baseName, ''),
  '-iname': wildcard(baseName, 'i'),
  '-path': wildcard(String, ''),
  '-wholename': wildcard(String, ''),
  '-ipath': wildcard(String, 'i'),
  '-user': owner('passwd'),
  '-group': owner('group'),
  '-uid': (_, typed) => comparing(typed, ({ info }) => info.uid),
  '-gid': (_, typed) => comparing(typed, ({ info }) => info.gid),
  '-mtime': age(86_400),
  '-mmin': age(60),
  '-newer':
    (call, typed) =>
    ({ info }) =>
      info.modifiedAtEpochSeconds > call.stat(typed).modifiedAtEpochSeconds,
  '-type': (_, typed) => {
    if (!/^[fdlcbps](?:,[fdlcbps])*$/.test(typed)) throw new ToolError(`Unknown argument to -type: ${typed}`);
    return (entry) => typed.includes(typeLetter(entry));
  },
  '-size': (_, typed) => {
    const unit = SIZE_UNITS[typed.slice(-1)] ?? 512;
    return comparing(typed.replace(/[cbkMG]$/, ''), ({ info }) => Math.ceil(info.sizeInBytes / unit));
  },
  '-perm': (call, typed) => {
    const bits = parseMode(call, typed.replace(/^[-/]/, ''))(0, false);
    if (typed.startsWith('/')) return ({ info }) => bits === 0 || (info.mode & bits) !== 0;
    return ({ info }) => (typed.startsWith('-') ? info.mode & bits : info.mode) === bits;
  },
});

/** Parses the expression into one test, and holds the state that its options and actions share. */
class Finder {
  private readonly call: Invocation;
  private readonly words: string[];
  private readonly batches: { readonly argv: readonly string[]; readonly names: string[] }[] = [];
  private readonly test: Test;
  private depths = { min: 0, max: Number.POSITIVE_INFINITY };
  private root = '';
  private hasAction = false;
  private isDepthFirst = false;
  private isPruned = false;
  private hasQuit = false;

  constructor(call: Invocation, words: readonly string[]) {
    this.call = call;
    this.words = words.toReversed();
    const test = words.length === 0 ? () => true : this.alternatives(0);
    if (this.words.length > 0) throw new ToolError("invalid expression; you have too many ')'");
    const print = this.hasAction ? () => true : this.printer('\n');
    this.test = (entry) => test(entry) && print(entry);
  }

  search(roots: readonly string[], follows: 'all' | 'operand' | undefined): void {
    const { call, depths } = this;
    const visit = (entry: Entry) => !this.hasQuit && entry.depth >= depths.min && this.test(entry);
    const enter = (entry: Entry) => {
      this.isPruned = false;
      if (!this.isDepthFirst) visit(entry);
      return !this.isPruned && !this.hasQuit && entry.depth < depths.max;
    };
    for (const root of roots) {
      this.root = root;
      walk(call, root, {
        follows,
        errorPrefix: "'%s'",
        enter,
        leave: (entry) => this.isDepthFirst && visit(entry),
      });
    }
    for (const { argv, names } of this.batches)
      if (names.length > 0 && call.run([...argv, ...names]) !== 0) call.exitCode = 1;
  }

  private accept(...words: readonly string[]): boolean {
    return words.includes(this.words.at(-1) ?? '') && this.words.pop() !== undefined;
  }

  private argument(of: string): string {
    const word = this.words.pop();
    if (word === undefined) throw new ToolError(`missing argument to \`${of}'`);
    return word;
  }

  private alternatives(depth: number): Test {
    const rows: Test[][] = [];
    do {
      const row = [this.factor(depth)];
      while (this.accept('-a', '-and') || ![')', '-o', '-or'].includes(this.words.at(-1) ?? ')'))
        row.push(this.factor(depth));
      rows.push(row);
    } while (this.accept('-o', '-or'));
    return (entry) => {
      for (const row of rows) this.call.spendBytes(16 * row.length);
      return rows.some((row) => row.every((test) => test(entry)));
    };
  }

  private factor(depth: number): Test {
    checkDepth(depth);
    if (this.accept('!', '-not')) {
      const test = this.factor(depth + 1);
      return (entry) => !test(entry);
    }
    if (this.accept('(')) {
      const test = this.alternatives(depth + 2);
      if (!this.accept(')')) throw new ToolError("invalid expression; expected ')'");
      return test;
    }
    const word = this.words.pop();
    if (word === undefined) throw new ToolError('invalid expression');
    return TESTS[word]?.(this.call, this.argument(word)) ?? this.primary(word);
  }

  private primary(word: string): Test {
    const { call } = this;
    const { files } = call;
    switch (word) {
      case '-maxdepth':
      case '-mindepth': {
        const typed = this.argument(word);
        if (!/^\d+$/.test(typed))
          throw new ToolError(`Expected a positive decimal integer argument to ${word}, but got '${typed}'`);
        this.depths = { ...this.depths, [word.slice(1, 4)]: Number(typed) };
        return () => true;
      }
      case '-depth':
        this.isDepthFirst = true;
        return () => true;
      case '-true':
      case '-false':
        return () => word === '-true';
      case '-empty':
        return ({ name, info }) =>
          info.type === 'directory'
            ? files.can('read', call.path(name)) && files.list(call.path(name)).length === 0
            : info.type === 'file' && info.sizeInBytes === 0;
      case '-readable':
      case '-writable':
      case '-executable':
        return ({ name }) =>
          files.can(
            word === '-readable' ? 'read' : word === '-writable' ? 'write' : 'execute',
            call.path(name),
          );
      case '-prune':
        return () => (this.isPruned = true);
      case '-quit':
        return () => !(this.hasQuit = true);
      default:
        this.hasAction = true;
        return this.action(word);
    }
  }

  private action(word: string): Test {
    const { call } = this;
    if (word === '-print' || word === '-print0') return this.printer(word === '-print' ? '\n' : '\0');
    if (word === '-exec') return this.command();
    if (word === '-printf' && call.isGnu) return this.formatter(unescapeText(this.argument(word)));
    if (word === '-delete') {
      this.isDepthFirst = true;
      return ({ name }) =>
        name === '.' ||
        call.succeeds(`cannot delete '${name}'`, () => call.files.remove(call.path(name)), name);
    }
    if (NOT_SIMULATED.includes(word)) throw notSimulated(word);
    const gnuMessage = word.startsWith('-')
      ? `unknown predicate \`${word}'`
      : `paths must precede expression: \`${word}'`;
    throw new ToolError(call.wording(gnuMessage, `unrecognized: ${word}`));
  }

  private printer(end: string): Test {
    return ({ name }) => {
      this.call.out(name + end);
      return true;
    };
  }

  private formatter(format: string): Test {
    return (entry) => {
      const { name, info, depth } = entry;
      const { a = '', A = '', U = '', G = '' } = statFields(this.call, name, info);
      printFields(
        this.call,
        format,
        lookupTable<string | number>({
          p: name,
          f: baseName(name),
          h: directoryName(name),
          P: name.slice(joinPath(this.root, '').length),
          d: depth,
          s: info.sizeInBytes,
          y: typeLetter(entry),
          m: a,
          M: A,
          u: U === 'UNKNOWN' ? info.uid : U,
          g: G === 'UNKNOWN' ? info.gid : G,
          U: info.uid,
          G: info.gid,
          '%': '%',
        }),
      );
      return true;
    };
  }

  private command(): Test {
    const argv: string[] = [];
    for (
      let word = this.argument('-exec');
      word !== ';' || argv.length === 0;
      word = this.argument('-exec')
    ) {
      if (word === '+' && argv.at(-1) === '{}') {
        const names: string[] = [];
        this.batches.push({ argv: argv.slice(0, -1), names });
        return ({ name }) => names.push(name) > 0;
      }
      argv.push(word);
    }
    return ({ name }) => this.call.run(argv.map((word) => word.replaceAll('{}', () => name))) === 0;
  }
}

export const find: Tool = defineTool({}, (call) => {
  const [first = ''] = call.operands;
  const words = call.operands.slice(/^-[HLP]$/.test(first) ? 1 : 0);
  const start = words.findIndex((word) => /^(?:-.|[!(]$)/.test(word));
  const roots = start < 0 ? words : words.slice(0, start);
  const follows = first === '-L' ? 'all' : first === '-H' ? 'operand' : undefined;
  new Finder(call, words.slice(roots.length)).search(roots.length === 0 ? ['.'] : roots, follows);
});
