/** Where the time of an API request went, and which messages it took. */
import type { PartId } from '../../../../protocol/ids.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../../protocol/trace.ts';
import type { StageMark } from '../../../../protocol/view-state.ts';
import { phasesOf, type RequestModel, requestModelOf } from '../../../trace/api-requests/request-model.ts';
import { answerAt, isApiRequest } from '../../../trace/api-requests/requests.ts';
import type { StageState } from '../../../trace/api-requests/stage-state.ts';
import { watchEventsOf, writeOf } from '../../../trace/api-requests/watch-events.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { requestOfPhase } from '../versions/writes.ts';
import { busyMembersOf, type Replication, replicationOfTxn } from './replication.ts';

export type StageId =
  | 'authentication'
  | 'authorization'
  | 'admission'
  | 'read'
  /** It is answered without a call to etcd. */
  | 'cache'
  | 'proposal'
  | 'wal'
  /** From the commit until etcd's answer. */
  | 'apply'
  | 'watch';

export interface Stage {
  readonly id: StageId;
  readonly state: 'done' | 'failed' | 'waiting' | 'unreached';
  /** Undefined if it was not reached, or took no time. */
  readonly span: readonly [fromUs: number, toUs: number] | undefined;
}

export interface RequestCourse {
  readonly request: HopEvent;
  readonly model: RequestModel;
  readonly answer: HopEvent | undefined;
  readonly write: ObjectEvent | undefined;
  readonly stages: readonly Stage[];
  /** The calls to etcd, with their answers. */
  readonly etcdMessages: readonly HopEvent[];
  readonly replication: Replication | undefined;
  /** The members whose earlier fsync held up the proposal. */
  readonly busyMembers: readonly PartId[];
  readonly watchEvents: readonly HopEvent[];
  /** Everything above, in order of time. */
  readonly messages: readonly HopEvent[];
}

export const inOrder = (hops: readonly (HopEvent | undefined)[]): readonly HopEvent[] =>
  [...new Set(hops)].filter((hop) => hop !== undefined).sort((a, b) => a.atUs - b.atUs || a.id - b.id);

/** The API request of which an event is the request itself, the response or a phase. */
export function apiRequestOf(trace: TraceWindow, event: TraceEvent): HopEvent | undefined {
  if (event.kind !== 'hop') return requestOfPhase(trace, event);
  const request = trace.hopById(event.exchange);
  if (request === undefined || !isApiRequest(request)) return undefined;
  return event.id === request.id || event.id === answerAt(trace, request, event.atUs)?.id
    ? request
    : undefined;
}

/** kube-apiserver has let the caller act as another user, so the credentials are not that user's. */
export function isImpersonated({ request: { programs }, model }: RequestCourse): boolean {
  const flags = programs?.calls.find(({ id }) => id === programs.by)?.flags ?? {};
  return ('as' in flags || 'kube-as-user' in flags) && model.steps.authentication !== 'failed';
}

const GATES = [
  ['authentication', ['authentication', 'audit']],
  ['authorization', ['priority-and-fairness', 'authorization']],
  ['admission', ['decode-and-default', 'mutating-admission', 'validation', 'validating-admission']],
] as const;

function gateStages({ steps, request }: RequestModel, marks: readonly StageMark[], endUs: number): Stage[] {
  const states: Readonly<Record<(typeof GATES)[number][0], readonly StageState[]>> = {
    authentication: [steps.authentication],
    authorization: [steps.authorization],
    admission: [
      steps.defaulting,
      steps['mutating-admission'],
      steps.validation,
      steps['validating-admission'],
    ],
  };
  return GATES.flatMap(([id, names]): Stage[] => {
    const isOwn = ({ stage }: StageMark) => names.some((name) => name === stage);
    const start = marks.find(isOwn);
    // A read changes nothing, so it has no admission.
    if (start === undefined)
      return id === 'admission' && request.verb === 'GET'
        ? []
        : [{ id, state: 'unreached', span: undefined }];
    const state = states[id].includes('failed') ? 'failed' : states[id].includes('now') ? 'waiting' : 'done';
    return [{ id, state, span: [start.atUs, marks[marks.findLastIndex(isOwn) + 1]?.atUs ?? endUs] }];
  });
}

const unreached = (...ids: readonly StageId[]): Stage[] =>
  ids.map((id) => ({ id, state: 'unreached', span: undefined }));

type Parts = Omit<RequestCourse, 'stages' | 'messages'>;

