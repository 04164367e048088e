import { escapePattern } from '../../../../base/pattern/dialects.ts';
import type { Match, Pattern } from '../../../../base/pattern/pattern.ts';
import { fromPosix } from '../../../../base/pattern/posix.ts';
import { FileError } from '../../../os/files/file-system.ts';
import type { Tool } from '../../tool.ts';
import { defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { baseName } from '../support/paths.ts';
import { compileOrFail, isMatch, matchesWildcard, posixFlags, search } from '../support/patterns.ts';
import { walk } from '../support/walk.ts';

function compile(call: Invocation, typed: string): Pattern {
  const syntax = call.lastOf('EFGP') ?? call.context.name[0]?.toUpperCase();
  call.spend(typed.length);
  let source = typed;
  if (syntax === 'F') source = escapePattern(typed);
  else if (syntax !== 'P') source = fromPosix(typed, { isExtended: syntax === 'E', tool: 'grep' });
  else {
    // `\K` drops what came before it from the match; `foundIn` cuts there.
    source = typed.replace(/\\[^]/g, (escape) => (escape === '\\K' ? '(?<K>)' : escape));
    const [unknown] = /\\[pPQhHRXG]/.exec(typed.replaceAll('\\\\', '')) ?? [];
    if (unknown !== undefined) throw notSimulated(`${unknown} in a pattern`);
  }
  const flags = (call.has('i') ? 'i' : '') + (syntax === 'P' ? '' : `s${posixFlags(source)}`);
  if (call.has('x')) source = `^(?:${source})$`;
  else if (call.has('w')) source = `(?<!\\w)(?:${source})(?!\\w)`;
  return compileOrFail(call, source, flags, typed);
}

/** The parts of a line that `-o` prints. */
function foundIn(call: Invocation, patterns: readonly Pattern[], line: string): readonly string[] {
  const spanOf = ({ groupNames }: Pattern, { start, end, offsets }: Match) =>
    [Math.max(start, offsets[2 * groupNames.indexOf('K')] ?? 0), end] as const;
  const spans = patterns.flatMap((pattern) =>
    search(call, pattern, line).map((match) => spanOf(pattern, match)),
  );
  let printedUpTo = 0;
  return spans
    .sort((a, b) => a[0] - b[0] || b[1] - a[1])
    .flatMap(([start, end]) => {
      if (start < printedUpTo || start === end) return [];
      printedUpTo = end;
      return [line.slice(start, end)];
    });
}

class Search {
  hasMatched = false;
  private readonly call: Invocation;
  private readonly patterns: readonly Pattern[];
  private readonly lineEnd: string;
  private hasPrinted = false;

  constructor(call: Invocation, patterns: readonly Pattern[]) {
    this.call = call;
    this.patterns = patterns;
    this.lineEnd = call.has('z') ? '\0' : '\n';
  }

  file(typed: string, name: string, showsName: boolean): void {
    const { call } = this;
    const text = this.read(typed);
    if (text === undefined) return;
    const isBinary = call.isGnu && !call.has('a', 'z') && text.includes('\0');
    const lines = isBinary && call.has('I') ? [] : call.lines(text, this.lineEnd);
    const hits = this.hitsIn(lines);
    this.hasMatched ||= hits.length > 0;
    const listing = call.lastOf('lL');
    if (call.has('q')) return;
    if (listing !== undefined)
      call.outLines(hits.length > 0 === (listing === 'l') ? [name] : [], call.has('Z') ? '\0' : '\n');
    else if (call.has('c')) call.out(`${showsName ? `${name}:` : ''}${hits.length}\n`);
    else if (!isBinary) this.print(lines, hits, showsName ? name : undefined);
    else if (hits.length > 0) call.warn(`${name}: binary file matches`, call.exitCode);
  }

  private read(typed: string): string | undefined {
    const { call } = this;
    if (!call.has('s')) return call.tryRead(typed);
    try {
      return call.read(typed);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      call.exitCode = call.failureCode;
      return undefined;
    }
  }

  private hitsIn(lines: readonly string[]): readonly number[] {
    const { call, patterns } = this;
    const [max, isInverted] = [call.count('m') ?? lines.length, call.has('v')];
    const hits: number[] = [];
    for (let i = 0; i < lines.length && hits.length < max; i += 1)
      if (patterns.some((pattern) => isMatch(call, pattern, lines[i] as string)) !== isInverted) hits.push(i);
    return hits;
  }

  private print(lines: readonly string[], hits: readonly number[], name: string | undefined): void {
    const { call } = this;
    const [before = 0, after = 0] = ['B', 'A'].map((side) => call.count(side) ?? call.count('C'));
    const separates =
      call.wording(call.has('A', 'B', 'C'), before + after > 0) && !call.has('no-group-separator');
    const isHit = new Set(hits);
    let next = -1;
    for (const hit of hits) {
      const from = Math.max(hit - before, next, 0);
      if (separates && this.hasPrinted && from > next) call.out('--\n');
      this.hasPrinted = true;
      next = Math.min(hit + after + 1, lines.length);
      for (let i = from; i < next; i += 1) this.printLine(lines[i] as string, i + 1, isHit.has(i), name);
    }
  }

  private printLine(line: string, number: number, isHit: boolean, name: string | undefined): void {
    const { call } = this;
    const mark = isHit ? ':' : '-';
    const prefix = (name === undefined ? '' : name + mark) + (call.has('n') ? number + mark : '');
    const parts = call.has('o') ? foundIn(call, this.patterns, line) : [line];
    call.outLines(
      parts.map((part) => prefix + part),
      this.lineEnd,
    );
  }
}

function patternsOf(call: Invocation): readonly string[] {
  const [first] = call.operands;
  if (!call.has('e', 'f')) {
    if (first === undefined) throw new ToolError('usage: grep [OPTION]... PATTERNS [FILE]...');
    return first.split('\n');
  }
  const fromFiles = call.values('f').flatMap((name) => call.lines(call.tryRead(name) ?? ''));
  return [...call.values('e').flatMap((text) => text.split('\n')), ...fromFiles];
}

function searchTree(
  call: Invocation,
  found: Search,
  root: string | undefined,
  showsName: (depth: number) => boolean,
): void {
  const isNamedBy = (option: string, name: string) =>
    call.values(option).some((glob) => matchesWildcard(call, glob, baseName(name)));
  walk(call, root ?? '.', {
    follows: call.has('R') ? 'all' : 'operand',
    errorPrefix: '%s',
    enter: ({ name, info, depth }) => {
      if (info.type === 'directory') return depth === 0 || !isNamedBy('exclude-dir', name);
      const isWanted = (!call.has('include') || isNamedBy('include', name)) && !isNamedBy('exclude', name);
      const shown = root === undefined && call.isGnu ? name.slice(2) : name;
      if (info.type === 'file' && isWanted) found.file(name, shown, showsName(depth));
      return false;
    },
  });
}

export const grep: Tool = defineTool(
  {
    short: 'e:f:m:A:B:C:EFGPivwxcnoqslLhHrRaIzZ',
    long: `regexp=e file=f max-count=m after-context=A before-context=B context=C extended-regexp=E fixed-strings=F
      basic-regexp=G perl-regexp=P ignore-case=i invert-match=v word-regexp=w line-regexp=x count=c line-number=n
      only-matching=o quiet=q silent=q no-messages=s files-with-matches=l files-without-match=L no-filename=h
      with-filename=H recursive=r text=a null=Z null-data=z include: exclude: exclude-dir: color:: colour::
      line-buffered no-group-separator`,
    numeric: 'C',
    notSimulated: 'bdDTUV',
    gnuOnly: 'GPZ',
    failureCode: 2,
  },
  (call) => {
    if ((call.value('color') ?? call.value('colour')) === 'always') throw notSimulated('--color=always');
    const found = new Search(
      call,
      patternsOf(call).map((typed) => compile(call, typed)),
    );
    const names = call.operands.slice(call.has('e', 'f') ? 0 : 1);
    const naming = call.lastOf('hH');
    const showsName = (depth: number) =>
      naming === undefined ? names.length > 1 || depth > 0 : naming === 'H';
    for (const name of names.length === 0 ? [undefined] : names) {
      if (call.has('r', 'R') && name !== '-') searchTree(call, found, name, showsName);
      else
        found.file(name ?? '-', (name ?? '-') === '-' ? '(standard input)' : (name as string), showsName(0));
      if (found.hasMatched && call.has('q')) return 0;
    }
    return call.exitCode || Number(!found.hasMatched);
  },
);
