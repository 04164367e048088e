/** A controller's story: one step for each watch event, queued key, API call, response and result. */
import { type Cited, observed } from '../../../../../protocol/evidence.ts';
import type { ApiCall, ControllerNotes } from '../../../../../protocol/addons/extension-controller.ts';
import type { NoteEvent } from '../../../../../protocol/trace.ts';
import type { ReconcileStep, StoryStep } from '../../../../narration/story-step.ts';
import {
  deliveryOf,
  EVENT_TYPES,
  type LoopMove,
} from '../../../../forms/extensions/controller/controller-loop.ts';
import { podOfProcess } from '../../../../trace/dynamic-components.ts';
import { controllerDetailAt, podOfController } from '../../../../trace/js-controller.ts';
import type { TraceWindow } from '../../../../trace/trace-window.ts';
import {
  type Caption,
  caption,
  localCallCaption,
  nameIn,
  requestCaption,
  responseCaption,
  resultCaption,
} from './captions.ts';
import { staleKeyOf } from './stale.ts';

type Draft = Caption & Omit<LoopMove, 'evidence'> & Partial<Cited>;

export interface ControllerStep extends ReconcileStep {
  readonly move: LoopMove;
}

/** Without times, a step is the instant of its note. */
type TimedDraft = Draft & Partial<Pick<StoryStep, 'atUs' | 'standUs' | 'event'>>;

const MOTION_IN_SECONDS = 1.3;
/** Holds are whole microseconds, so every motion has room before its own. */
const MARGIN_IN_US = 0.5;

interface Reading {
  readonly trace: TraceWindow;
  readonly name: string;
  readonly cuts: number;
  noteCount: number;
  /** In the order of their notes. */
  readonly read: ControllerStep[];
  steps: readonly ControllerStep[];
  /** The note of the latest API call. */
  lastCall?: NoteEvent;
  /** By kind: the controller's latest write. */
  readonly writes: Map<string, ApiCall>;
  hasLoaded: boolean;
}

const requestOf = ({ trace, lastCall }: Reading) =>
  trace.effectsOf(lastCall?.id ?? -1).flatMap((one) => (one.kind === 'hop' ? [one] : []))[0];

function queuedSteps({ trace, name }: Reading, note: NoteEvent): readonly TimedDraft[] {
  const { key, why, object, isDuplicate } = note.data as ControllerNotes['js-controller.queued'];
  if (object === undefined) return [{ kind: 'retry', key, ...caption(`timer.${why}`, { key }, 'timer') }];
  const params = { key, kind: object.kind, name: nameIn(object.key), version: object.resourceVersion };
  const { caches = [], running } = controllerDetailAt(trace, name, note.atUs) ?? {};
  const isOwn = object.key === key && object.kind === caches[0]?.kind;
  const reason = running?.key === key ? 'held' : isOwn ? 'queued' : 'owner';
  const about = { key, object, isGone: why === 'delete' };
  const queued = {
    ...about,
    ...(isDuplicate ? caption('duplicate', params) : caption('queued', params, reason)),
  };
  const hop = trace.hopById(note.cause);
  if (hop === undefined) return [{ kind: 'queue', ...queued }];
  const label = EVENT_TYPES[why as 'add'];
  const evidence = observed(deliveryOf(trace, hop, object.key));
  const times = { atUs: hop.atUs, standUs: note.atUs - 1, event: hop.id };
  return [
    { kind: 'watch', ...about, label, evidence, ...times, ...caption(`watch.${why}`, params, 'watch') },
    { kind: 'queue', ...queued },
  ];
}

function callStep(reading: Reading, note: NoteEvent): TimedDraft {
  const { trace, name } = reading;
  const { key, call } = note.data as ControllerNotes['js-controller.call'];
  const about = { key, call, object: call };
  reading.lastCall = note;
  if (call.outcome !== 'waiting') {
    const staleKey = staleKeyOf(
      trace,
      controllerDetailAt(trace, name, note.atUs),
      call,
      reading.writes.get(call.kind),
    );
    const kind = call.source === 'cache' && call.error === undefined ? 'read' : 'local';
    return { kind, ...about, isStale: staleKey !== undefined, ...localCallCaption(call, staleKey) };
  }
  const hop = requestOf(reading);
  // A delayed request may still be on its way when the call times out.
  const isPrompt = hop !== undefined && hop.dueAtUs - note.atUs < 1_000_000;
  const times = isPrompt && { atUs: note.atUs, standUs: hop.dueAtUs, event: hop.id };
  return { kind: 'request', ...about, ...times, ...requestCaption(call) };
}

