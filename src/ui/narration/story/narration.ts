/** The narrator's context, and the functions with which its rules add story steps. */
import type { CitedText } from '../../../protocol/cited-text.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
import type { HopEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import { templateOf } from '../../kit/catalog.ts';
import { placeholdersOf } from '../../kit/template.ts';
import type { Direction } from '../direction.ts';
import type { Ending, NarratedStep } from '../story-step.ts';
import { captionForEvent } from '../captions/caption-events.ts';
import { hopSubjectName, objectName } from '../captions/caption-names.ts';
import type { Depth } from '../depth.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { StoryClusterState } from './cluster-state.ts';
import {
  ESSENTIAL,
  EXPLAINED_ONCE,
  CHAPTERS,
  chapterIndexOf,
  isNarratedAtDepth,
  isReaction,
  type Moment,
  podDirectionOf,
} from './moments.ts';
import { copyRun, type StoryRun } from './run.ts';

type Params = Readonly<Record<string, string | number>>;

/** What is said at a moment. `untilUs`: when what it speaks of is over, so that a step can stand in its middle. */
export interface StepDraft {
  readonly moment: Moment;
  /** For moments that may come several times in a run, each under a name of its own. */
  readonly name?: string;
  /** Words of its own, at every depth. Without them the moment is told in plain words at Story, and below it as the caption of its event. */
  readonly text?: string;
  /** Words of its own for the second sentence alone. */
  readonly why?: string;
  readonly params?: Params;
  readonly sources?: CitedText['sources'];
  readonly lights: readonly string[];
  /** For a form of the scene, such as `packet:dnat`. */
  readonly direction?: Direction;
  readonly subject: string;
  readonly event: EventId;
  readonly atUs: number;
  readonly untilUs: number;
  /** Stands so long after its beginning, instead of in its middle: something else begins soon. */
  readonly standInUs?: number;
  readonly concerns?: readonly string[];
}

/** What is known ahead (a stage's begin) and told when its instant has come. */
export interface DeferredStep {
  readonly run: EventId;
  /** Whose work it is: if it breaks, nothing comes of it. */
  readonly part: string;
  readonly said: StepDraft;
}

/** What the story has learned up to an event. */
export interface NarratorState {
  readonly runs: Map<EventId, StoryRun>;
  readonly cluster: StoryClusterState;
  /** By time. */
  later: readonly DeferredStep[];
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

export function newNarratorState(): NarratorState {
  return {
    runs: new Map(),
    cluster: new StoryClusterState(),
    later: [],
    explained: new Set(),
    terminals: new Map(),
    traffic: 0,
    leaderless: 0,
    healedAtUs: -1,
    quietAtUs: 0,
  };
}

export function copyNarratorState(memory: NarratorState): NarratorState {
  return {
    ...memory,
    runs: new Map([...memory.runs].map(([root, run]) => [root, copyRun(run)])),
    cluster: new StoryClusterState(memory.cluster),
    terminals: new Map(memory.terminals),
    explained: new Set(memory.explained),
  };
}

/** What rules work with: the trace up to the event, what is known, and what was said. */
export interface NarrationContext {
  readonly trace: TraceWindow;
  readonly depth: Depth;
  memory: NarratorState;
  readonly storySteps: NarratedStep[];
}

/** A step stands in the middle of what is told, but never so late that what follows has to wait for it. */
const STAND_MAX_IN_US = 50_000;

/** When an event is over, as far as it is known on its beginning. */
export function eventEndUs(event: TraceEvent): number {
  if (event.kind === 'hop') return event.dueAtUs;
  return event.kind === 'phase' ? (event.untilUs ?? event.atUs) : event.atUs;
}

/** True if the catalog has a second sentence of this name. */
export const hasWhyCaption = (name: string): boolean =>
  templateOf(`captions.story.${name}.why`, 'en') !== undefined;

/** Says a moment of a run once, if this depth tells it. */
export function narrate(telling: NarrationContext, run: StoryRun, said: StepDraft): void {
  const { moment, name = moment } = said;
  const { depth, memory } = telling;
  if (
    !isNarratedAtDepth(moment, depth) ||
    run.said.has(name) ||
    (depth === 1 && memory.explained.has(moment))
  )
    return;
  const way = podDirectionOf(moment);
  if (way !== undefined) {
    const hero = run.heroes.get(way) ?? said.subject;
    run.heroes.set(way, hero);
    if (said.subject !== hero) return;
  }
  if (isReaction(moment)) narrateUnconfirmedWrite(telling, run, said.atUs);
  if (!add(telling, run, said, chapterIndexOf(moment))) return;
  run.said.add(name);
  // Something moves again: it may wait anew.
  if (run.ending === 'waits') run.ending = '';
  memory.quietAtUs = Math.min(memory.quietAtUs, said.atUs);
  if (EXPLAINED_ONCE.has(moment)) memory.explained.add(moment);
}

/** A watch can be faster than kubectl's response. The story still shows the write before its effects. */
function narrateUnconfirmedWrite(telling: NarrationContext, run: StoryRun, atUs: number): void {
  const write = run.unconfirmedWrite;
  if (write === undefined) return;
  run.unconfirmedWrite = undefined;
  // etcd's own response would now come after the effects of the write.
  run.said.add('committed');
  const { subject } = write;
  const params = { object: objectName(subject) };
  // A new object is drawn only once the writing server has etcd's response. Until then, etcd stands in for it.
  const isDrawn = telling.trace.objectAt(subject, atUs)?.object !== undefined;
  const lights = isDrawn ? [subject] : [subject, 'etcd-1'];
  narrate(telling, run, { ...write, params, lights, event: 0, atUs, untilUs: atUs });
}

/** What a rule says otherwise than its event would. */
export type StepOverrides = Partial<Omit<StepDraft, 'moment'>>;

/** Says a moment of a message, with both ends and the message itself lit. */
export function narrateHop(
  telling: NarrationContext,
  run: StoryRun,
  hop: HopEvent,
  moment: Moment,
  extra: StepOverrides = {},
): void {
  narrate(telling, run, {
    moment,
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    lights: [`hop:${hop.id}`, hop.from, hop.to],
    subject: hop.subject,
    params: { object: hopSubjectName(hop.subject, hop.label) },
    ...extra,
  });
}

/** Below this, an event is said only while nothing else is (leases, Events). */
const WORTH_SAYING = 30;
/** Says what an event is, if it is worth it: at Wire no sentence is left out until the run has ended, but none comes a third time. */
export function narrateEvent(telling: NarrationContext, run: StoryRun, event: HopEvent | PhaseEvent): void {
  if (run.kind !== 'line' || run.ending !== '') return;
  const { rule, weight } = captionForEvent(telling.trace, event);
  if (weight < WORTH_SAYING || run.said.has(`${rule} again`)) return;
  run.said.add(run.said.has(`${rule} once`) ? `${rule} again` : `${rule} once`);
  const ends = event.kind === 'hop' ? [`hop:${event.id}`, event.from, event.to] : [event.part];
  add(
    telling,
    run,
    {
      atUs: event.atUs,
      untilUs: eventEndUs(event),
      event: event.id,
      lights: ends,
      subject: event.kind === 'hop' ? event.subject : '',
    },
    run.chapter,
  );
}

/** Says a moment when its time has come. */
export function narrateLater(telling: NarrationContext, entry: DeferredStep): void {
  const { memory } = telling;
  memory.later = [...memory.later, entry].sort((a, b) => a.said.atUs - b.said.atUs);
}

/** The last sentence of a run, or of its wait. */
export function narrateEnding(
  telling: NarrationContext,
  run: StoryRun,
  ending: Ending,
  said: Omit<StepDraft, 'moment'>,
): void {
  run.ending = ending;
  const subjects = [said.subject, ...run.goals.keys(), run.command].filter(Boolean);
  const draft = run.kind === 'line' ? { ...said, concerns: [...new Set(subjects)] } : said;
  add(telling, run, draft, ending === 'done' ? CHAPTERS.length - 1 : run.chapter, ending);
}

function stepCaptionOf(
  { trace, depth }: NarrationContext,
  { cli }: StoryRun,
  said: Wording,
): Pick<NarratedStep, 'what' | 'why'> {
  const event = depth > 1 && said.text === undefined ? trace.eventById(said.event) : undefined;
  const line = event && captionForEvent(trace, event, said.atUs);
  const name = line === undefined ? `story.${said.text ?? said.moment ?? ''}` : line.rule;
  const why = said.why === undefined ? name : `story.${said.why}`;
  const params = { ...(line?.params ?? said.params), cli };
  const text = (code: string): Text => ({ code, params });
  return { what: text(`captions.${name}.what`), why: text(`captions.${why}.why`) };
}

/** The same sentence twice in a row says nothing. */
function isSame(last: NarratedStep, { what }: Pick<NarratedStep, 'what'>): boolean {
  const template = templateOf(what.code, 'en') ?? '';
  return (
    last.what.code === what.code &&
    placeholdersOf(template).every((place) => last.what.params?.[place] === what.params?.[place])
  );
}

type Wording = Omit<StepDraft, 'moment'> & { readonly moment?: Moment };

function add(
  telling: NarrationContext,
  run: StoryRun,
  said: Wording,
  chapter: number,
  ending?: Ending,
): boolean {
  const { storySteps } = telling;
  const last = storySteps.at(-1);
  const atUs = Math.max(said.atUs, last === undefined ? 0 : last.standUs + 1);
  // The message has already arrived, so there is nothing to show. The story needs some steps regardless.
  const isLate = ending === undefined && said.untilUs > said.atUs && atUs >= said.untilUs;
  if (isLate && !(said.moment !== undefined && ESSENTIAL.has(said.moment))) return false;
  const words = stepCaptionOf(telling, run, said);
  if (ending === undefined && last !== undefined && isSame(last, words)) return false;
  const half = Math.floor((said.untilUs - said.atUs) / 2);
  const middle = said.atUs + Math.min(said.standInUs ?? STAND_MAX_IN_US, half);
  run.narratedAtUs = atUs;
  run.chapter = Math.max(run.chapter, chapter);
  storySteps.push({
    kind: 'narrated',
    atUs,
    // Even an instantaneous step needs some time to play its motion in.
    standUs: Math.max(atUs + 1, middle),
    ...words,
    event: isLate ? 0 : said.event,
    lights: said.lights,
    chapter: CHAPTERS[run.chapter] ?? 'ask',
    ...(ending === undefined ? {} : { ending }),
    subject: said.subject,
    root: run.root,
    ...(said.concerns && { concerns: said.concerns }),
    ...(said.sources && { sources: said.sources }),
    ...said.direction,
  });
  return true;
}
