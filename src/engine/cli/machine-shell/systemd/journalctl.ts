/** `journalctl`: the journals of the machine's services. */
import { flagValue, type Flags, getopt } from '../../../../base/getopt.ts';
import { parseSeconds, timeText } from '../../../../kube/notation/time.ts';
import {
  fail,
  flushAndRestart,
  print,
  type Program,
  type ProgramContext,
  sleep,
  type Subroutine,
} from '../program.ts';
import { formatRow, type JournalRow, rowsOf } from './journal.ts';
import { findServices, type Service, unitNameOf } from './units.ts';

const SECOND = 1_000_000;
const FOLLOW_IN_US = SECOND;
const TAIL_LINES = 10;
/** `-e` jumps to the end in a pager. There is none, so it prints about a screenful. */
const PAGER_END_LINES = 40;

const LONG_FLAGS = {
  unit: 'u:',
  lines: 'n:',
  since: 'S:',
  until: 'U:',
  output: 'o:',
  follow: 'f',
  reverse: 'r',
  'pager-end': 'e',
  catalog: 'x',
  boot: 'b',
  all: 'a',
  full: 'l',
  quiet: 'q',
  'no-pager': 'no-pager',
  utc: 'utc',
};

const UNITS_IN_SECONDS: readonly (readonly [RegExp, number])[] = [
  [/^(?:s|secs?|seconds?|)$/, 1],
  [/^(?:m|mins?|minutes?)$/, 60],
  [/^(?:h|hr|hours?)$/, 3600],
  [/^(?:d|days?)$/, 86_400],
];

/** The virtual time of `5 min ago`, `-1h`, `today`, `09:30` or `2027-01-04 09:30:00`. See systemd.time(7). */
function instantOf(text: string, { startedAtUs, epochSeconds }: ProgramContext): number | undefined {
  if (text === 'now') return startedAtUs;
  const [, sign, count, unit = '', ago] = /^(-)?(\d+) ?([a-z]*)( ago)?$/.exec(text) ?? [];
  const factor = UNITS_IN_SECONDS.find(([pattern]) => pattern.test(unit))?.[1];
  if ((sign ?? ago) !== undefined && factor !== undefined)
    return startedAtUs - Number(count) * factor * SECOND;
  const today = timeText(startedAtUs, epochSeconds).slice(0, 10);
  const isDay = text === 'today' || text === 'yesterday';
  const match = /^(\d{4}-\d\d-\d\d)? ?(?:(\d\d:\d\d)(:\d\d)?)?$/.exec(isDay ? today : text);
  if (match === null) return undefined;
  const [, day = today, time = '00:00', second = ':00'] = match;
  const seconds = parseSeconds(`${day}T${time}${second}Z`);
  if (seconds === undefined) return undefined;
  return (seconds - epochSeconds - (text === 'yesterday' ? 86_400 : 0)) * SECOND;
}

function usageError(flags: Flags, run: ProgramContext): string | undefined {
  const { unknown, missingValue, operands } = flags;
  if (unknown !== undefined) return `kube-orrery: journalctl ${unknown} is not simulated`;
  if (missingValue !== undefined)
    return `journalctl: option requires an argument -- '${missingValue.at(-1)}'`;
  if (operands[0] !== undefined) return `Failed to add match '${operands[0]}': Invalid argument`;
  const [lines = '0', output = 'short'] = [flagValue(flags, 'n'), flagValue(flags, 'o')];
  if (!/^(?:\d+|all)$/.test(lines)) return `Failed to parse lines '${lines}'`;
  if (output !== 'short' && output !== 'cat') return `kube-orrery: journalctl -o ${output} is not simulated`;
  const times = [flagValue(flags, 'S'), flagValue(flags, 'U')];
  const bad = times.find((time) => time !== undefined && instantOf(time, run) === undefined);
  return bad === undefined ? undefined : `Failed to parse timestamp: ${bad}`;
}

function tailOf(flags: Flags): number {
  const lines = flagValue(flags, 'n');
  if (lines !== undefined) return lines === 'all' ? Number.POSITIVE_INFINITY : Number(lines);
  if (flags.values.has('e')) return PAGER_END_LINES;
  return flags.values.has('f') && !flags.values.has('S') ? TAIL_LINES : Number.POSITIVE_INFINITY;
}

/** Merges the journals. Each of them marks the same boot. */
const merged = (rows: readonly JournalRow[]): readonly JournalRow[] =>
  rows
    .filter((row) => row.tag !== '' || row === rows.find(({ tag, atUs }) => tag === '' && atUs === row.atUs))
    .sort((a, b) => a.atUs - b.atUs);

function selectRows(services: readonly Service[], flags: Flags, run: ProgramContext): readonly JournalRow[] {
  const all = merged(services.flatMap((service) => rowsOf(service, run)));
  const limit = (flag: string) => {
    const text = flagValue(flags, flag);
    return text === undefined ? undefined : instantOf(text, run);
  };
  const [sinceUs = 0, untilUs = Number.POSITIVE_INFINITY] = [limit('S'), limit('U')];
  const rows = all
    .slice(flags.values.has('b') ? all.findLastIndex(({ tag }) => tag === '') + 1 : 0)
    .filter(({ atUs }) => atUs >= sinceUs && atUs <= untilUs);
  const tail = rows.slice(Math.max(0, rows.length - tailOf(flags)));
  return flags.values.has('r') ? tail.reverse() : tail;
}

/** While following: how many entries of each service have been printed. */
type Seen = Readonly<Record<string, number>>;

function newRows(services: readonly Service[], seen: Seen, run: ProgramContext): readonly JournalRow[] {
  return merged(
    services.flatMap((service) => {
      const { journal, written } = service.state;
      const count = written - (seen[service.name] ?? 0);
      return rowsOf(service, run, journal.slice(Math.max(0, journal.length - count)));
    }),
  );
}

function* printNotices(names: readonly string[]): Subroutine<void> {
  for (const name of names.filter((one) => one !== 'kubelet'))
    yield* print(`kube-orrery: the log of ${name} is not simulated; these are systemd's entries`, 'stderr');
}

export const journalctl: Program = function* readJournal(run) {
  const flags = getopt(run.args, 'u:n:S:U:o:frexbalq', LONG_FLAGS);
  const error = usageError(flags, run);
  if (error !== undefined) return yield* fail(error);
  const units = flags.values.get('u')?.map(unitNameOf);
  const services = yield* findServices(run, units ?? Object.keys(run.machine.services));
  const seen = run.memory as { readonly written: Seen; readonly isPrinted: boolean } | undefined;
  if (seen?.isPrinted) {
    yield* sleep(FOLLOW_IN_US);
    return yield* flushAndRestart({ ...seen, isPrinted: false });
  }
  const rows = seen === undefined ? selectRows(services, flags, run) : newRows(services, seen.written, run);
  const isCat = flagValue(flags, 'o') === 'cat';
  yield* print(rows.map((row) => (isCat ? row.message : formatRow(row, run))).join('\n'));
  if (seen === undefined && units !== undefined) yield* printNotices(services.map(({ name }) => name));
  if (flags.values.has('f')) {
    const written = Object.fromEntries(services.map(({ name, state }) => [name, state.written]));
    return yield* flushAndRestart({ written, isPrinted: true });
  }
  if (rows.length === 0 && !flags.values.has('q')) yield* print('-- No entries --');
  return 0;
};
