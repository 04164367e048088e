import { lastDecisionOf } from '../decision/last-decision.ts';
import type {
  HopEvent,
  LogEvent,
  NoteEvent,
  ObjectEvent,
  PhaseEvent,
  TraceEvent,
} from '../../../protocol/trace.ts';
import { type CaptionLine, captionForHop } from './caption-hops.ts';
import { hopSubjectName, objectName, partName, partLocationOf } from './caption-names.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import { listAt, numberAt, textAt } from '../fields.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

const NEW_FROM_SHARE = 0.3;
const STAGES = new Set([
  'authentication',
  'audit',
  'priority-and-fairness',
  'queued',
  'authorization',
  'decode-and-default',
  'mutating-admission',
  'validation',
  'validating-admission',
  'registry',
  'etcd',
  'kubelet',
  'answered',
  'refused',
]);
const ROLES = new Set(['Leader', 'Candidate', 'PreCandidate', 'Follower']);
/** Which extension points are told by which sentence. */
const POINTS = new Map([
  ['PreFilter', 'Filter'],
  ['Filter', 'Filter'],
  ['PreScore', 'Score'],
  ['Score', 'Score'],
  ['NormalizeScore', 'Score'],
  ['Reserve', 'Reserve'],
  ['Permit', 'Reserve'],
  ['assumed', 'Reserve'],
  ['preempting', 'preempting'],
  ['nominated', 'nominated'],
]);
const WORKER = new Set([
  'Admitting',
  'MountingVolumes',
  'CreatingSandbox',
  'PullingImage',
  'StartingContainers',
  'Idle',
  'TerminatingPod',
  'TerminatedPod',
]);

/** `SyncPod.PullingImage` → `PullingImage`: the innermost state. */
function innermost(state: string): string {
  return state.slice(Math.max(state.lastIndexOf('.'), state.lastIndexOf('/')) + 1);
}

/** The caption's rule for any event, as it stands at `us`; there is one for every kind. */
export function captionForEvent(trace: TraceWindow, event: TraceEvent, us = event.atUs): CaptionLine {
  switch (event.kind) {
    case 'hop':
      return lessIfSeen(captionForHop(trace, event), trace.shareOf(event.id));
    case 'phase':
      return lessIfSeen(captionForPhase(trace, event, us), trace.shareOf(event.id));
    case 'object':
      return captionForObject(trace, event);
    case 'log':
      return captionForLog(event);
    case 'note':
      return captionForNote(event);
  }
}

/** What was told a moment ago gives way to what is new. */
function lessIfSeen(line: CaptionLine, share: number): CaptionLine {
  return share >= NEW_FROM_SHARE ? line : { ...line, weight: line.weight / 2 };
}

/** The HTTP request that goes through kube-apiserver in this phase: its subject is `req` and the number of the message. */
function requestOf(trace: TraceWindow, event: PhaseEvent): HopEvent | undefined {
  return trace.hopById(Number(event.subject.replace('req ', '')));
}

/** A phase's subject is a Pod key, a container of a Pod, an image, a request or an entry. */
function subjectName(event: PhaseEvent): string {
  const parts = event.subject.split('/');
  if (event.chart === 'image') return parts.slice(parts[1] === 'library' ? 2 : 0).join('/');
  if (event.chart === 'container' || event.chart === 'sandbox' || event.chart === 'pod-worker')
    return `Pod ${parts[1] ?? event.subject}`;
  return parts.length > 1 ? objectName(event.subject) : event.subject;
}

function captionForPhase(trace: TraceWindow, event: PhaseEvent, us: number): CaptionLine {
  if (event.chart === 'request-pipeline') return captionForStage(trace, event, us);
  const state = innermost(event.to);
  const object = subjectName(event);
  const node = event.chart === 'scheduling-cycle' ? chosenNode(trace, event) : partLocationOf(event.part);
  const params = { part: partName(event.part), object, state, point: state, subject: object, node };
  const [rule, weight] = ruleOfPhase(event, state);
  return { rule, params, weight };
}

function chosenNode(trace: TraceWindow, event: PhaseEvent): string {
  const viewState = trace.viewStateAt(event.part, event.atUs)?.detail;
  return lastDecisionOf(viewState)?.chosen ?? '';
}

/** The stages of one phase of a request are marks in its data: `{ stage, atUs }`, by time. */
function stageAt(event: PhaseEvent, us: number): string {
  if (event.from !== 'authentication') return innermost(event.to);
  const marks = listAt(event.data, 'stages').filter((mark) => numberAt(mark, 'atUs') <= us);
  return textAt(marks.at(-1), 'stage') || innermost(event.to);
}

