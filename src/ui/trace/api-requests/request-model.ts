/** Computes how far a request is through kube-apiserver at an instant. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { RefusalCause } from '../../../protocol/refusal-cause.ts';
import type { SceneFacts } from '../../../protocol/request-facts.ts';
import type { HopEvent, PhaseEvent } from '../../../protocol/trace.ts';
import type { StageMark } from '../../../protocol/view-state.ts';
import type { TraceWindow } from '../trace-window.ts';
import { refusalCauseOf } from './refusal-cause.ts';
import type { StageState } from './stage-state.ts';
import { watchEventsOf, writeOf } from './watch-events.ts';
import { answerAt } from './requests.ts';

const STEPS = [
  'authentication',
  'authorization',
  'defaulting',
  'mutating-admission',
  'validation',
  'validating-admission',
  'storage',
] as const;
export type Step = (typeof STEPS)[number];

/** The engine's stages that are drawn as part of another. */
const MERGED: Readonly<Record<string, Step>> = {
  audit: 'authentication',
  'priority-and-fairness': 'authorization',
  'decode-and-default': 'defaulting',
  registry: 'storage',
  etcd: 'storage',
};
const stepOf = ({ stage }: StageMark): Step => MERGED[stage] ?? (stage as Step);

/** The longest that a request can be in flight, with room to spare. */
const TIMEOUT_IN_US = 70_000_000;

interface PhaseData {
  readonly stages: readonly StageMark[];
  readonly message: string;
  readonly expectedRevision?: number;
}

export interface RequestModel {
  readonly request: HopEvent;
  /** The latest phase, whose details have the user and the changed fields; 0 before the request arrives. */
  readonly phase: number;
  readonly steps: Readonly<Record<Step | 'watch', StageState>>;
  /** Empty until the response is sent. */
  readonly code: string;
  readonly message: string;
  readonly refusal: RefusalCause | undefined;
  readonly durationInUs: number;
  /** The last call to etcd, and the revision that a transaction requires the key to have. */
  readonly etcd: { readonly verb: string; readonly label: string; readonly expects: number | null } | null;
  readonly written: { readonly key: string; readonly verb: string; readonly resourceVersion: number } | null;
  /** The object's resourceVersion when the request arrived; empty if there was no such object. */
  readonly storedVersion: string;
  readonly notified: readonly { readonly client: string; readonly type: string }[];
}

export function phasesOf(trace: TraceWindow, request: HopEvent, untilUs: number): readonly PhaseEvent[] {
  return trace
    .eventsBetween(request.atUs - 1, Math.min(untilUs, request.atUs + TIMEOUT_IN_US))
    .filter((event): event is PhaseEvent => event.kind === 'phase' && event.subject === `req ${request.id}`);
}

const CHECKS: readonly Step[] = ['validation', 'validating-admission'];

/**
 * An update or deletion is compared with the stored object before it is validated (genericregistry.Store), so
 * a stale resourceVersion or a missing object ends it first. A create is validated, and then fails in etcd.
 */
function endsBeforeValidation(trace: TraceWindow, request: HopEvent, phase: PhaseEvent | undefined): boolean {
  // An update that loses a race in etcd was validated in its first attempt.
  const isWriting = phase?.to === 'etcd' && (phase.data as PhaseData).expectedRevision !== undefined;
  if (isWriting || request.verb === 'POST' || request.verb === 'GET') return false;
  const answer = trace.answerOf(request.id);
  if (answer?.verb !== '404' && answer?.verb !== '409') return false;
  // A webhook may respond with any code.
  const kind = refusalCauseOf(trace, answer)?.kind;
  return kind !== 'exists' && kind !== 'webhook';
}

function stepStates(marks: readonly StageMark[], code: string): Record<Step, StageState> {
  const begun = marks.map(stepOf);
  const last = begun.at(-1);
  const isRefused = Number(code) >= 400;
  // A conflict or a missing object is drawn in the storage card, even if decoding a patch finds it.
  const isStorages = (code === '409' || code === '404') && last === 'defaulting';
  const current = STEPS.indexOf(isStorages ? 'storage' : (last as Step));
  const stateOf = (step: Step, index: number): StageState => {
    if (index > current) return isRefused ? 'unreached' : 'ahead';
    if (index < current) return begun.includes(step) && step !== last ? 'done' : 'skipped';
    if (code === '') return 'now';
    return isRefused ? 'failed' : 'done';
  };
  return Object.fromEntries(STEPS.map((step, i) => [step, stateOf(step, i)])) as Record<Step, StageState>;
}

