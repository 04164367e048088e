import { refusalCauseOf } from '../../trace/api-requests/refusal-cause.ts';
import { lastDecisionOf } from '../decision/last-decision.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isProgramPart } from '../../../protocol/external-program.ts';
import { objectName, partLocationOf, partRoleOf } from '../captions/caption-names.ts';
import { subresourceOfLabel, urlPathOfLabel } from '../../trace/hop-path.ts';
import { chapterIndexOf } from './moments.ts';
import { onController } from './on-controller.ts';
import { onProgramRequest, onProgramResponse, onProgramWatch } from './on-external-program.ts';
import { onHelmRead } from './on-helm.ts';
import { onOwnController } from './on-own-controller.ts';
import { onTunnelOpened, opensTunnel } from './on-port-forward.ts';
import type { StoryRun } from './run.ts';
import { narrateEnding, type StepOverrides, narrateHop, type NarrationContext } from './narration.ts';
import { markedStepOf, storedStepOf } from './stored-step.ts';
import { endWaiting, narrateWait } from './waits.ts';

const kindOf = (key: string) => key.slice(0, key.indexOf('/'));

/** A server-side apply is a PATCH, which creates the object if it is missing. */
const isCreation = ({ trace }: NarrationContext, { verb, label, subject, atUs }: HopEvent): boolean =>
  verb === 'POST' ||
  (verb === 'PATCH' && label.includes('force=') && trace.objectAt(subject, atUs)?.object === undefined);

/** What a message means in the run that it belongs to. */
export function onHop(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (hop.verb === 'RST') return;
  if (hop.wire === 'raft') {
    if (run.kind === 'line' && hop.verb === 'MsgApp' && hop.label.includes('entr'))
      narrateHop(telling, run, hop, 'copy');
    return;
  }
  if (hop.wire === 'etcd') return run.kind === 'line' ? onEtcd(telling, run, hop) : undefined;
  if (hop.wire === 'cri') return onRuntime(telling, run, hop);
  if (opensTunnel(run, hop)) return onTunnelOpened(telling, run, hop);
  if (hop.role === 'event') return onWatch(telling, run, hop);
  if (isProgramPart(hop.from)) return onProgramRequest(telling, run, hop);
  if (hop.role === 'answer') return onAnswer(telling, run, hop);
  const path = urlPathOfLabel(hop.label);
  switch (partRoleOf(hop.from)) {
    case 'kubectl':
      return onKubectl(telling, run, hop, path);
    case 'kube-scheduler':
      if (subresourceOfLabel(path) === 'binding') sayBinding(telling, run, hop);
      return;
    case 'kube-controller-manager':
      return onController(telling, run, hop, path);
    case 'kubelet':
      return onKubelet(telling, run, hop, path);
    case 'process':
      return onOwnController(telling, run, hop);
    default:
  }
}

function onEtcd(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const isWrite = hop.verb.toLowerCase() === 'txn';
  if (hop.role === 'request') {
    if (isWrite) narrateHop(telling, run, hop, 'write');
    narrateWait(telling, run, hop);
  }
  if (hop.role === 'answer' && run.said.has('write') && hop.verb === 'ok' && /^(put|delete)/.test(hop.label))
    narrateHop(telling, run, hop, 'committed');
}

function onRuntime(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (hop.role !== 'request') return;
  const node = partLocationOf(hop.from);
  const extra = { params: { object: objectName(hop.subject), node } };
  if (hop.verb === 'CreateContainer') narrateHop(telling, run, hop, 'make-container', extra);
  // What was cleared away without its node is stopped there afterwards: no story goes on for that.
  const isAfterEnd = run.ending === 'done' && telling.memory.cluster.pod(hop.subject) === undefined;
  if (hop.verb === 'StopContainer' && !isAfterEnd) narrateHop(telling, run, hop, 'stop', extra);
}

/** Another kube-apiserver can notify its watchers before the one that took the write has heard from etcd. */
function noteWatchedWrite(run: StoryRun, { subject, verb }: HopEvent): void {
  if (run.exit !== '' || subject !== run.subject) return;
  const isPod = subject.startsWith('pods/');
  if (run.taken.size === 0) {
    if (verb === 'ADDED' || (verb === 'MODIFIED' && !isPod))
      run.unconfirmedWrite ??= storedStepOf(subject, verb === 'ADDED');
  } else if (isPod && verb === 'MODIFIED' && run.verb === 'delete' && !run.said.has('removed'))
    run.unconfirmedWrite ??= markedStepOf(subject);
}

