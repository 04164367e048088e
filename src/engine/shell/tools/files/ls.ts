import type { FileInfo } from '../../../os/files/file-system.ts';
import { orUndefined } from '../../../os/files/open.ts';
import type { Tool } from '../../tool.ts';
import { Accounts } from '../support/accounts.ts';
import { compareText, humanSize } from '../support/bytes.ts';
import { defineTool, type Invocation, notSimulated } from '../support/invocation.ts';
import { joinPath } from '../support/paths.ts';
import { formatTime } from '../support/time.ts';
import { modeText } from './modes.ts';
import { diskUsageInBytes, linkCount } from './stat.ts';

interface Row {
  readonly label: string;
  /** The path as typed. */
  readonly name: string;
  readonly info: FileInfo;
}

const TERMINAL_COLUMNS = 80;
const HALF_YEAR_IN_SECONDS = 15_778_476;

/** Lays names out down the columns. GNU fits each column to its names; BusyBox makes them all equally wide. */
function inColumns(call: Invocation, labels: readonly string[]): readonly string[] {
  const widthOf = (names: readonly string[]) =>
    names.reduce((most, name) => Math.max(most, name.length + 2), 0);
  for (let count = Math.min(labels.length, Math.floor(TERMINAL_COLUMNS / 3)); count > 1; count -= 1) {
    const height = Math.ceil(labels.length / count);
    const columns = Array.from({ length: Math.ceil(labels.length / height) }, (_, i) =>
      labels.slice(i * height, (i + 1) * height),
    );
    const widths = columns.map((names) => widthOf(call.isGnu ? names : labels));
    if (widths.reduce((sum, width) => sum + width, 0) > TERMINAL_COLUMNS + call.wording(1, 0)) continue;
    return Array.from({ length: height }, (_, row) =>
      columns
        .map((names, i) => (names[row] ?? '').padEnd(widths[i] ?? 0))
        .join('')
        .trimEnd(),
    );
  }
  return labels;
}

class Listing {
  private readonly call: Invocation;
  private readonly isLong: boolean;
  private readonly users: Accounts;
  private readonly groups: Accounts;
  private hasPrinted = false;

  constructor(call: Invocation) {
    this.call = call;
    this.isLong = call.has('l', 'n', 'g', 'o', 'full-time');
    this.users = new Accounts(call, 'passwd');
    this.groups = new Accounts(call, 'group');
  }

  operands(names: readonly string[]): void {
    const { call } = this;
    const follows = call.has('L', 'H') || !(this.isLong || call.has('d', 'F'));
    const found = names.flatMap((name) =>
      this.row(name, name, follows && (call.isDirectory(name) || call.has('L', 'H'))),
    );
    const rows = this.sorted(found);
    const isOpened = ({ info }: Row) => info.type === 'directory' && !call.has('d');
    this.print(
      rows.filter((row) => !isOpened(row)),
      rows,
    );
    for (const { name } of rows.filter(isOpened)) this.directory(name, names.length > 1 || call.has('R'));
  }

  private row(label: string, name: string, follows: boolean): readonly Row[] {
    const info = this.call.attempt(`cannot access '${name}'`, () => this.call.stat(name, follows), name);
    return info === undefined ? [] : [{ label, name, info }];
  }

  private sorted(rows: readonly Row[]): readonly Row[] {
    const key = this.call.lastOf('tS');
    const valueOf = ({ info }: Row) =>
      key === 'S' ? info.sizeInBytes : key === 't' ? info.modifiedAtEpochSeconds : 0;
    const sorted = rows.toSorted((a, b) => valueOf(b) - valueOf(a) || compareText(a.label, b.label));
    return this.call.has('r') ? sorted.reverse() : sorted;
  }

  private directory(name: string, hasHeading: boolean): void {
    const { call } = this;
    const names = call.attempt(
      `cannot open directory '${name}'`,
      () => call.files.list(call.path(name)),
      `can't open '${name}'`,
    );
    if (names === undefined) return;
    if (hasHeading) call.out(`${this.hasPrinted ? '\n' : ''}${name}:\n`);
    const shown = names.filter((child) => call.has('a', 'A') || !child.startsWith('.'));
    const labels = call.lastOf('aA') === 'a' ? ['.', '..', ...shown] : shown;
    const rows = this.sorted(
      labels.flatMap((label) => this.row(label, joinPath(name, label), call.has('L') || label === '.')),
    );
    const total = rows.reduce((sum, { info }) => sum + diskUsageInBytes(info), 0);
    if (this.isLong)
      call.out(
        `total ${call.has('h') ? humanSize(total, call.isGnu).replace(call.wording('', '.0'), '') : total / 1024}\n`,
      );
    this.print(rows, rows);
    this.hasPrinted = true;
    if (!call.has('R')) return;
    for (const row of rows)
      if (row.info.type === 'directory' && !/^\.\.?$/.test(row.label)) this.directory(row.name, true);
  }

