/** Searches a branch for a message number, time, revision, bookmark or word. */
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { UserBookmark } from '../../storage/user-bookmark.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** Somewhere to go: an instant, and why it was found. */
export type GoToResult =
  | { readonly kind: 'time'; readonly atUs: number }
  | { readonly kind: 'message'; readonly atUs: number; readonly n: number; readonly event: TraceEvent }
  | { readonly kind: 'revision'; readonly atUs: number; readonly n: number; readonly member: string }
  | { readonly kind: 'version'; readonly atUs: number; readonly n: number; readonly event: TraceEvent }
  | { readonly kind: 'mark'; readonly atUs: number; readonly name: string }
  | { readonly kind: 'event'; readonly atUs: number; readonly event: TraceEvent };

export interface GoToContext {
  readonly trace: TraceWindow;
  /** The playhead: messages are counted from the last action before it, and what lies near it is found first. */
  readonly us: number;
  readonly etcd: readonly string[];
  readonly marks: readonly UserBookmark[];
  /** The end of the run, if the trace's window ends before it. */
  readonly playedToUs?: number;
}

const FOUND_MAX = 12;
/** A time that is not computed yet is computed on the way there, up to an hour ahead. */
export const AHEAD_MAX_IN_US = 3_600_000_000;

/** Everything a line may mean: as a number, as a time, as a word in what is known of the branch. */
export function findGoToResults(line: string, scene: GoToContext): readonly GoToResult[] {
  const text = line.trim().toLowerCase();
  if (text === '') return scene.marks.map(({ atUs, name }) => ({ kind: 'mark', atUs, name }));
  const found: GoToResult[] = [];
  if (/^\d+$/.test(text)) found.push(...byNumber(Number(text), scene));
  const atUs = parseTimeInput(text);
  if (atUs !== null && atUs <= Math.max(scene.trace.frontierUs, scene.playedToUs ?? 0) + AHEAD_MAX_IN_US)
    found.push({ kind: 'time', atUs });
  for (const { atUs: markedUs, name } of scene.marks)
    if (name.toLowerCase().includes(text)) found.push({ kind: 'mark', atUs: markedUs, name });
  // One or two digits are in the name of nearly everything.
  const words = /^\d{1,2}$/.test(text) && found.length > 0 ? [] : byWord(text, scene);
  return [...found, ...words].slice(0, FOUND_MAX);
}

const UNITS: Readonly<Record<string, number>> = { s: 1e6, ms: 1e3, us: 1, µs: 1, min: 6e7, m: 6e7, '': 1e6 };

/** `40`, `12.5s`, `12 500ms`, `1:34.5` (minutes and seconds), `18.012 000` as the clock shows it; null if it is no time. */
export function parseTimeInput(text: string): number | null {
  const clock = /^(\d+):([0-5]?\d(?:\.\d+)?)$/.exec(text);
  if (clock !== null) return Math.round(Number(clock[1]) * 6e7 + Number(clock[2]) * 1e6);
  const plain = /^(\d[\d ]*(?:\.[\d ]+)?)(s|ms|us|µs|min|m|)$/.exec(text.replace(/ (?=[a-zµ])/, ''));
  if (plain === null) return null;
  return Math.round(Number((plain[1] ?? '').replaceAll(' ', '')) * (UNITS[plain[2] ?? ''] ?? 1e6));
}

function byNumber(n: number, { trace, us, etcd }: GoToContext): readonly GoToResult[] {
  const found: GoToResult[] = [];
  const message = nthMessage(trace, us, n);
  if (message !== undefined) found.push({ kind: 'message', n, atUs: middleOf(message), event: message });
  const version = trace.events.find((event) => event.kind === 'object' && event.resourceVersion === n);
  if (version !== undefined) found.push({ kind: 'version', n, atUs: version.atUs, event: version });
  const revision = firstRevision(trace, etcd, n);
  if (revision !== null) found.push({ kind: 'revision', n, ...revision });
  return found;
}

/** The n-th message that a person follows since the last action before `us`, as the numbers on tokens count them. */
export function nthMessage(trace: TraceWindow, us: number, n: number): HopEvent | undefined {
  const action = trace.notes.findLast((note) => note.code === 'root.action' && note.atUs <= us);
  const fromUs = action?.atUs ?? 0;
  let count = 0;
  for (const hop of trace.hops) {
    if (hop.atUs < fromUs || hop.background) continue;
    count += 1;
    if (count === n) return hop;
  }
  return undefined;
}

/** Where a member's store first held a revision that it had not held before. */
function firstRevision(
  trace: TraceWindow,
  etcd: readonly string[],
  n: number,
): { readonly atUs: number; readonly member: string } | null {
  let first: { readonly atUs: number; readonly member: string } | null = null;
  for (const member of etcd) {
    const reached = trace.firstTurnOf(member, ({ detail }) => detail.kind === 'etcd' && detail.revision >= n);
    if (reached !== undefined && (first === null || reached.atUs < first.atUs))
      first = { atUs: reached.atUs, member };
  }
  return first;
}

/** What people wait for before what goes on all the time; what comes next before what was; the nearest first. */
function byWord(text: string, { trace, us }: GoToContext): readonly GoToResult[] {
  const background = trace.events.filter((event) => event.background);
  const found: GoToResult[] = [];
  for (const events of [trace.foreground, background]) {
    const later = events.filter((event) => event.atUs > us);
    const earlier = events.filter((event) => event.atUs <= us).reverse();
    for (const event of [...later, ...earlier]) {
      if (found.length === FOUND_MAX) return found;
      if (searchableText(event).includes(text)) found.push({ kind: 'event', atUs: instantOf(event), event });
    }
  }
  return found;
}

/** What of an event can be searched. */
function searchableText(event: TraceEvent): string {
  switch (event.kind) {
    case 'hop':
      return `${event.verb} ${event.label} ${event.subject} ${event.from} ${event.to}`.toLowerCase();
    case 'phase':
      return `${event.part} ${event.chart} ${event.subject} ${event.to}`.toLowerCase();
    case 'object':
      return `${event.key} ${event.verb} ${event.manager}`.toLowerCase();
    case 'log':
      return event.text.toLowerCase();
    case 'note':
      return `${event.code} ${Object.values(event.params).join(' ')}`.toLowerCase();
  }
}

const middleOf = (hop: HopEvent): number => hop.atUs + Math.floor((hop.dueAtUs - hop.atUs) / 2);
const instantOf = (event: TraceEvent): number => (event.kind === 'hop' ? middleOf(event) : event.atUs);