function onWatch(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (hop.verb === 'BOOKMARK') return;
  const isPod = hop.subject.startsWith('pods/');
  if (telling.depth < 3) noteWatchedWrite(run, hop);
  if (isProgramPart(hop.to)) return onProgramWatch(telling, run, hop);
  switch (partRoleOf(hop.to)) {
    case 'kube-scheduler':
      if (isPod && hop.verb === 'ADDED') narrateHop(telling, run, hop, 'scheduler-hears');
      return;
    case 'kube-controller-manager':
      // Once the story has reached the scheduler, these are only status updates.
      if (!isPod && run.chapter <= chapterIndexOf('controller-hears'))
        narrateHop(telling, run, hop, 'controller-hears');
      return;
    case 'kubelet':
      if (isPod && hop.verb === 'ADDED')
        narrateHop(telling, run, hop, 'kubelet-hears', {
          params: { object: objectName(hop.subject), node: partLocationOf(hop.to) },
        });
      return;
    default:
  }
}

/** A drain does not end at a budget's no: it asks again and again. */
function onRefused(telling: NarrationContext, run: StoryRun, hop: HopEvent, asked: HopEvent): void {
  if (run.verb !== 'drain' || run.refusal?.cause.kind !== 'budget') return;
  const params = { object: objectName(asked.subject) };
  // One wait for all its Pods, which take turns in being refused.
  endWaiting(
    telling,
    run,
    { text: 'wait-budget', params, lights: [hop.from, asked.subject], subject: run.subject },
    hop,
  );
}

/** A refusal is over once kubectl has reported it, or succeeds with the same object, as `apply` does after a 404. */
function trackRefusal({ trace }: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const cause = refusalCauseOf(trace, hop);
  if (cause !== undefined) run.refusal = { subject: hop.subject, cause };
  else if (run.refusal?.subject === hop.subject || run.refusal?.cause === run.errorCause)
    run.refusal = undefined;
}

function onAnswer(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (isProgramPart(hop.to)) return onProgramResponse(telling, run, hop);
  if (hop.to !== 'kubectl') return;
  trackRefusal(telling, run, hop);
  const asked = telling.trace.hopById(hop.exchange);
  if (asked === undefined || asked.verb === 'GET') return;
  run.unconfirmedWrite = undefined;
  if (!hop.verb.startsWith('2')) return onRefused(telling, run, hop, asked);
  // The watches hear of it a moment later: a step stands before that.
  const extra = { standInUs: 40, params: { object: objectName(hop.subject), code: hop.verb } };
  // A review, a token, a dry run and a change that changes nothing are answered, too.
  const isTaken = run.taken.has(hop.subject);
  if (!isTaken && !isWrittenSince(telling, hop, asked.atUs)) return;
  // What was marked before is not written again, and is waited for all the same.
  if (isTaken && !run.goals.has(hop.subject)) run.goals.set(hop.subject, 'gone');
  if (asked.verb !== 'DELETE' && subresourceOfLabel(asked.label) !== 'eviction')
    return sayStored(telling, run, hop, isCreation(telling, asked), extra);
  sayTaken(telling, run, hop, extra);
  narrateWait(telling, run, hop);
}

function sayTaken(telling: NarrationContext, run: StoryRun, hop: HopEvent, extra: StepOverrides): void {
  if (telling.memory.cluster.pod(hop.subject)?.isLeaving === true)
    return narrateHop(telling, run, hop, 'marked', extra);
  // What still has a finalizer is only marked, too.
  const isThere = telling.trace.objectAt(hop.subject, hop.atUs)?.object !== undefined;
  const own = isThere && telling.depth === 1 ? { why: 'marked-first' } : {};
  narrateHop(telling, run, hop, isThere ? 'marked' : 'removed', { ...extra, ...own });
}

function isWrittenSince({ trace }: NarrationContext, answer: HopEvent, us: number): boolean {
  return trace.objectHistory(answer.subject).some(({ atUs }) => atUs >= us && atUs <= answer.atUs);
}

/** What was written, in the words of its kind: something will run, something is kept, something is otherwise now. */
function sayStored(
  telling: NarrationContext,
  run: StoryRun,
  hop: HopEvent,
  isCreated: boolean,
  extra: StepOverrides,
): void {
  const { name, text } = storedStepOf(hop.subject, isCreated);
  const isNode = hop.subject.startsWith('nodes/');
  const own = telling.depth === 1 ? { text, ...(isNode ? { why: 'changed-node' } : {}) } : {};
  narrateHop(telling, run, hop, 'stored', { ...extra, ...own, name });
}