  /** `aligned` are the rows that decide the widths of the columns. */
  private print(rows: readonly Row[], aligned: readonly Row[]): void {
    const { call } = this;
    this.hasPrinted ||= rows.length > 0;
    if (this.isLong) return this.printLong(rows, aligned);
    const labels = rows.map(({ label, info }) => label + this.indicator(info));
    const layout = call.lastOf('1C') ?? (call.context.isStdoutTerminal ? 'C' : '1');
    call.outLines(layout === 'C' ? inColumns(call, labels) : labels);
  }

  private indicator(info: FileInfo | undefined): string {
    if (info?.type === 'directory') return this.call.has('F', 'p') ? '/' : '';
    if (info === undefined || !this.call.has('F')) return '';
    if (info.type === 'symlink') return '@';
    return info.type === 'file' && info.mode & 0o111 ? '*' : '';
  }

  private cells({ name, info }: Row): readonly string[] {
    const { call } = this;
    const labelOf = (accounts: Accounts, id: number) => (call.has('n') ? String(id) : accounts.labelOf(id));
    return [
      String(linkCount(call, name, info)),
      labelOf(this.users, info.uid),
      labelOf(this.groups, info.gid),
      call.has('h') ? humanSize(info.sizeInBytes, call.isGnu) : String(info.sizeInBytes),
    ];
  }

  private printLong(rows: readonly Row[], aligned: readonly Row[]): void {
    const { call } = this;
    const table = new Map(aligned.map((row) => [row, this.cells(row)]));
    const fitted = [0, 1, 2, 3].map((i) =>
      [...table.values()].reduce((most, cells) => Math.max(most, cells[i]?.length ?? 0), 0),
    );
    const widths = call.wording(fitted, [4, 8, 8, call.has('h') ? 7 : 9]);
    for (const row of rows) {
      const cells = (table.get(row) ?? []).map((cell, i) => {
        const isLeftAligned = (i === 1 || i === 2) && !(call.isGnu && /^\d+$/.test(cell));
        return isLeftAligned ? cell.padEnd(widths[i] ?? 0) : cell.padStart(widths[i] ?? 0);
      });
      const shown = cells.filter((_, i) => !(i === 1 && call.has('g')) && !(i === 2 && call.has('o')));
      call.out(
        `${modeText(row.info)} ${shown.join(' ')} ${this.time(row.info)} ${row.label}${this.suffix(row)}\n`,
      );
    }
  }

  private time({ modifiedAtEpochSeconds }: FileInfo): string {
    const { call } = this;
    const age = call.context.nowEpochSeconds - modifiedAtEpochSeconds;
    const short = age >= 0 && age < HALF_YEAR_IN_SECONDS ? '%b %e %R' : '%b %e  %Y';
    return formatTime(
      call.has('full-time') ? call.wording('%F %T.%N %z', '%F %T %z') : short,
      modifiedAtEpochSeconds,
    );
  }

  private suffix({ name, info }: Row): string {
    const { call } = this;
    if (info.type !== 'symlink') return this.indicator(info);
    const target = call.has('F') ? orUndefined(() => call.stat(name)) : undefined;
    return ` -> ${call.files.readLink(call.path(name))}${this.indicator(target)}`;
  }
}

export const ls: Tool = defineTool(
  {
    short: 'lngoaAdRrtSh1CFpLH',
    long: `all=a almost-all=A directory=d recursive=R reverse=r human-readable=h numeric-uid-gid=n classify=F
      dereference=L full-time color::`,
    notSimulated: 'bBcDfGiIkmNqQsTuUvwxXZ',
    gnuOnly: 'o',
  },
  (call) => {
    if (call.value('color') === 'always') throw notSimulated('--color=always');
    new Listing(call).operands(call.operands.length === 0 ? ['.'] : call.operands);
    return call.exitCode * call.wording(2, 1);
  },
);