function captionForStage(trace: TraceWindow, event: PhaseEvent, us: number): CaptionLine {
  const stage = stageAt(event, us);
  const request = requestOf(trace, event);
  const isRead =
    request?.verb === 'GET' || (request !== undefined && subresourceOfLabel(request.label) === 'token');
  const rule = `stage-${stage}${isRead && (stage === 'etcd' || stage === 'registry') ? '-read' : ''}`;
  const params = {
    part: partName(event.part),
    object: request === undefined ? event.subject : hopSubjectName(request.subject, request.label),
    user: textAt(event.data, 'user'),
    subject: event.subject,
    state: stage,
  };
  // What a person asked for is followed through the stages; of all other requests the messages say enough.
  const weight = request?.from === 'kubectl' && !isRead && stage !== 'answered' ? 83 : 29;
  return { rule: STAGES.has(stage) ? rule : 'phase', params, weight };
}

const STEPS = new Set([
  'image-Resolving',
  'image-Downloading',
  'image-Unpacking',
  'image-Failed',
  'sandbox-Creating',
  'sandbox-Networking',
  'container-Starting',
  'container-Exited',
]);

function ruleOfPhase(event: PhaseEvent, state: string): readonly [string, number] {
  switch (event.chart) {
    case 'role':
    case 'raft-role':
      return [ROLES.has(state) ? `role-${state}` : 'phase', state === 'Leader' ? 96 : 70];
    case 'wal':
      if (state.toLowerCase().includes('commit')) return ['commit', 56];
      return [event.subject.startsWith('term') ? 'fsync-vote' : 'fsync', 56];
    case 'scheduling-cycle':
      if (state === 'error') return ['schedule-error', 90];
      if (/fail|unschedul/i.test(state)) return ['schedule-failed', 90];
      return POINTS.has(state) ? [`schedule-${POINTS.get(state)}`, 77] : ['schedule', 30];
    case 'binding-cycle':
      return ['bind-phase', 55];
    case 'reconcile':
      return ['reconcile', 53];
    case 'pod-worker':
      if (event.to.startsWith('TerminatingPod')) return ['pod-TerminatingPod', 70];
      return [WORKER.has(state) ? `pod-${state}` : 'pod-worker', state === 'Idle' ? 20 : 66];
    case 'sandbox':
    case 'container':
    case 'image':
      return ruleOfWork(event, state);
    default:
      return ['phase', 25];
  }
}

function ruleOfWork(event: PhaseEvent, state: string): readonly [string, number] {
  const step = `${event.chart}-${state}`;
  return [STEPS.has(step) ? step : event.chart, state === 'Failed' ? 78 : event.chart === 'image' ? 64 : 52];
}

function captionForObject(trace: TraceWindow, event: ObjectEvent): CaptionLine {
  const params = { object: objectName(event.key), revision: event.resourceVersion };
  if (event.key.startsWith('pods/') && event.verb === 'MODIFIED') {
    const object = trace.objectAt(event.key, event.atUs)?.object;
    if (textAt(object, 'metadata', 'deletionTimestamp') !== '')
      return { rule: 'leaving', params, weight: 85 };
    if (textAt(object, 'status', 'phase') === 'Running') return { rule: 'running', params, weight: 85 };
  }
  return { rule: `object-${event.verb}`, params, weight: event.key.startsWith('events') ? 5 : 30 };
}

function captionForLog(event: LogEvent): CaptionLine {
  if (event.stream === 'prompt') return { rule: 'action', params: { line: event.text }, weight: 90 };
  if (event.part === 'kubectl') return { rule: 'printed', params: {}, weight: 40 };
  const pod = event.source.split('/').slice(0, 3).join('/');
  return { rule: 'container-log', params: { object: objectName(pod) }, weight: 26 };
}

/** Part ids among the params become names. */
function namedParams(params: NoteEvent['params']): Readonly<Record<string, string | number>> {
  const named: Record<string, string | number> = { ...params };
  for (const key of ['from', 'to', 'a', 'b', 'part'])
    if (typeof named[key] === 'string') named[key] = partName(named[key]);
  return named;
}

const NOTES = new Map<string, readonly [string, number]>([
  ['root.action', ['action', 91]],
  ['root.boot', ['boot', 60]],
  ['root.timer', ['timer', 22]],
  ['root.fault', ['fault', 99]],
  ['fault.lost', ['lost', 92]],
  ['fault.held', ['held', 60]],
]);

function captionForNote(event: NoteEvent): CaptionLine {
  const [known, weight] = NOTES.get(event.code) ?? ['note', 24];
  const rule = event.params['healed'] === undefined ? known : 'healed';
  const { params } = event;
  const fault = [
    params['kind'] ?? params['fault'] ?? '',
    params['part'] ?? '',
    params['a'] ?? '',
    params['b'] ?? '',
  ]
    .filter((word) => word !== '')
    .map((word) => partName(String(word)))
    .join(' · ');
  return {
    rule,
    params: {
      ...namedParams(params),
      part: partName(event.part),
      what: event.code,
      line: params['line'] ?? '',
      timer: params['timer'] ?? '',
      fault,
      verb: params['verb'] ?? '',
    },
    weight,
  };
}