function writeStages(txn: HopEvent, course: Parts, endUs: number): Stage[] {
  const { model, answer, write, replication, watchEvents, etcdMessages } = course;
  const open = answer === undefined ? 'waiting' : 'failed';
  if (replication === undefined) {
    const state = write === undefined ? open : 'done';
    return [
      { id: 'proposal', state, span: [txn.atUs, endUs] },
      ...(write ? [] : unreached('wal', 'apply', 'watch')),
    ];
  }
  const { startUs, committedAtUs } = replication;
  const sent = watchEvents.map(({ atUs }) => atUs);
  const arrived = watchEvents.map(({ dueAtUs }) => dueAtUs);
  const applied = etcdMessages.find(({ role, exchange }) => role === 'answer' && exchange === txn.exchange);
  // A transaction whose comparison fails is committed too, and changes nothing.
  const isRefused = model.steps.storage === 'failed' && committedAtUs !== undefined;
  return [
    { id: 'proposal', state: isRefused ? 'failed' : 'done', span: [txn.atUs, startUs] },
    {
      id: 'wal',
      state: committedAtUs === undefined ? open : 'done',
      span: [startUs, committedAtUs ?? endUs],
    },
    committedAtUs === undefined
      ? { id: 'apply', state: 'unreached', span: undefined }
      : { id: 'apply', state: applied ? 'done' : open, span: [committedAtUs, applied?.dueAtUs ?? endUs] },
    {
      id: 'watch',
      state: write === undefined ? 'unreached' : 'done',
      span: sent.length === 0 ? undefined : [Math.min(...sent), Math.max(...arrived)],
    },
  ];
}

function storageStages(course: Parts, marks: readonly StageMark[], endUs: number): Stage[] {
  const { request, model, etcdMessages } = course;
  const txn = etcdMessages.findLast(({ verb }) => verb === 'Txn');
  if (txn !== undefined) return writeStages(txn, course, endUs);
  const { storage } = model.steps;
  if (storage === 'unreached' || storage === 'ahead')
    return request.verb === 'GET' ? unreached('read') : unreached('proposal', 'wal', 'apply', 'watch');
  const state = storage === 'failed' ? 'failed' : storage === 'now' ? 'waiting' : 'done';
  const [call] = etcdMessages;
  if (call === undefined) return [{ id: 'cache', state, span: [marks.at(-1)?.atUs ?? endUs, endUs] }];
  const last = etcdMessages.at(-1);
  return [{ id: 'read', state, span: [call.atUs, last?.role === 'answer' ? last.dueAtUs : endUs] }];
}

/** The messages by which a watch event came from etcd, and a proposal went to the leader. */
function relaysOf(trace: TraceWindow, txn: HopEvent | undefined, { write, replication, watchEvents }: Parts) {
  const proposal = trace
    .eventsBetween((txn?.atUs ?? 0) - 1, replication?.startUs ?? -1)
    .find((hop) => hop.kind === 'hop' && hop.verb === 'MsgProp' && hop.subject === write?.key);
  return [proposal?.id ?? 0, ...watchEvents.map(({ cause }) => cause)].map((id) => trace.hopById(id));
}

/** As far as the run has been computed, wherever the playhead is. */
export function requestCourseOf(trace: TraceWindow, request: HopEvent): RequestCourse {
  const model = requestModelOf(trace, request, trace.frontierUs);
  const answer = answerAt(trace, request, Number.POSITIVE_INFINITY);
  const phases = phasesOf(trace, request, answer?.atUs ?? trace.frontierUs);
  const marks = (phases.at(-1)?.data as { readonly stages: readonly StageMark[] } | undefined)?.stages ?? [];
  const calls = phases.flatMap(({ id }) => trace.effectsOf(id)).filter((event) => event.kind === 'hop');
  const exchanges = calls
    .filter(({ role }) => role === 'request')
    .flatMap((call) => inOrder([call, trace.answerOf(call.id)]));
  const etcdMessages = exchanges.filter(({ wire }) => wire === 'etcd');
  const txn = etcdMessages.findLast(({ verb }) => verb === 'Txn');
  const write = answer && writeOf(trace, answer);
  const replication = txn && replicationOfTxn(trace, txn);
  const parts: Parts = {
    request,
    model,
    answer,
    write,
    etcdMessages,
    replication,
    busyMembers: txn && replication ? busyMembersOf(trace, txn, replication) : [],
    watchEvents: write === undefined ? [] : watchEventsOf(trace, write),
  };
  const endUs = answer?.atUs ?? Math.max(trace.frontierUs, request.dueAtUs);
  return {
    ...parts,
    stages:
      marks.length === 0 ? [] : [...gateStages(model, marks, endUs), ...storageStages(parts, marks, endUs)],
    messages: inOrder([
      request,
      answer,
      ...exchanges,
      ...(parts.replication?.messages ?? []),
      ...relaysOf(trace, txn, parts),
      ...parts.watchEvents,
    ]),
  };
}
