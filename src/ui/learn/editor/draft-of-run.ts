import type { DraftStep, LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import type { LessonLocale, StepCaption } from '../../../lessons/format/lesson.ts';
import type { LessonTrace } from '../../../lessons/format/lesson-trace.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import type { Text } from '../../../protocol/text.ts';
import { fieldsOfAction } from './action-fields.ts';
import {
  type RunEffect,
  effectsBetween,
  firstMetUs,
  hasPodsInTransition,
  lastActivityUs,
} from './effects.ts';
import { onlyReads } from './only-reads.ts';
import { podKeyPattern, nameOfKey } from './pod-key-pattern.ts';
import { type QuestionCandidate, questionCandidatesAt } from './questions.ts';

/** What was done in a session, and how to speak of it. */
export interface RecordedRun {
  readonly trace: LessonTrace;
  readonly world: string;
  /** What the page did before the author's first action. */
  readonly setup: readonly JournalEntry[];
  readonly acts: readonly JournalEntry[];
  /** Instants that the teacher named. */
  readonly marks: readonly { readonly atUs: number; readonly name: string }[];
  readonly untilUs: number;
  readonly locale: LessonLocale;
  readonly say: (text: Text) => string;
  /** What the page told first or last of a stretch of the run; null if nothing. */
  readonly told: (fromUs: number, toUs: number, which: 'first' | 'last') => TimedCaption | null;
}

interface TimedCaption extends StepCaption {
  readonly atUs: number;
}

/** What a step could wait for instead, and what could be asked there. */
export interface StepSuggestions {
  readonly effects: readonly RunEffect[];
  readonly askables: readonly QuestionCandidate[];
}

export interface GeneratedDraft {
  readonly draft: LessonDraft;
  /** By the text id of a step; those of the end are what can be asked when all is over. */
  readonly offers: Readonly<Record<string, StepSuggestions>>;
  /** Acts that lessons have no word for. */
  readonly leftOut: readonly JournalEntry[];
}

/** A stretch of the run that begins with an act, or with an instant that was marked. */
interface RunSegment {
  readonly atUs: number;
  readonly untilUs: number;
  readonly act: DraftStep | null;
  readonly name: string;
}

const SECONDS_A_STEP = 20;
/** A Pod that is still starting or terminating this long after an action is stuck, which is an outcome. */
const TRANSITION_MAX_IN_US = 45_000_000;
const REACTION_IN_US = 1_000_000;
/** Long enough for the Pods of the setup to start. */
const SETUP_IN_US = 10_000_000;
const WAIT_MAX_IN_SECONDS = 600;

/** The author went on before the cluster had finished, so the state at the segment's end is no outcome. */
const isInterrupted = (trace: LessonTrace, { atUs, untilUs }: RunSegment): boolean =>
  untilUs - atUs < TRANSITION_MAX_IN_US && hasPodsInTransition(trace, untilUs);

/** A lesson out of what was done: a step for each act and each mark, in their order, a question before, something to break, a check and an end. */
export function draftOfRun(run: RecordedRun): GeneratedDraft {
  const { trace, acts, world, locale } = run;
  const leftOut = acts.filter(
    ({ atUs, action }) => fieldsOfAction(action, trace.faultsAt(atUs - 1)) === null,
  );
  const stretches = segmentsOf(run);
  const writer = new Writer(run);
  const done = stretches.filter(({ act }) => act !== null);
  // The reader breaks what the teacher broke; where that was nothing, the last change is the reader's.
  const lastChange = acts.findLast((entry) => !leftOut.includes(entry) && !onlyReads(trace.events, entry));
  const offered =
    done.find(({ act }) => act !== null && isFault(act)) ??
    done.findLast(({ atUs }) => atUs === lastChange?.atUs) ??
    done.at(-1);
  const asked = done.find((stretch) => stretch !== offered) ?? offered;
  const deciding = done.find(
    (stretch) => stretch.atUs >= (asked?.atUs ?? 0) && !isInterrupted(trace, stretch),
  );
  writer.question(done[0]?.act ?? null);
  for (const stretch of stretches) {
    if (stretch === asked) writer.askBefore(deciding ?? stretch);
    writer.tell(stretch, stretch === offered);
  }
  writer.end();
  const { steps, said, goal, offers } = writer;
  const minutes = Math.min(10, Math.max(1, Math.round((steps.length * SECONDS_A_STEP) / 60)));
  const setup = run.setup.map(({ action }) => ({ do: fieldsOfAction(action, []), ...waitFor(SETUP_IN_US) }));
  const plan = {
    minutes,
    ...(world === 'standard' ? {} : { world }),
    ...(setup.length === 0 ? {} : { setup }),
    goal,
    steps,
  };
  return { draft: { plan, texts: { [locale]: { title: '', line: '', said } } }, offers, leftOut };
}

const isFault = (act: DraftStep): boolean =>
  ['stop', 'crash', 'restart', 'isolate', 'power-off', 'cut'].some((kind) => kind in act);

function segmentsOf({ trace, acts, marks, untilUs }: RecordedRun): readonly RunSegment[] {
  const starts = [
    // A mark comes first: nothing of an act at the same instant was on screen yet.
    ...marks.map(({ atUs, name }) => ({ atUs, act: null, name })),
    ...acts.flatMap(({ atUs, action }) => {
      const act = fieldsOfAction(action, trace.faultsAt(atUs - 1));
      return act === null ? [] : [{ atUs, act, name: '' }];
    }),
  ].sort((one, other) => one.atUs - other.atUs);
  return starts.map((start, i) => ({
    ...start,
    untilUs: starts[i + 1]?.atUs ?? Math.max(untilUs, start.atUs),
  }));
}

/** Writes the steps of a draft and their texts, and gives names to what the cluster will call otherwise next time. */
class Writer {
  readonly steps: DraftStep[] = [];
  readonly said: Record<string, StepCaption> = {};
  readonly offers: Record<string, StepSuggestions> = {};
  goal: readonly unknown[] = [];
  private readonly run: RecordedRun;
  private readonly ids = new Map<RunSegment, string>();
  /** What a Pod was called → how the lesson calls it. */
  private readonly names = new Map<string, string>();
  private asked = '';

  constructor(run: RecordedRun) {
    this.run = run;
  }

  question(first: DraftStep | null): void {
    const line = first === null ? '' : actionLabel(first);
    this.add(
      'question',
      'question',
      {},
      this.sayOf(line === '' ? 'maker.first.none' : 'maker.first', { line }),
    );
  }

  /** A question whose answer the stretch gives. */
  askBefore(stretch: RunSegment): void {
    const { trace } = this.run;
    // A count or a phase in mid-transition is no fair answer.
    const askable = this.questionsAt(stretch.untilUs).find(
      ({ now }) => now === undefined || !isInterrupted(trace, stretch),
    );
    if (askable === undefined) return;
    this.asked = askable.id;
    this.ask('predict', askable, this.idOf(stretch));
  }

  private questionsAt(us: number): readonly QuestionCandidate[] {
    const { trace, acts } = this.run;
    return questionCandidatesAt(trace, us, (acts[0]?.atUs ?? 1) - 1);
  }

  private ask(kind: 'predict' | 'check', { fields, ask, after }: QuestionCandidate, at = ''): void {
    const answer = { ...(fields['answer'] as object), ...(at === '' ? {} : { at }) };
    const id = this.add(kind, kind, { ...fields, answer }, { what: this.run.say(ask), why: '' });
    this.said[`${id}.after`] = { what: this.run.say(after), why: '' };
  }

  tell(stretch: RunSegment, isOffered: boolean): void {
    const { trace, told } = this.run;
    const { atUs, untilUs, act, name } = stretch;
    const id = this.idOf(stretch);
    // A mark speaks of what had come about by then.
    const fromUs = act === null ? (this.beforeUs(atUs) ?? 0) : atUs;
    const toUs = act === null ? atUs : untilUs;
    const done = act === null ? {} : { do: this.named(act, atUs) };
    const allEffects = effectsBetween(trace, fromUs, toUs);
    const effects = allEffects.filter((effect) => this.isRepeatable(effect));
    this.offers[id] = {
      effects: effects.map((effect) => ({ ...effect, until: this.renamed(effect.until) })),
      askables: this.questionsAt(untilUs),
    };
    const wasBusy = [fromUs, toUs].some((us) => hasPodsInTransition(trace, us));
    // Where nothing came of it, the act itself is what there is to tell.
    const own = told(fromUs, toUs, allEffects.length > 0 || wasBusy ? 'last' : 'first');
    // An action's step has already waited for what the mark after it shows.
    const hasWaited = act === null && this.run.acts.some((one) => one.atUs === fromUs);
    const until = hasWaited
      ? {}
      : this.timingOf({ ...stretch, atUs: fromUs, untilUs: toUs }, effects[0], own);
    const said = this.captionOf(name, own);
    const shown = { ...until, ...this.outputOf(stretch) };
    if (isOffered && act !== null) {
      const button = `${id}.do`;
      this.add(
        'break',
        `${id}.you`,
        { offer: [{ text: button, ...done.do }] },
        this.sayOf('maker.yours', {}),
      );
      this.said[button] = { what: actionLabel(this.renamed(act)), why: '' };
      this.add('say', id, shown, said);
    } else this.add('say', id, { ...done, ...shown }, said);
  }

  /** A command that only reads changes nothing in the scene, so its step shows the output. */
  private outputOf({ act, atUs }: RunSegment): DraftStep {
    const { trace, acts } = this.run;
    const entry = acts.find((one) => one.atUs === atUs);
    if (act === null || entry === undefined || !onlyReads(trace.events, entry)) return {};
    // The first words find the latest such command. Later ones may be generated names.
    return { show: { output: actionLabel(act).split(' ', 2).join(' ') } };
  }

  /** The step's `until` and `wait`, which together lead to the moment that its caption describes. */
  private timingOf(
    stretch: RunSegment,
    effect: RunEffect | undefined,
    caption: TimedCaption | null,
  ): DraftStep {
    const { trace } = this.run;
    const { atUs, untilUs } = stretch;
    if (isInterrupted(trace, stretch)) return waitFor(untilUs - atUs);
    const lastUs = lastActivityUs(trace, atUs, Math.min(untilUs, atUs + TRANSITION_MAX_IN_US));
    // Without a state to wait for, only time brings the outcome. The margin allows for another run's latencies.
    const hasState = effect !== undefined && isState(effect);
    const settledUs = hasState || lastUs === undefined ? atUs : lastUs + REACTION_IN_US;
    const endUs = Math.max(caption?.atUs ?? atUs, settledUs);
    if (effect === undefined) return waitFor(endUs - atUs);
    const restInUs = endUs - firstMetUs(trace, effect, atUs);
    return { until: this.renamed(effect.until), ...waitFor(Math.max(restInUs, reactionInUs(effect))) };
  }

  /** A mark's name replaces the page's caption, and with it the explanation of that caption. */
  private captionOf(name: string, own: StepCaption | null): StepCaption {
    if (name !== '' || own === null) return { what: name, why: '' };
    return { what: this.plain(own.what), why: this.plain(own.why) };
  }

  /** A name for the step that a person can read in the file. */
  private idOf(stretch: RunSegment): string {
    const known = this.ids.get(stretch);
    if (known !== undefined) return known;
    const { act, name } = stretch;
    const words = this.withFamilies(act === null ? name : actionLabel(act));
    const id = freeId(words, new Set(this.ids.values()));
    this.ids.set(stretch, id);
    return id;
  }

  private beforeUs(atUs: number): number | undefined {
    const { acts, marks } = this.run;
    return [...acts, ...marks]
      .map((one) => one.atUs)
      .filter((us) => us < atUs)
      .sort((a, b) => b - a)[0];
  }

  end(): void {
    const { trace, untilUs, acts } = this.run;
    const askables = this.questionsAt(untilUs);
    this.offers['end'] = { effects: [], askables };
    const check = askables.find(({ id }) => id !== this.asked) ?? askables[0];
    if (check !== undefined) this.ask('check', check);
    const state = effectsBetween(trace, acts[0]?.atUs ?? 0, untilUs).find(
      (effect) => isState(effect) && this.isRepeatable(effect),
    );
    const node = trace.objectsAt(untilUs, 'nodes/')[0]?.key ?? 'nodes/*';
    this.goal = [state === undefined ? { object: node } : this.renamed(state.until)];
    this.add('end', 'end', {}, { what: '', why: '' });
  }

  private add(kind: string, id: string, fields: DraftStep, said: StepCaption): string {
    this.steps.push({ [kind]: id, ...fields });
    this.said[id] = said;
    return id;
  }

  private sayOf(code: string, params: Readonly<Record<string, string>>): StepCaption {
    return { what: this.run.say({ code, params }), why: '' };
  }

  /** Fields with the lesson's names in the place of those that this run made up. */
  private named(act: DraftStep, atUs: number): DraftStep {
    const text = JSON.stringify(act);
    for (const { key, object } of this.run.trace.objectsAt(atUs, 'pods/')) this.learn(key, object, text);
    return this.renamed(act);
  }

  private renamed<T extends DraftStep>(fields: T): T {
    let text = JSON.stringify(fields);
    for (const [name, called] of this.names) text = text.replaceAll(name, `{${called}}`);
    return JSON.parse(text) as T;
  }

  /** False if it needs a generated name for which the lesson has no variable. */
  private isRepeatable({ until }: RunEffect): boolean {
    const text = JSON.stringify(this.renamed(until));
    return !this.gonePods().some(
      ({ key, object }) => podKeyPattern(key, object) !== key && text.includes(nameOfKey(key)),
    );
  }

  /** Pods that were there when something was done. */
  private gonePods(): readonly { readonly key: string; readonly object: unknown }[] {
    const { trace, acts } = this.run;
    return acts.flatMap(({ atUs }) => trace.objectsAt(atUs, 'pods/'));
  }

  /** A Pod that is spoken of by its own name gets a variable in the step before, when such a Pod exists. */
  private learn(key: string, object: unknown, text: string): void {
    const name = key.split('/').at(-1) ?? '';
    const family = podKeyPattern(key, object);
    if (family === key || this.names.has(name) || !text.includes(name)) return;
    const called = this.names.size === 0 ? 'pod' : `pod${this.names.size + 1}`;
    // The author may remove a prediction.
    const at = this.steps.findLastIndex((step) => !('predict' in step));
    const step = this.steps[at] ?? {};
    const names = { ...Object(step['names']), [called]: { field: 'metadata.name', of: family } };
    this.steps[at] = { ...step, names };
    this.names.set(name, called);
  }

  /** A sentence of the page without names that nobody will see again. */
  private plain(sentence: string): string {
    let text = sentence;
    for (const [name, called] of this.names) text = text.replaceAll(name, `{${called}}`);
    return this.withFamilies(text);
  }

  /** `shop` for every Pod that the cluster has named after it. */
  private withFamilies(sentence: string): string {
    const { trace, untilUs } = this.run;
    let text = sentence;
    for (const { key, object } of [...this.gonePods(), ...trace.objectsAt(untilUs, 'pods/')]) {
      const family = podKeyPattern(key, object);
      if (family !== key) text = text.replaceAll(key.split('/').at(-1) ?? key, nameOfKey(family));
    }
    return text;
  }
}

/** How things are, and no passing word. */
const isState = ({ until }: RunEffect): boolean => 'object' in until || 'gone' in until;

/** At the instant an object is created, no controller has reacted: a Service has no endpoints yet. */
const reactionInUs = ({ until }: RunEffect): number =>
  'object' in until && !('has' in until) ? REACTION_IN_US : 0;

/** Rounds up to a tenth of a second. Less than a millisecond is no wait. */
function waitFor(durationInUs: number): DraftStep {
  if (durationInUs < 1000) return {};
  return { wait: `${Math.min(WAIT_MAX_IN_SECONDS, Math.ceil(durationInUs / 100_000) / 10)}s` };
}

/** The act in a person's words, as they stand on its button. */
export function actionLabel(act: DraftStep): string {
  const [kind, value] = Object.entries(act)[0] ?? ['', ''];
  const what = Array.isArray(value) ? value.join(', ') : String(value);
  return kind === 'terminal' || kind === 'traffic' ? what : `${kind} ${what}`;
}

const ID_MAX = 32;
/** Steps that every lesson has. */
const OWN_IDS: ReadonlySet<string> = new Set(['question', 'predict', 'check', 'end']);

export function freeId(words: string, taken: ReadonlySet<string>): string {
  const line = words.replace(/^kubectl /, '').replaceAll(/\s-\S+/g, '');
  const slug = line
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .slice(0, ID_MAX);
  const id = slug.replaceAll(/^-+|-+$/g, '') || 'mark';
  for (let i = 1; ; i += 1) {
    const free = i === 1 ? id : `${id}-${i}`;
    if (!taken.has(free) && !OWN_IDS.has(free)) return free;
  }
}
