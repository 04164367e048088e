/**
 * The loop that every controller runs in: key queue → `reconcile(key, view)` → requests → forget, or come back with back-off. Written once.
 * Models the processNextWorkItem of upstream's controllers.
 */
import { lookupTable, ownValue } from '../../base/lookup.ts';
import { SortedMap } from '../../base/collections/sorted-map.ts';
import type { EventId } from '../../protocol/ids.ts';
import { isFailure, type Status } from '../../kube/api/status.ts';
import { type KubeObject } from '../../kube/json/value.ts';
import type { Context, Delivery } from '../sim/part.ts';
import {
  type ClientConfig,
  type ClientEvent,
  type ClientState,
  closeClient,
  createClient,
  handleDelivery,
  type Purpose,
  request,
} from './client.ts';
import type { Action, Answer, Batch, Controller, Plan, View } from './controller.ts';
import {
  createRecorder,
  isRecorderEvent,
  recordEvent,
  type Recording,
  recorderAnswered,
  recorderTimer,
  type RecorderState,
} from './event-recorder.ts';
import { type Change, type InformerSet, storeOf } from './informer.ts';
import { reconcileChart } from './reconcile.chart.ts';
import {
  addKey,
  addKeyAfter,
  addKeyRateLimited,
  createQueue,
  doneKey,
  forgetKey,
  queueTimer,
  takeKey,
  type WorkQueue,
} from './work-queue.ts';

/** CPU time of one reconcile, and of each further batch of its requests. */
const RECONCILE_IN_US = 250;
const BATCH_IN_US = 40;
const LINES_MAX = 12;

interface Version {
  readonly uid: string;
  readonly resourceVersion: string;
}

/** A reconcile whose requests are under way. */
export interface Run {
  readonly plan: Plan;
  readonly batch: number;
  /** Answers that are still to come in this batch. */
  readonly open: number;
  /** The first failure, or empty. */
  readonly error: string;
  /** What a plan that goes on has been answered so far. */
  readonly answers: readonly Answer[];
  /** What the last answer about a subject said of its object. */
  readonly versions: Readonly<Record<string, Version>>;
  readonly value: string;
  readonly startedAtUs: number;
}

export interface LoopState<M = unknown> {
  readonly client: ClientState;
  readonly queue: WorkQueue;
  readonly recorder: RecorderState;
  readonly memory: M;
  readonly runs: SortedMap<Run>;
  /** resourceVersion of the last write by key, until the cache shows it; only for controllers that wait for it. */
  readonly written: SortedMap<number>;
  /** What the last reconcile saw and did. */
  readonly last: readonly string[];
}

export function createLoop<M>(
  controller: Controller<M>,
  client: ClientConfig,
  nextId?: number,
): LoopState<M> {
  return {
    client: createClient(client, nextId),
    queue: createQueue(`${client.name}/queue`, controller.backoff),
    recorder: createRecorder(`${client.name}/recorder`, client.name),
    memory: controller.initial,
    runs: SortedMap.empty(),
    written: SortedMap.empty(),
    last: [],
  };
}

/** A loop to be changed: its fields are set anew, what they refer to is never edited. Written out, since that is the fast way to copy. */
function draftOf<M>(loop: LoopState<M>): { -readonly [F in keyof LoopState<M>]: LoopState<M>[F] } {
  const { client, queue, recorder, memory, runs, written, last } = loop;
  return { client, queue, recorder, memory, runs, written, last };
}

function withClient<M>(loop: LoopState<M>, client: ClientState): LoopState<M> {
  const next = draftOf(loop);
  next.client = client;
  return next;
}

function withQueue<M>(loop: LoopState<M>, queue: WorkQueue): LoopState<M> {
  const next = draftOf(loop);
  next.queue = queue;
  return next;
}

function withMemory<M>(loop: LoopState<M>, memory: M): LoopState<M> {
  if (loop.memory === memory) return loop;
  const next = draftOf(loop);
  next.memory = memory;
  return next;
}

function withRecording<M>(loop: LoopState<M>, recording: Recording): LoopState<M> {
  const next = draftOf(loop);
  next.recorder = recording.recorder;
  next.client = recording.client;
  return next;
}

function withWritten<M>(loop: LoopState<M>, written: SortedMap<number>): LoopState<M> {
  const next = draftOf(loop);
  next.written = written;
  return next;
}

/** Whether the cache is behind what this loop wrote of the object. What is gone is not waited for. */
function isBehind<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  key: string,
  caches: InformerSet,
): boolean {
  const written = loop.written.get(key);
  if (written === undefined) return false;
  const object = storeOf(caches, controller.informers[0] ?? '').get(key);
  return object !== undefined && Number(object.metadata.resourceVersion) < written;
}

