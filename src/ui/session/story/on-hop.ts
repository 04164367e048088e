import { madeDecisionOf } from '../decision/made.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { aboutOf, kindOfPath, objectName, pathOf, placeOf, roleOf } from '../caption-words.ts';
import { type Crew, isWorkload } from './cluster.ts';
import type { Moment } from './moments.ts';
import type { Run } from './run.ts';
import { end, type Said, say, type Telling } from './telling.ts';
import { endWaiting, tellWait } from './waits.ts';

const kindOf = (key: string) => key.slice(0, key.indexOf('/'));

type Extra = Partial<Omit<Said, 'moment'>>;

/** Says a moment of a message, with both ends and the message itself lit. */
function sayHop(telling: Telling, run: Run, hop: HopEvent, moment: Moment, extra: Extra = {}): void {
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

/** What a message means in the run that it belongs to. */
export function onHop(telling: Telling, run: Run, hop: HopEvent): void {
  if (hop.verb === 'RST') return;
  if (hop.wire === 'raft') {
    if (run.kind === 'line' && hop.verb === 'MsgApp' && hop.label.includes('entr'))
      sayHop(telling, run, hop, 'copy');
    return;
  }
  if (hop.wire === 'etcd') return run.kind === 'line' ? onEtcd(telling, run, hop) : undefined;
  if (hop.wire === 'cri') return onRuntime(telling, run, hop);
  if (hop.role === 'event') return onWatch(telling, run, hop);
  if (hop.role === 'answer') return onAnswer(telling, run, hop);
  const path = pathOf(hop.label);
  switch (roleOf(hop.from)) {
    case 'kubectl':
      return onKubectl(telling, run, hop, path);
    case 'kube-scheduler':
      if (path.endsWith('/binding')) sayBinding(telling, run, hop);
      return;
    case 'kube-controller-manager':
      return onController(telling, run, hop, path);
    case 'kubelet':
      return onKubelet(telling, run, hop, path);
    default:
  }
}

function onEtcd(telling: Telling, run: Run, hop: HopEvent): void {
  const isWrite = hop.verb.toLowerCase() === 'txn';
  if (hop.role === 'request') {
    if (isWrite) sayHop(telling, run, hop, 'write');
    tellWait(telling, run, hop);
  }
  if (hop.role === 'answer' && run.said.has('write') && hop.verb === 'ok' && /^(put|delete)/.test(hop.label))
    sayHop(telling, run, hop, 'committed');
}

function onRuntime(telling: Telling, run: Run, hop: HopEvent): void {
  if (hop.role !== 'request') return;
  const node = placeOf(hop.from);
  const extra = { params: { object: objectName(hop.subject), node } };
  if (hop.verb === 'CreateContainer') sayHop(telling, run, hop, 'make-container', extra);
  if (hop.verb === 'StopContainer') sayHop(telling, run, hop, 'stop', extra);
}

function onWatch(telling: Telling, run: Run, hop: HopEvent): void {
  if (hop.verb === 'BOOKMARK') return;
  const isPod = hop.subject.startsWith('pods/');
  switch (roleOf(hop.to)) {
    case 'kube-scheduler':
      if (isPod && hop.verb === 'ADDED') sayHop(telling, run, hop, 'scheduler-hears');
      return;
    case 'kube-controller-manager':
      if (!isPod) sayHop(telling, run, hop, 'controller-hears');
      return;
    case 'kubelet':
      if (isPod && hop.verb === 'ADDED')
        sayHop(telling, run, hop, 'kubelet-hears', {
          params: { object: objectName(hop.subject), node: placeOf(hop.to) },
        });
      return;
    default:
  }
}

/** A drain does not end at a budget's no: it asks again and again. */
function onRefused(telling: Telling, run: Run, hop: HopEvent, asked: HopEvent): void {
  if (hop.verb !== '429' || run.verb !== 'drain' || !pathOf(asked.label).endsWith('/eviction')) return;
  const params = { object: objectName(asked.subject) };
  // One wait for all its Pods, which take turns in being refused.
  endWaiting(
    telling,
    run,
    { text: 'wait-budget', params, lights: [hop.from, asked.subject], subject: run.subject },
    hop,
  );
}

function onAnswer(telling: Telling, run: Run, hop: HopEvent): void {
  if (hop.to !== 'kubectl') return;
  const asked = telling.trace.hopById(hop.exchange);
  if (asked === undefined || asked.verb === 'GET') return;
  if (!hop.verb.startsWith('2')) return onRefused(telling, run, hop, asked);
  // The watches hear of it a moment later: a step stands before that.
  const extra = { standInUs: 40, params: { object: objectName(hop.subject), code: hop.verb } };
  if (asked.verb !== 'DELETE' && !pathOf(asked.label).endsWith('/eviction'))
    return sayStored(telling, run, hop, asked.verb, extra);
  if (telling.memory.cluster.pod(hop.subject)?.isLeaving === true)
    return sayHop(telling, run, hop, 'marked', extra);
  // What still has a finalizer is only marked, too.
  const isThere = telling.trace.objectAt(hop.subject, hop.atUs)?.object !== undefined;
  const own = isThere && telling.depth === 1 ? { why: 'marked-first' } : {};
  sayHop(telling, run, hop, isThere ? 'marked' : 'removed', { ...extra, ...own });
}

/** What was written, in the words of its kind: something will run, something is kept, something is otherwise now. */
function sayStored(telling: Telling, run: Run, hop: HopEvent, verb: string, extra: Extra): void {
  const runs = hop.subject.startsWith('pods/') || isWorkload(hop.subject);
  const plain = verb !== 'POST' ? 'changed' : runs ? 'stored' : 'kept';
  const isNode = hop.subject.startsWith('nodes/');
  const own = telling.depth === 1 ? { text: plain, ...(isNode ? { why: 'changed-node' } : {}) } : {};
  sayHop(telling, run, hop, 'stored', { ...extra, ...own, name: `stored ${kindOf(hop.subject)}` });
}

function onKubectl(telling: Telling, run: Run, hop: HopEvent, path: string): void {
  if (path === '/api' || path === '/apis') return sayHop(telling, run, hop, 'discovery');
  run.hasAsked = true;
  if (hop.verb === 'GET' && hop.label.includes('watch=true') && run.isQuestion)
    return tellListening(telling, run, hop);
  if (hop.verb !== 'GET' && run.subject === '') run.subject = hop.subject;
  if (hop.verb !== 'GET') return sayWish(telling, run, hop, path);
  if (run.said.has('delete')) return;
  if (path.endsWith('/log')) return sayAtNode(telling, run, hop, 'logs');
  if (/\/(exec|attach)$/.test(path)) return sayAtNode(telling, run, hop, 'exec');
  sayHop(telling, run, hop, run.isQuestion ? 'read' : 'lookup', telling.depth === 1 ? ownWords(path) : {});
}

/** What the server knows of itself is not stored in etcd. */
function ownWords(path: string): Extra {
  if (path === '/version') return { text: 'version' };
  return path.startsWith('/openapi/') ? { text: 'schema' } : {};
}

/** kubectl asks for something to be otherwise. */
function sayWish(telling: Telling, run: Run, hop: HopEvent, path: string): void {
  if (path.endsWith('/eviction')) return sayHop(telling, run, hop, 'delete', { text: 'evict' });
  if (hop.verb === 'POST') return sayCreate(telling, run, hop);
  sayHop(telling, run, hop, hop.verb === 'DELETE' ? 'delete' : 'change');
}

/** What a Pod has printed is not stored with it, and no command runs in etcd: kube-apiserver has to turn to the node. */
function sayAtNode(telling: Telling, run: Run, hop: HopEvent, moment: 'logs' | 'exec'): void {
  const node = telling.memory.cluster.pod(hop.subject)?.node ?? '';
  sayHop(telling, run, hop, moment, { params: { object: objectName(hop.subject), node } });
}

/** Several objects of one file: the first of each kind is told. */
function sayCreate(telling: Telling, run: Run, hop: HopEvent): void {
  const isNext = telling.depth === 1 && run.subject !== hop.subject;
  const name = `create ${kindOf(hop.subject)}`;
  sayHop(telling, run, hop, 'create', { name, ...(isNext ? { text: 'create-next' } : {}) });
}

/** `kubectl get -w` prints what changes until it is stopped. */
function tellListening(telling: Telling, run: Run, hop: HopEvent): void {
  end(telling, run, 'done', {
    text: 'listening',
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    lights: [`hop:${hop.id}`, hop.from, hop.to],
    subject: '',
  });
}

function sayBinding(telling: Telling, run: Run, hop: HopEvent): void {
  const face = telling.trace.faceAt(hop.from, hop.atUs)?.detail;
  const decision = madeDecisionOf(face);
  const node = decision?.chosen ?? '';
  sayHop(telling, run, hop, 'bind', {
    params: { object: objectName(hop.subject), node },
    lights: [`hop:${hop.id}`, hop.from, `nodes/${node}`],
  });
}

function onController(telling: Telling, run: Run, hop: HopEvent, path: string): void {
  const isPod = path.includes('/pods');
  if (hop.verb === 'POST' && isPod) return sayCrew(telling, run, hop, 'make-pod');
  // All Pods of a namespace at once are its own end, and no owner's count.
  if (hop.verb === 'DELETE' && path.includes('/pods/')) return sayDrop(telling, run, hop);
  if (hop.verb === 'POST' && kindOfPath(path) === 'ReplicaSet') sayHop(telling, run, hop, 'make-replicaset');
  if (hop.verb === 'PUT' && path.includes('/replicasets/') && !path.endsWith('/status'))
    sayHop(telling, run, hop, 'resize-replicaset');
}

/** A Pod whose node was deleted goes for that, whatever its owner counts. */
function sayDrop(telling: Telling, run: Run, hop: HopEvent): void {
  const node = telling.memory.cluster.pod(hop.subject)?.node ?? '';
  if (node === '' || telling.trace.objectAt(`nodes/${node}`, hop.atUs)?.object !== undefined)
    return sayCrew(telling, run, hop, 'drop-pod');
  sayHop(telling, run, hop, 'drop-pod', {
    text: 'orphan-pod',
    params: { object: objectName(hop.subject), node },
  });
}

/** What a controller counted before it asked for a Pod more or less. */
function sayCrew(telling: Telling, run: Run, hop: HopEvent, moment: 'make-pod' | 'drop-pod'): void {
  const { cluster } = telling.memory;
  if (run.said.has(moment)) return moment === 'make-pod' ? sayAttempt(telling, run, hop) : undefined;
  const heard = telling.trace.causesOf(hop.id).find((cause) => cause.kind === 'hop' && cause.id !== hop.id);
  const subject = heard?.kind === 'hop' ? heard.subject : '';
  const owner = cluster.pod(subject)?.owner ?? subject;
  const top = cluster.topOf(owner);
  const crew = cluster.crewOf(owner);
  const wanted = cluster.workload(owner)?.wanted;
  sayHop(telling, run, hop, moment, {
    text: moment === 'make-pod' ? (crew.leaving > 0 ? 'replace-pod' : moment) : reasonToDrop(crew, wanted),
    params: {
      object: objectName(top),
      wanted: wanted ?? 1,
      have: crew.staying,
    },
    lights: [`hop:${hop.id}`, hop.from, top],
    subject: top,
  });
}

/** A Job asks for one Pod after another until one succeeds. */
function sayAttempt(telling: Telling, run: Run, hop: HopEvent): void {
  const { cluster } = telling.memory;
  for (const key of run.goals.keys()) {
    const job = cluster.workload(key)?.job;
    const failures = cluster.failuresOf(key);
    if (job === undefined || failures === 0) continue;
    sayHop(telling, run, hop, 'make-pod', {
      name: `attempt ${failures} ${key}`,
      text: 'retry-pod',
      params: { object: objectName(key), n: failures + 1, all: job.attempts },
      lights: [`hop:${hop.id}`, hop.from, key],
      subject: key,
    });
  }
}

/** Its owner is gone; there are too many; or it may not stay where it is. */
function reasonToDrop(crew: Crew, wanted: number | undefined): string {
  if (wanted === undefined) return 'collect-pod';
  return crew.staying > wanted ? 'drop-pod' : 'evict-pod';
}

function onKubelet(telling: Telling, run: Run, hop: HopEvent, path: string): void {
  const params = { object: objectName(hop.subject), node: placeOf(hop.from) };
  if (path.endsWith('/token')) return sayHop(telling, run, hop, 'token', { params });
  if (hop.verb === 'PATCH' && path.endsWith('/status') && run.said.has('start'))
    sayHop(telling, run, hop, 'report', { params });
}