function onKubectl(telling: NarrationContext, run: StoryRun, hop: HopEvent, path: string): void {
  run.cli = run.isInHelm ? 'Helm' : 'kubectl';
  if (path === '/api' || path === '/apis') return narrateHop(telling, run, hop, 'discovery');
  run.hasAsked = true;
  if (run.isInHelm && hop.verb === 'GET') return onHelmRead(telling, run, hop);
  // `rollout status` listens, too, but ends by itself.
  if (
    /[?&](watch|follow)=true/.test(hop.label) &&
    (run.isQuestion || run.verb === 'attach') &&
    run.verb !== 'rollout'
  )
    return narrateListening(telling, run, hop);
  if (['exec', 'attach', 'portforward'].includes(subresourceOfLabel(path)))
    return sayAtNode(telling, run, hop, 'exec', path);
  if (hop.verb !== 'GET') return narrateWriteRequest(telling, run, hop, path);
  if (run.said.has('delete')) return;
  if (subresourceOfLabel(path) === 'log') return sayAtNode(telling, run, hop, 'logs', path);
  narrateHop(
    telling,
    run,
    hop,
    run.isQuestion ? 'read' : 'lookup',
    telling.depth === 1 ? customCaption(path) : {},
  );
}

/** What the server knows of itself is not stored in etcd. */
function customCaption(path: string): StepOverrides {
  if (path === '/version') return { text: 'version' };
  return path.startsWith('/openapi/') ? { text: 'schema' } : {};
}

/** kubectl asks for something to be otherwise. */
function narrateWriteRequest(telling: NarrationContext, run: StoryRun, hop: HopEvent, path: string): void {
  if (/^\/apis\/auth\w+\.k8s\.io\//.test(path))
    return narrateHop(telling, run, hop, 'read', { text: 'review' });
  if (run.subject === '') run.subject = hop.subject;
  if (subresourceOfLabel(path) === 'token')
    return narrateHop(telling, run, hop, 'create', { name: 'make-token', text: 'make-token' });
  // A deletion says it in its body, which the trace does not show.
  const sender = hop.programs?.calls.find(({ id }) => id === hop.programs?.by);
  const isDry = hop.verb === 'DELETE' ? sender?.flags['dry-run'] === 'server' : hop.label.includes('dryRun=');
  if (isDry) return sayDryRun(telling, run, hop);
  run.dryRun = '';
  run.isQuestion = false;
  if (hop.verb === 'DELETE' || subresourceOfLabel(path) === 'eviction') run.taken.add(hop.subject);
  if (subresourceOfLabel(path) === 'eviction')
    return narrateHop(telling, run, hop, 'delete', { text: 'evict' });
  if (isCreation(telling, hop)) return sayCreate(telling, run, hop);
  narrateHop(telling, run, hop, hop.verb === 'DELETE' ? 'delete' : 'change');
}

/** A real kubectl says of a dry run only in its request. `diff` is one, and stays a question. */
function sayDryRun(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (!run.isQuestion) run.dryRun = 'server';
  narrateHop(telling, run, hop, 'change', { text: 'dry-run' });
}

/** What a Pod has printed is not stored with it, and no command runs in etcd: kube-apiserver has to turn to the node. */
function sayAtNode(
  telling: NarrationContext,
  run: StoryRun,
  hop: HopEvent,
  moment: 'logs' | 'exec',
  path: string,
): void {
  const node = telling.memory.cluster.pod(hop.subject)?.node ?? '';
  const last = path.slice(path.lastIndexOf('/') + 1);
  const text = last === 'attach' || last === 'portforward' ? last : moment;
  narrateHop(telling, run, hop, moment, { params: { object: objectName(hop.subject), node }, text });
}

/** Several objects of one file: the first of each kind is told. */
function sayCreate(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const isNext = telling.depth === 1 && run.subject !== hop.subject;
  const name = `create ${kindOf(hop.subject)}`;
  narrateHop(telling, run, hop, 'create', { name, ...(isNext ? { text: 'create-next' } : {}) });
}

/** `kubectl get -w` and `logs -f` print what comes until they are stopped. */
function narrateListening(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  narrateEnding(telling, run, 'done', {
    text: 'listening',
    ...(hop.label.includes('follow=') ? { why: 'listening-log' } : {}),
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    lights: [`hop:${hop.id}`, hop.from, hop.to],
    subject: '',
  });
}

function sayBinding(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const viewState = telling.trace.viewStateAt(hop.from, hop.atUs)?.detail;
  const decision = lastDecisionOf(viewState);
  const node = decision?.chosen ?? '';
  narrateHop(telling, run, hop, 'bind', {
    params: { object: objectName(hop.subject), node },
    lights: [`hop:${hop.id}`, hop.from, `nodes/${node}`],
  });
}

function onKubelet(telling: NarrationContext, run: StoryRun, hop: HopEvent, path: string): void {
  const params = { object: objectName(hop.subject), node: partLocationOf(hop.from) };
  if (subresourceOfLabel(path) === 'token') return narrateHop(telling, run, hop, 'token', { params });
  if (hop.verb === 'PATCH' && subresourceOfLabel(path) === 'status' && run.said.has('start'))
    narrateHop(telling, run, hop, 'report', { params });
}