/** The engine passes through both checks, although their result does not count. */
function statesWithoutChecks(marks: readonly StageMark[], code: string): Record<Step, StageState> {
  const others = marks.filter((mark) => !CHECKS.includes(stepOf(mark)));
  const state = code === '' ? 'ahead' : 'unreached';
  return { ...stepStates(others, code), validation: state, 'validating-admission': state };
}

function etcdCallOf(trace: TraceWindow, phases: readonly PhaseEvent[], us: number): RequestModel['etcd'] {
  const phase = phases.findLast(({ to }) => to === 'etcd');
  const call = phase && trace.effectsOf(phase.id).find((event) => event.kind === 'hop');
  if (phase === undefined || call === undefined || call.atUs > us) return null;
  return { verb: call.verb, label: call.label, expects: (phase.data as PhaseData).expectedRevision ?? null };
}

type FanOut = Pick<RequestModel, 'written' | 'notified'> & { readonly state: StageState };

function fanOutOf(trace: TraceWindow, request: HopEvent, code: string, us: number): FanOut {
  const answer = trace.answerOf(request.id);
  const write = answer && writeOf(trace, answer);
  if (write === undefined || write.atUs > us) {
    const ended = Number(code) >= 400 ? 'unreached' : 'skipped';
    return { written: null, notified: [], state: code === '' ? 'ahead' : ended };
  }
  const events = watchEventsOf(trace, write);
  return {
    written: { key: write.key, verb: write.verb, resourceVersion: write.resourceVersion },
    notified: events.filter(({ atUs }) => atUs <= us).map(({ to, verb }) => ({ client: to, type: verb })),
    state: events.some(({ dueAtUs }) => dueAtUs > us) ? 'now' : 'done',
  };
}

export function requestModelOf(trace: TraceWindow, request: HopEvent, us: number): RequestModel {
  const answer = answerAt(trace, request, us);
  const code = answer?.verb ?? '';
  const untilUs = answer?.atUs ?? us;
  const phases = phasesOf(trace, request, untilUs);
  const phase = phases.at(-1);
  const { stages, message } = (phase?.data ?? { stages: [], message: '' }) as PhaseData;
  const marks = stages.filter(({ atUs }) => atUs <= us);
  const isCutShort = endsBeforeValidation(trace, request, phase);
  const steps = isCutShort ? statesWithoutChecks(marks, code) : stepStates(marks, code);
  const { state, written, notified } = fanOutOf(trace, request, code, us);
  const stored = trace.objectAt(request.subject, request.dueAtUs)?.object as KubeObject | undefined;
  return {
    request,
    phase: phase?.id ?? 0,
    steps: {
      ...steps,
      ...(written && { storage: 'done' }),
      watch: state,
    },
    code,
    message: answer === undefined ? '' : message,
    refusal: answer && refusalCauseOf(trace, answer),
    durationInUs: untilUs - request.atUs,
    etcd: etcdCallOf(trace, phases, us),
    written,
    storedVersion: stored?.metadata.resourceVersion ?? '',
    notified,
  };
}

/** The trace has none for the requests of the cluster's own components. */
export function sceneFactsOf(trace: TraceWindow, { phase }: RequestModel): SceneFacts | undefined {
  const event = trace.eventById(phase);
  return event?.kind === 'phase' ? (event.data as { readonly facts?: SceneFacts }).facts : undefined;
}

/** The state of a card that shows two consecutive steps. */
export function jointState(first: StageState, second: StageState): StageState {
  if (first !== 'done') return first === 'skipped' && second === 'done' ? second : first;
  return second === 'failed' || second === 'now' ? second : first;
}

/** Why the request was rejected, without the object's name in front. */
export const reasonOf = ({ message }: RequestModel): string =>
  message.replace(/^.{0,120}? is (forbidden|invalid): /, '');