function draftOfRun(run: Run): { -readonly [F in keyof Run]: Run[F] } {
  const { plan, batch, open, error, answers, versions, value, startedAtUs } = run;
  return { plan, batch, open, error, answers, versions, value, startedAtUs };
}

/** Gives up what is under way, for a process that starts anew. */
export function closeLoop<M>(controller: Controller<M>, loop: LoopState<M>, context: Context): LoopState<M> {
  for (const key of loop.queue.delayed.keys()) context.cancel(`${loop.queue.name}/after/${key}`);
  for (const { key } of controller.periodic ?? []) context.cancel(`${loop.queue.name}/every/${key}`);
  context.cancel(`${loop.recorder.name}/again`);
  const client = closeClient(loop.client, context);
  return createLoop(controller, client.config, client.nextId);
}

/** The process leads from now on: what is looked at again and again is looked at for the first time. */
export function startLoop<M>(controller: Controller<M>, loop: LoopState<M>, context: Context): LoopState<M> {
  let { queue } = loop;
  for (const { key, everyInUs } of controller.periodic ?? []) {
    queue = addKey(queue, key, context);
    armPeriodic(queue, key, everyInUs, context);
  }
  return queue === loop.queue ? loop : withQueue(loop, queue);
}

function armPeriodic({ name }: WorkQueue, key: string, everyInUs: number, context: Context): void {
  context.timer({
    name: `${name}/every/${key}`,
    afterInUs: everyInUs,
    data: key,
    periodic: true,
    background: true,
  });
}

/** A timer may be that of a periodic key: the loop with the key queued, or null. */
function periodicTimer<M>(
  { periodic }: Controller<M>,
  loop: LoopState<M>,
  timer: string,
  context: Context,
): LoopState<M> | null {
  if (periodic === undefined || !timer.startsWith(`${loop.queue.name}/every/`)) return null;
  for (const { key, everyInUs } of periodic) {
    if (!timer.endsWith(`/${key}`)) continue;
    armPeriodic(loop.queue, key, everyInUs, context);
    return withQueue(loop, addKey(loop.queue, key, context));
  }
  return null;
}

/** An informer saw a change: keep the indexes, queue the keys. Call `processWorkQueue` after the last change of a delivery. */
export function observe<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  change: Change,
  caches: InformerSet,
  context: Context,
): LoopState<M> {
  const { memory, keys, later } = controller.observe(loop.memory, change, caches);
  let { queue } = loop;
  for (const key of keys) queue = addKey(queue, key, context);
  for (const { key, afterInUs } of later ?? []) queue = addKeyAfter(queue, key, afterInUs, context);
  if (queue === loop.queue) return withMemory(loop, memory);
  const next = draftOf(loop);
  next.memory = memory;
  next.queue = queue;
  return next;
}

/** Lets free workers take keys. */
export function processWorkQueue<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  caches: InformerSet,
  context: Context,
): LoopState<M> {
  let next = loop;
  while (next.queue.order.length > 0 && next.runs.size < controller.workers) {
    const taken = takeKey(next.queue);
    if (taken === null) break;
    const { key, cause } = taken;
    // The change that it waits for will queue the key again.
    if (isBehind(controller, next, key, caches)) {
      next = withQueue(next, doneKey(taken.queue, key));
      continue;
    }
    if (next.written.has(key)) next = withWritten(next, next.written.without(key));
    const plan = controller.reconcile(key, viewOf(next, caches, context));
    if (plan.wait) context.explain(plan.wait);
    next = withQueue(next, taken.queue);
    const run: Run = {
      plan,
      batch: -1,
      open: 0,
      error: '',
      answers: [],
      versions: {},
      value: 'reconciling',
      startedAtUs: context.nowUs,
    };
    if (plan.batches.every((batch) => batch.actions.length === 0 || batch.when === 'failed')) {
      if (plan.remember !== undefined || plan.events !== undefined || plan.wake !== undefined)
        next = begin(controller, next, key, plan, context, cause);
      next = context.withCause(cause, () => finish(controller, next, key, run, context));
    } else {
      // Routine looks for work without a word; finding some is news.
      if (taken.background && !plan.isRoutine) context.comeForward();
      const from = next.queue.failures.has(key) ? 'backing off' : 'idle';
      context.phase({
        chart: 'reconcile',
        subject: `${controller.name}/${key}`,
        from,
        to: 'reconciling',
        cause,
      });
      next = begin(controller, next, key, plan, context, cause);
      next = context.withCause(cause, () =>
        nextBatch(controller, next, key, run, { caches, context, cause }),
      );
    }
  }
  return next;
}