function responseStep(reading: Reading, note: NoteEvent): TimedDraft {
  const { key, call } = note.data as ControllerNotes['js-controller.answered'];
  if (call.outcome === 'ok' && /^(?:create|update|patch)/.test(call.verb))
    reading.writes.set(call.kind, call);
  const answer = reading.trace.answerOf(requestOf(reading)?.id ?? -1);
  const wasApplied = answer !== undefined && answer.atUs <= note.atUs && answer.verb.startsWith('2');
  const hasArrived = answer !== undefined && call.error?.code !== 0;
  const message = hasArrived && { label: answer.verb, atUs: answer.atUs, event: answer.id };
  return { kind: 'response', key, call, object: call, ...message, ...responseCaption(call, wasApplied) };
}

function draftsOf(reading: Reading, note: NoteEvent): readonly TimedDraft[] {
  const { trace, name, hasLoaded } = reading;
  switch (note.code) {
    case 'part.joined':
      reading.hasLoaded = false;
      return [{ kind: 'start', ...caption('start', { name }) }];
    case 'part.left': {
      const key = controllerDetailAt(trace, name, note.atUs - 1)?.running?.key;
      return [
        {
          kind: 'stop',
          ...caption(key === undefined ? 'stop' : 'interrupted', { name, key: key ?? '' }, 'stop'),
        },
      ];
    }
    case 'js-controller.loaded':
      reading.hasLoaded = true;
      return hasLoaded ? [{ kind: 'start', ...caption('reload', { name }, 'start') }] : [];
    case 'js-controller.queued':
      return queuedSteps(reading, note);
    case 'js-controller.started': {
      const { key, failures } = note.data as ControllerNotes['js-controller.started'];
      return [
        {
          kind: 'take',
          key,
          ...caption('take', { key, attempt: failures + 1 }, failures > 0 ? 'again' : 'take'),
        },
      ];
    }
    case 'js-controller.call':
      return [callStep(reading, note)];
    case 'js-controller.answered':
      return [responseStep(reading, note)];
    case 'js-controller.finished': {
      const reconcile = note.data as ControllerNotes['js-controller.finished'];
      const { key, error } = reconcile;
      const delayed =
        error && controllerDetailAt(trace, name, note.atUs)?.delayed.find((one) => one.key === key);
      return [{ kind: error ? 'backoff' : 'done', key, ...resultCaption(reconcile, delayed?.failures ?? 1) }];
    }
    default:
      return [];
  }
}

function stepsOf(reading: Reading, note: NoteEvent): readonly ControllerStep[] {
  return draftsOf(reading, note).map(
    ({ what, why, atUs = note.atUs - MARGIN_IN_US, standUs = note.atUs, event = 0, ...move }) => ({
      kind: 'reconcile',
      atUs,
      standUs,
      what,
      why,
      event,
      lights: [note.part],
      chapter: 'control',
      subject: '',
      motionInSeconds: MOTION_IN_SECONDS,
      move: { evidence: observed(event || note), ...move },
    }),
  );
}

function inSequence(overlapping: readonly ControllerStep[]): readonly ControllerStep[] {
  const steps: ControllerStep[] = [];
  for (const step of overlapping.toSorted((a, b) => a.standUs - b.standUs)) {
    // Of the keys that are queued in one instant, as after a list, the first stands for all.
    if (step.standUs === steps.at(-1)?.standUs) {
      if (step.move.kind === 'watch' || step.move.kind === 'queue') continue;
      steps.pop();
    }
    const freeUs = (steps.at(-1)?.standUs ?? 0) + MARGIN_IN_US;
    steps.push(step.atUs < freeUs ? { ...step, atUs: freeUs } : step);
  }
  const last = steps.at(-1);
  return last?.move.kind === 'done' ? steps.with(-1, { ...last, ending: 'done' }) : steps;
}

const readings = new WeakMap<TraceWindow, Reading>();

/** Reads only the new notes, and returns the same list until the controller does something. */
export function controllerSteps(trace: TraceWindow, name: string): readonly ControllerStep[] {
  const { notes, cuts, frontierUs } = trace;
  let reading = readings.get(trace);
  if (reading?.name !== name || reading.cuts !== cuts) {
    reading = { trace, name, cuts, noteCount: 0, read: [], steps: [], writes: new Map(), hasLoaded: false };
    readings.set(trace, reading);
  }
  const [pod, before] = [podOfController(name), reading.read.length];
  // More may yet happen in the instant of the frontier.
  for (let note = notes[reading.noteCount]; note && note.atUs < frontierUs; note = notes[reading.noteCount]) {
    if (podOfProcess(note.part) === pod) reading.read.push(...stepsOf(reading, note));
    reading.noteCount += 1;
  }
  if (reading.read.length > before) reading.steps = inSequence(reading.read);
  return reading.steps;
}
