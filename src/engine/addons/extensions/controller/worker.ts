/** The worker: takes a key from the queue and runs `reconcile`, one API call at a time. */
import { formatDurationUs } from '../../../../base/go/duration.ts';
import { splitKey } from '../../../../kube/json/value.ts';
import type { ControllerNotes, Reconcile } from '../../../../protocol/addons/extension-controller.ts';
import { type CodeError, formatCodeError } from '../../../../protocol/addons/extensions.ts';
import { request } from '../../../client-go/client.ts';
import { recordEvent } from '../../../client-go/event-recorder.ts';
import {
  addKey,
  addKeyAfter,
  addKeyRateLimited,
  doneKey,
  forgetKey,
  takeKey,
} from '../../../client-go/work-queue.ts';
import type { Context } from '../../../sim/part.ts';
import { discover, isSynced } from './caches.ts';
import { answerOf, type CallOutcome, completed, planCall, withStatusHint } from './calls.ts';
import { type RawCall, replay } from './replay.ts';
import { note, print } from './report.ts';
import type { ControllerState, Program, Run } from './types.ts';

export const WORKER_TIMER = 'worker';
export const ROWS_MAX = 12;

const STEP_IN_US = 50;
/**
 * The CPU limit. A run in the sandbox is charged a few times the real time that it takes, so a hot loop cannot
 * slow the simulation down. The worker may be two seconds in debt before it has to wait.
 */
const RUN_COST_IN_US = 5_000;
const INPUT_CHARACTERS_PER_US = 4;
const CPU_BURST_IN_US = 2_000_000;
const REQUEUE_MAX_IN_SECONDS = 1e7;

export const wallClockInMs = ({ epochSeconds, nowUs }: Context): number =>
  epochSeconds * 1000 + Math.floor(nowUs / 1000);

export function enqueue(
  state: ControllerState,
  queued: Omit<ControllerNotes['js-controller.queued'], 'isDuplicate'>,
  context: Context,
): ControllerState {
  const isDuplicate = state.queue.dirty.has(queued.key);
  const cause = note(context, 'js-controller.queued', { ...queued, isDuplicate });
  return { ...state, queue: addKey(state.queue, queued.key, { cause, background: context.background }) };
}

/** Sets the worker's timer if there is a next step to take. */
export function wake(state: ControllerState, context: Context): ControllerState {
  const { run, queue } = state;
  if (state.timer !== 'none' || run?.reconcile.calls.at(-1)?.outcome === 'waiting') return state;
  const next = queue.dirty.get(queue.order[0] ?? '');
  if (run === null && (next === undefined || !isSynced(state))) return state;
  const debtInUs = Math.max(0, state.cpuFreeAtUs - context.nowUs - CPU_BURST_IN_US);
  const background = run === null ? next?.background : undefined;
  context.timer({ name: WORKER_TIMER, afterInUs: context.work(STEP_IN_US) + debtInUs, background });
  return { ...state, timer: debtInUs > 0 ? 'cpu' : 'step' };
}

function begin(state: ControllerState, context: Context): ControllerState {
  const taken = takeKey(state.queue);
  if (taken === null) return state;
  const { key, queue } = taken;
  const failures = queue.failures.get(key) ?? 0;
  const run: Run = {
    reconcile: { key, startedAtUs: context.nowUs, calls: [], logs: [] },
    answers: [],
    nowInMs: wallClockInMs(context),
    seed: Math.floor(context.random.next() * 2 ** 32) ^ context.nowUs,
    cause: note(context, 'js-controller.started', { key, failures }, taken.cause),
  };
  return { ...state, queue, run };
}

export function step(before: ControllerState, context: Context): ControllerState {
  let state: ControllerState = { ...before, timer: 'none' };
  if (state.run === null) return begin(state, context);
  const { reconcile } = state.run;
  const result = replay((state.program as Program).source, splitKey(reconcile.key), state.run);
  const run = { ...state.run, reconcile: { ...reconcile, logs: result.logs } };
  const inputInUs = Math.floor(JSON.stringify(run.answers).length / INPUT_CHARACTERS_PER_US);
  const costInUs = RUN_COST_IN_US + inputInUs + result.delayInUs;
  state = { ...state, cpuFreeAtUs: Math.max(state.cpuFreeAtUs, context.nowUs) + costInUs };
  for (const { text } of result.logs.slice(reconcile.logs.length))
    state = print(state, text, context, 'stdout');
  if ('call' in result) return makeCall(state, run, result.call, context);
  return finish(state, run, 'error' in result ? result.error : result.requeueAfterSeconds, context);
}