function viewOf<M>({ memory }: LoopState<M>, caches: InformerSet, context: Context): View<M> {
  return { caches, memory, nowUs: context.nowUs, epochSeconds: context.epochSeconds };
}

/** What a plan comes to besides its requests: what is remembered, the Events it tells, the keys it wakes. */
function begin<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  key: string,
  plan: Plan,
  context: Context,
  cause?: EventId,
): LoopState<M> {
  let next = controller.begun
    ? withMemory(loop, controller.begun(loop.memory, key, plan, context.nowUs))
    : loop;
  for (const spec of plan.events ?? []) next = withRecording(next, recordEvent(next, spec, context, cause));
  let { queue } = next;
  for (const woken of plan.wake ?? [])
    queue = context.withCause(cause ?? 0, () => addKey(queue, woken, context));
  return queue === next.queue ? next : withQueue(next, queue);
}

interface Behind {
  readonly caches: InformerSet;
  readonly context: Context;
  readonly cause?: EventId;
}

/** A refusal that no second try will change and that is nobody's fault: the namespace is on its way out, and this object with it. */
const IN_VAIN = 'the namespace is being terminated';

function isInVain(outcome: Outcome): boolean {
  if (outcome === 'lost' || outcome.kind !== 'answer' || outcome.response.code !== 403) return false;
  const { details } = outcome.response.body as Pick<Status, 'details'>;
  return details?.causes?.some(({ reason }) => reason === 'NamespaceTerminating') === true;
}

function isDue(batch: Batch, error: string): boolean {
  if (error === IN_VAIN) return batch.when === 'always' && batch.actions.length > 0;
  return (
    batch.actions.length > 0 && (batch.when === 'always' || (error === '') === (batch.when === undefined))
  );
}

/** Everything planned is answered: the controller plans on from the answers. */
function planOn<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  key: string,
  run: Run,
  behind: Behind,
): LoopState<M> {
  const { caches, context, cause } = behind;
  const proceed = controller.proceed as NonNullable<Controller<M>['proceed']>;
  const plan = proceed(key, viewOf(loop, caches, context), run.plan.then, run.answers);
  if (plan.wait) context.explain(plan.wait);
  if (context.background && !plan.isRoutine && plan.batches.length > 0) context.comeForward();
  const next = begin(controller, loop, key, plan, context, cause);
  const now = draftOfRun(run);
  now.plan = plan.reason || !run.plan.reason ? plan : { ...plan, reason: run.plan.reason };
  now.batch = -1;
  now.answers = [];
  return nextBatch(controller, next, key, now, behind);
}

/** Sends the next batch that is due; without one the reconcile is over, unless its plan goes on. */
function nextBatch<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  key: string,
  run: Run,
  behind: Behind,
): LoopState<M> {
  const { context, cause } = behind;
  const { batches } = run.plan;
  let { memory } = loop;
  let at = run.batch + 1;
  for (; at < batches.length && !isDue(batches[at] as Batch, run.error); at += 1) {
    const batch = batches[at] as Batch;
    if (batch.when !== undefined || !controller.settled) continue;
    for (const action of batch.actions) memory = controller.settled(memory, key, action, false);
  }
  const batch = batches[at];
  if (batch === undefined && run.error === '' && run.plan.then !== undefined)
    return planOn(controller, withMemory(loop, memory), key, run, behind);
  const event = run.value === 'reconciling' ? 'PLANNED' : 'ANSWERED';
  const facts: Readonly<Record<string, boolean>> = lookupTable({
    'work to do': batch !== undefined,
    'more batches': batch !== undefined,
    failed: run.error !== '',
  });
  const { to } = reconcileChart.step(run.value, event, (guard) => facts[guard] === true);
  const subject = `${controller.name}/${key}`;
  if (to !== run.value)
    context.phase({ chart: 'reconcile', subject, from: run.value, to, cause, data: summaryOf(batch) });
  const now = draftOfRun(run);
  now.value = to;
  if (batch === undefined) return finish(controller, withMemory(loop, memory), key, now, context);
  let { client } = loop;
  const afterInUs = context.work(run.batch < 0 ? RECONCILE_IN_US : BATCH_IN_US);
  batch.actions.forEach((action, index) => {
    client = request(client, context, {
      server: action.server,
      timeoutInUs: action.timeoutInUs,
      method: action.method,
      path: action.path,
      query: action.query,
      body: bodyOf(action, batch, run),
      contentType: action.contentType,
      accept: action.accept,
      purpose: { for: 'reconcile', key, batch: at, index },
      subject: action.subject,
      afterInUs,
      cause,
      reason: action.method === 'GET' ? undefined : (action.reason ?? run.plan.reason),
    });
  });
  now.batch = at;
  now.open = batch.actions.length;
  const next = draftOf(loop);
  next.memory = memory;
  next.client = client;
  next.runs = loop.runs.with(key, now);
  return next;
}

