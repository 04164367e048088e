import type { EventId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
import type { HopEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import { templateOf } from '../../kit/catalog.ts';
import { placesOf } from '../../kit/template.ts';
import type { Beat, Ending } from '../beat.ts';
import { lineOfEvent } from '../caption-events.ts';
import { aboutOf } from '../caption-words.ts';
import type { Depth } from '../state.ts';
import type { TraceWindow } from '../trace-window.ts';
import { Cluster } from './cluster.ts';
import { BASICS, CHAPTERS, chapterOf, isTold, type Moment, wayOf } from './moments.ts';
import { copyOf, type Run } from './run.ts';

type Params = Readonly<Record<string, string | number>>;

/** What is said at a moment. `untilUs`: when what it speaks of is over, so that a step can stand in its middle. */
export interface Said {
  readonly moment: Moment;
  /** For moments that may come several times in a run, each under a name of its own. */
  readonly name?: string;
  /** Words of its own, at every depth. Without them the moment is told in plain words at Story, and below it as the caption of its event. */
  readonly text?: string;
  /** Words of its own for the second sentence alone. */
  readonly why?: string;
  readonly params?: Params;
  readonly lights: readonly string[];
  readonly subject: string;
  readonly event: EventId;
  readonly atUs: number;
  readonly untilUs: number;
  /** Stands so long after its beginning, instead of in its middle: something else begins soon. */
  readonly standInUs?: number;
}

/** What is known ahead (a stage's begin) and told when its instant has come. */
export interface Later {
  readonly run: EventId;
  /** Whose work it is: if it breaks, nothing comes of it. */
  readonly part: string;
  readonly said: Said;
}

/** What the story has learned up to an event. */
export interface Memory {
  readonly runs: Map<EventId, Run>;
  readonly cluster: Cluster;
  /** By time. */
  later: readonly Later[];
  /** What was explained once and need not be again. */
  readonly explained: Set<Moment>;
  /** Run in progress or last in each terminal session, and of each start of a real kubectl. */
  readonly terminals: Map<string, EventId>;
  /** Run of those who send requests from outside, or 0. */
  traffic: EventId;
  /** Run of the fault that cost etcd its leader, or 0. */
  leaderless: EventId;
  /** When something was last healed. */
  healedAtUs: number;
  /** No run has been quiet for long before this instant. */
  quietAtUs: number;
}

export function newMemory(): Memory {
  return {
    runs: new Map(),
    cluster: new Cluster(),
    later: [],
    explained: new Set(),
    terminals: new Map(),
    traffic: 0,
    leaderless: 0,
    healedAtUs: -1,
    quietAtUs: 0,
  };
}

export function copyOfMemory(memory: Memory): Memory {
  return {
    ...memory,
    runs: new Map([...memory.runs].map(([root, run]) => [root, copyOf(run)])),
    cluster: new Cluster(memory.cluster),
    terminals: new Map(memory.terminals),
    explained: new Set(memory.explained),
  };
}

/** What rules work with: the trace up to the event, what is known, and what was said. */
export interface Telling {
  readonly trace: TraceWindow;
  readonly depth: Depth;
  memory: Memory;
  readonly beats: Beat[];
}

/** A step stands in the middle of what is told, but never so late that what follows has to wait for it. */
const STAND_MAX_IN_US = 50_000;

/** When an event is over, as far as it is known on its beginning. */
export function endOf(event: TraceEvent): number {
  if (event.kind === 'hop') return event.dueAtUs;
  return event.kind === 'phase' ? (event.untilUs ?? event.atUs) : event.atUs;
}

/** True if the catalog has a text of this name. */
export function isWritten(name: string): boolean {
  return templateOf(`captions.story.${name}.what`, 'en') !== undefined;
}

/** True if the catalog has a second sentence of this name. */
export const hasWhy = (name: string): boolean => templateOf(`captions.story.${name}.why`, 'en') !== undefined;

/** Says a moment of a run once, if this depth tells it. */
export function say(telling: Telling, run: Run, said: Said): void {
  const { moment, name = moment } = said;
  const { depth, memory } = telling;
  if (!isTold(moment, depth) || run.said.has(name) || (depth === 1 && memory.explained.has(moment))) return;
  const way = wayOf(moment);
  if (way !== undefined) {
    const hero = run.heroes.get(way) ?? said.subject;
    run.heroes.set(way, hero);
    if (said.subject !== hero) return;
  }
  if (!add(telling, run, said, chapterOf(moment))) return;
  run.said.add(name);
  // Something moves again: it may wait anew.
  if (run.ending === 'waits') run.ending = '';
  memory.quietAtUs = Math.min(memory.quietAtUs, said.atUs);
  if (BASICS.has(moment)) memory.explained.add(moment);
}

/** What a rule says otherwise than its event would. */
export type Extra = Partial<Omit<Said, 'moment'>>;

/** Says a moment of a message, with both ends and the message itself lit. */
export function sayHop(telling: Telling, run: Run, hop: HopEvent, moment: Moment, extra: Extra = {}): void {
  say(telling, run, {
    moment,
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    lights: [`hop:${hop.id}`, hop.from, hop.to],
    subject: hop.subject,
    params: { object: aboutOf(hop.subject, hop.label) },
    ...extra,
  });
}

/** Below this, an event is said only while nothing else is (leases, Events). */
const WORTH_SAYING = 30;
/** Says what an event is, if it is worth it: at Wire no sentence is left out until the run has ended, but none comes a third time. */
export function sayEvent(telling: Telling, run: Run, event: HopEvent | PhaseEvent): void {
  if (run.kind !== 'line' || run.ending !== '') return;
  const { rule, weight } = lineOfEvent(telling.trace, event);
  if (weight < WORTH_SAYING || run.said.has(`${rule} again`)) return;
  run.said.add(run.said.has(`${rule} once`) ? `${rule} again` : `${rule} once`);
  const ends = event.kind === 'hop' ? [`hop:${event.id}`, event.from, event.to] : [event.part];
  add(
    telling,
    run,
    {
      atUs: event.atUs,
      untilUs: endOf(event),
      event: event.id,
      lights: ends,
      subject: event.kind === 'hop' ? event.subject : '',
    },
    run.chapter,
  );
}

/** Says a moment when its time has come. */
export function later(telling: Telling, entry: Later): void {
  const { memory } = telling;
  memory.later = [...memory.later, entry].sort((a, b) => a.said.atUs - b.said.atUs);
}

/** The last sentence of a run, or of its wait. */
export function end(telling: Telling, run: Run, ending: Ending, said: Omit<Said, 'moment'>): void {
  run.ending = ending;
  add(telling, run, said, ending === 'done' ? CHAPTERS.length - 1 : run.chapter, ending);
}

function wordsOf({ trace, depth }: Telling, said: Wording): Pick<Beat, 'what' | 'why'> {
  const event = depth > 1 && said.text === undefined ? trace.eventById(said.event) : undefined;
  const line = event && lineOfEvent(trace, event, said.atUs);
  const name = line === undefined ? `story.${said.text ?? said.moment ?? ''}` : line.rule;
  const why = said.why === undefined ? name : `story.${said.why}`;
  const params = line?.params ?? said.params;
  const text = (code: string): Text => (params === undefined ? { code } : { code, params });
  return { what: text(`captions.${name}.what`), why: text(`captions.${why}.why`) };
}

/** The same sentence twice in a row says nothing. */
function isSame(last: Beat, { what }: Pick<Beat, 'what'>): boolean {
  const template = templateOf(what.code, 'en') ?? '';
  return (
    last.what.code === what.code &&
    placesOf(template).every((place) => last.what.params?.[place] === what.params?.[place])
  );
}

type Wording = Omit<Said, 'moment'> & { readonly moment?: Moment };

function add(telling: Telling, run: Run, said: Wording, chapter: number, ending?: Ending): boolean {
  const { beats } = telling;
  const last = beats.at(-1);
  const atUs = Math.max(said.atUs, last === undefined ? 0 : last.standUs + 1);
  // A message that has arrived meanwhile is not seen any more.
  if (ending === undefined && said.untilUs > said.atUs && atUs >= said.untilUs) return false;
  const words = wordsOf(telling, said);
  if (ending === undefined && last !== undefined && isSame(last, words)) return false;
  const half = Math.floor((said.untilUs - said.atUs) / 2);
  const middle = said.atUs + Math.min(said.standInUs ?? STAND_MAX_IN_US, half);
  run.chapter = Math.max(run.chapter, chapter);
  beats.push({
    atUs,
    standUs: Math.max(atUs, middle),
    ...words,
    event: said.event,
    lights: said.lights,
    chapter: CHAPTERS[run.chapter] ?? 'ask',
    ...(ending === undefined ? {} : { ending }),
    subject: said.subject,
  });
  return true;
}