function makeCall(before: ControllerState, run: Run, raw: RawCall, context: Context): ControllerState {
  const { answer, event, ...planned } = planCall(before, raw, context.nowUs);
  const call = answer === undefined ? planned.call : completed(planned.call, answer);
  // A periodic reconcile stays in the background until it writes.
  if (planned.request !== undefined && planned.request.method !== 'GET') context.comeForward();
  const { key, calls } = run.reconcile;
  const cause = note(context, 'js-controller.call', { key, index: calls.length, call }, run.cause);
  const answers = answer === undefined ? run.answers : [...run.answers, answer];
  const reconcile = { ...run.reconcile, calls: [...calls, call] };
  const state = { ...before, run: { ...run, reconcile, answers, cause } };
  if (planned.request !== undefined)
    return { ...state, client: request(state.client, context, { ...planned.request, cause }) };
  if (event !== undefined) return { ...state, ...recordEvent(state, event, context, cause) };
  // The retry finds a kind that was defined after the controller started.
  return call.error?.reason === 'NoKindMatch' ? discover(state, context) : state;
}

export function onResponse(state: ControllerState, outcome: CallOutcome, context: Context): ControllerState {
  const { run } = state;
  const waiting = run?.reconcile.calls.at(-1);
  if (run === null || waiting?.outcome !== 'waiting') return state;
  const answer = withStatusHint(state, waiting, answerOf(waiting, outcome));
  const call = completed(waiting, answer);
  const { key, calls } = run.reconcile;
  const cause = note(context, 'js-controller.answered', { key, index: calls.length - 1, call });
  const reconcile = { ...run.reconcile, calls: calls.with(-1, call) };
  return { ...state, run: { ...run, reconcile, answers: [...run.answers, answer], cause } };
}

/** `result` is the error, or else the seconds after which to requeue. */
function finish(
  before: ControllerState,
  run: Run,
  result: CodeError | number,
  context: Context,
): ControllerState {
  const { key } = run.reconcile;
  const { nowUs } = context;
  const error = typeof result === 'number' ? undefined : result;
  let queue = doneKey(before.queue, key);
  if (typeof result !== 'number') queue = addKeyRateLimited(queue, key, context);
  else {
    const afterInUs = Math.ceil(Math.min(result, REQUEUE_MAX_IN_SECONDS) * 1e6);
    queue = forgetKey(queue, key);
    if (afterInUs > 0) queue = addKeyAfter(queue, key, afterInUs, context, true);
  }
  // Of several timers for a key, the queue keeps the earliest.
  const untilUs = error !== undefined || Number(result) > 0 ? queue.delayed.get(key) : undefined;
  const reconcile: Reconcile = {
    ...run.reconcile,
    endedAtUs: nowUs,
    ...(error && { error }),
    ...(untilUs !== undefined && { requeueAfterInUs: untilUs - nowUs }),
  };
  note(context, 'js-controller.finished', reconcile, run.cause);
  const failures = queue.failures.get(key) ?? 0;
  const state: ControllerState = {
    ...before,
    queue,
    run: null,
    delayed:
      untilUs === undefined
        ? before.delayed.without(key)
        : before.delayed.with(key, { key, failures, sinceUs: nowUs, untilUs, ...(error && { error }) }),
    last: [reconcile, ...before.last.filter((one) => one.key !== key)].slice(0, ROWS_MAX),
    reconcileCount: before.reconcileCount + 1,
  };
  if (error === undefined) return state;
  const retry = formatDurationUs(reconcile.requeueAfterInUs ?? 0);
  return print(
    state,
    `Reconciler error for ${key} (retry in ${retry}): ${formatCodeError(state.name, error)}`,
    context,
  );
}