/** Lets the page tell which requests belong to which reconcile when one event starts several. */
function summaryOf(batch: Batch | undefined): unknown {
  const first = batch?.actions[0];
  return first && { method: first.method, target: first.subject, count: batch.actions.length };
}

function bodyOf(action: Action, batch: Batch, run: Run): unknown {
  const version = action.freshVersion ? run.versions[action.subject]?.resourceVersion : undefined;
  const referred = action.refersTo === undefined ? undefined : run.versions[action.refersTo];
  let { body } = action;
  if (referred !== undefined)
    body = fill(body, { '{uid}': referred.uid, '{resourceVersion}': referred.resourceVersion });
  if (version !== undefined) {
    const object = body as KubeObject;
    body = { ...object, metadata: { ...object.metadata, resourceVersion: version } };
  }
  return batch.when === 'failed' ? fill(body, { '{error}': run.error }) : body;
}

/** A body with placeholders replaced wherever a string is exactly one of them. */
function fill(value: unknown, by: Readonly<Record<string, string>>): unknown {
  if (typeof value === 'string') return ownValue(by, value) ?? value;
  if (Array.isArray(value)) return value.map((item) => fill(item, by));
  if (typeof value !== 'object' || value === null) return value;
  const filled: Record<string, unknown> = {};
  for (const name of Object.keys(value)) filled[name] = fill((value as Record<string, unknown>)[name], by);
  return filled;
}

/** Hands a delivery to the loop: answers to its requests and its timers. */
export function handleLoop<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  delivery: Delivery,
  caches: InformerSet,
  context: Context,
): { readonly loop: LoopState<M>; readonly mine: boolean } {
  if (delivery.kind === 'timer') {
    const periodic = periodicTimer(controller, loop, delivery.name, context);
    if (periodic !== null) return { loop: periodic, mine: true };
    const queue = queueTimer(loop.queue, delivery.name, delivery.data, context);
    if (queue !== null) return { loop: withQueue(loop, queue), mine: true };
    const recording = recorderTimer(loop, delivery.name, context);
    if (recording !== null) return { loop: withRecording(loop, recording), mine: true };
  }
  const { client, event, mine } = handleDelivery(loop.client, delivery, context);
  let next = client === loop.client ? loop : withClient(loop, client);
  if (event === null) return { loop: next, mine };
  const behind = { caches, context };
  if (event.kind !== 'reset') return { loop: onEvent(controller, next, event.purpose, event, behind), mine };
  for (const { purpose } of event.lost) next = onEvent(controller, next, purpose, 'lost', behind);
  return { loop: next, mine };
}

type Outcome = Exclude<ClientEvent, { kind: 'reset' }> | 'lost';

function onEvent<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  purpose: Purpose,
  outcome: Outcome,
  behind: Behind,
): LoopState<M> {
  if (isRecorderEvent(loop.recorder, purpose)) {
    return withRecording(loop, recorderAnswered(loop, outcome, behind.context));
  }
  const key = purpose['key'] as string;
  const run = loop.runs.get(key);
  if (run === undefined || run.batch !== purpose['batch']) return loop;
  return onAnswer(
    controller,
    loop,
    key,
    run,
    (run.plan.batches[run.batch] as Batch).actions[purpose['index'] as number] as Action,
    outcome,
    behind,
  );
}

function onAnswer<M>(
  controller: Controller<M>,
  loop: LoopState<M>,
  key: string,
  run: Run,
  action: Action,
  outcome: Outcome,
  behind: Behind,
): LoopState<M> {
  const { context } = behind;
  const error = errorOf(action, outcome);
  const memory = controller.settled
    ? controller.settled(loop.memory, key, action, error === '')
    : loop.memory;
  const answer =
    outcome !== 'lost' && outcome.kind === 'answer' ? (outcome.response.body as KubeObject | null) : null;
  let next = withMemory(loop, memory);
  const spec = error === '' ? action.onSuccess : action.onFailure;
  if (spec && error !== IN_VAIN) {
    const message = spec.message.replace('{name}', answer?.metadata?.name ?? '').replace('{error}', error);
    next = withRecording(next, recordEvent(next, { ...spec, message }, context));
  }
  if (controller.waitsForOwnWrites && error === '' && answer !== null && isOwnWrite(action, key))
    next = withWritten(next, next.written.with(key, Number(answer.metadata.resourceVersion)));
  const after = answered(run, action, outcome, error);
  if (after.open > 0) return withRuns(next, next.runs.with(key, after));
  return nextBatch(controller, next, key, after, behind);
}

/** The run with one answer more: its failure, what the rest of the plan wants to know of it. */
function answered(run: Run, action: Action, outcome: Outcome, error: string): Run {
  const after = draftOfRun(run);
  after.open -= 1;
  if (run.error === '') after.error = error;
  if (outcome === 'lost' || outcome.kind !== 'answer') {
    if (action.isProbe) after.answers = [...run.answers, { action, code: 0, body: silenceOf(outcome) }];
    return after;
  }
  const { code, body } = outcome.response;
  if (run.plan.then !== undefined) after.answers = [...run.answers, { action, code, body }];
  const { resourceVersion, uid = '' } = (error === '' && (body as KubeObject | null)?.metadata) || {};
  if (resourceVersion !== undefined && isReadAgain(run, action.subject))
    after.versions = { ...run.versions, [action.subject]: { resourceVersion, uid } };
  return after;
}

function isOwnWrite({ method, subject }: Action, key: string): boolean {
  return method === 'PUT' && subject.endsWith(`/${key}`);
}

/** Whether a later batch asks for what this answer brought. */
function isReadAgain({ plan, batch }: Run, subject: string): boolean {
  for (let at = batch + 1; at < plan.batches.length; at += 1) {
    const { actions } = plan.batches[at] as Batch;
    for (const action of actions)
      if ((action.freshVersion && action.subject === subject) || action.refersTo === subject) return true;
  }
  return false;
}

function withRuns<M>(loop: LoopState<M>, runs: SortedMap<Run>): LoopState<M> {
  const next = draftOf(loop);
  next.runs = runs;
  return next;
}

/** Why there is no answer. */
function silenceOf(outcome: Outcome): string {
  if (outcome === 'lost') return 'connection lost';
  return outcome.kind === 'refused' ? 'connection refused' : 'the server did not answer in time';
}

function errorOf(action: Action, outcome: Outcome): string {
  if (outcome === 'lost' || outcome.kind !== 'answer') return action.isProbe ? '' : silenceOf(outcome);
  const { code, body } = outcome.response;
  if (code < 300) return '';
  if (isInVain(outcome)) return IN_VAIN;
  if (action.mayFail) return '';
  const status = body as { readonly kind?: unknown } | null;
  if (status === null || !isFailure(status)) return `the server answered ${code}`;
  return status.reason !== undefined && action.ignore?.includes(status.reason)
    ? ''
    : (status.message ?? String(code));
}

/** The reconcile is over: forget the key's failures, or come back with back-off. */
function finish<M>(
  { retriesMax = Number.POSITIVE_INFINITY, looksRegularly }: Controller<M>,
  loop: LoopState<M>,
  key: string,
  run: Run,
  context: Context,
): LoopState<M> {
  let queue = doneKey(loop.queue, key);
  const failed = run.error === '' ? run.plan.failure !== undefined : run.error !== IN_VAIN;
  if (failed && (queue.failures.get(key) ?? 0) < retriesMax) queue = addKeyRateLimited(queue, key, context);
  else {
    queue = forgetKey(queue, key);
    const { requeueAfterInUs, isRoutine } = run.plan;
    if (!failed && requeueAfterInUs !== undefined)
      queue = addKeyAfter(queue, key, requeueAfterInUs, context, looksRegularly || isRoutine);
  }
  const next = draftOf(loop);
  next.queue = queue;
  next.runs = loop.runs.without(key);
  const { batches, saw } = run.plan;
  // A look that found nothing leaves what was last seen.
  if (batches.length > 0 || saw.length > 0) next.last = linesOf(key, run);
  return next;
}

function linesOf(key: string, run: Run): readonly string[] {
  const lines = [key, ...run.plan.saw];
  for (const { actions, when } of run.plan.batches) {
    if ((run.error === '' && when === 'failed') || actions.length === 0) continue;
    const [first] = actions;
    if (first)
      lines.push(`${first.method} ${first.subject}${actions.length > 1 ? ` ×${actions.length}` : ''}`);
  }
  const error = run.error === '' ? run.plan.failure : run.error;
  if (error !== undefined) lines.push(error);
  return lines.length <= LINES_MAX
    ? lines
    : [...lines.slice(0, LINES_MAX - 1), `… ${lines.length - LINES_MAX + 1}`];
}
