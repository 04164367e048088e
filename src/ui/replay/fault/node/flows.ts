/** Looks up the calls that a step of a node's fault is about. Its predictions are not in the trace. */
import type { Service } from '../../../../kube/types/service.ts';
import { allOf, type Evidence, observed, observedAll, stateOf } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { isWatchEvent } from '../../../cluster-model/objects/writes.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { Health } from '../../parts/health.ts';
import { NODES_MAX } from '../incident.ts';
import { hopFlows, hopsOf, inTurns, writeFlows, writesOf, type WriteVerb } from '../observed.ts';
import {
  clientCommandOf,
  createCommandOf,
  pingProgramOf,
  predicted,
  requestProgramOf,
} from '../predicted.ts';
import { nodeOf, roleOf } from '../../parts/roles.ts';
import { type Flow, NETWORK, NEW_POD, SERVICE, USERS } from '../view.ts';
import { leaseKeyOf } from '../node-reactions.ts';
import { SETTLE_IN_US } from './changes.ts';
import { isAggregated, podsAt, type Site, trialKindOf } from './site.ts';
import { type Call, type End, keysOf, type Prediction, type Stage } from './stage.ts';

const FATES = { plain: undefined, good: 'confirmed', warning: 'late', bad: 'lost' } as const;

/** The calls to the runtime that a verb stands for. */
const CRI_METHODS: Readonly<Partial<Record<Call['name'], readonly string[]>>> = {
  stop: ['StopContainer', 'StopPodSandbox'],
  start: ['StartContainer'],
  restart: ['StartContainer'],
};

/** What the runtime does to a container is no message, but a change of its state. */
const CONTAINER_STATES: Readonly<Partial<Record<Call['name'], string>>> = {
  kill: 'Stopping',
  run: 'Running',
};

/** What a daemon lists when it starts. */
const LISTED = /\/(?:pods|services|endpointslices|networkpolicies)\?/;

const WRITES: Readonly<Partial<Record<Call['name'], readonly WriteVerb[]>>> = {
  mark: ['status'],
  ...Object.fromEntries(
    ['create', 'bind', 'delete', 'status', 'heartbeat', 'taint', 'untaint', 'update'].map((verb) => [
      verb,
      [verb],
    ]),
  ),
};

function podStopOn({ trace, service }: Site, node: string | undefined, us: number): string {
  const pod = podsAt(trace, us).find(
    ({ key, object }) => object.spec.nodeName === node && service?.ready.includes(key),
  );
  return pod ? podId(pod.key) : `kernel/${node}`;
}

function stopOf(site: Site, end: End, us: number): string {
  const { trace, agent, engine, pods, peers, node, subject } = site;
  const health = new Health(trace, us);
  const stops: Readonly<Record<End, () => string>> = {
    agent: () => agent,
    engine: () => engine,
    apiserver: () => health.serverFor(agent),
    controllers: () => health.leaderOf('controllers'),
    scheduler: () => health.leaderOf('scheduler'),
    pods: () => (pods[0] && subject !== 'network' ? podId(pods[0].key) : `process/${node}`),
    peers: () => `kubelet/${peers[0]}`,
    first: () => podStopOn(site, peers[0], us),
    last: () => podStopOn(site, peers[subject === 'network' ? Math.min(1, peers.length - 1) : 0], us),
    caller: () => USERS,
  };
  return stops[end]();
}

function isSentBy(site: Site, end: End, { from }: HopEvent): boolean {
  if (end === 'agent') return from === site.agent;
  return end === 'peers' ? from === `kubelet/${site.peers[0]}` : roleOf(from) === end;
}

/** The site's Pods that the step changes. */
const changedPodsOf = ({ pods }: Site, { written = [] }: Stage): readonly string[] =>
  keysOf(pods).filter((key) => written.includes(key));

/** The response that begins the agent's first list since the action. */
export function listResponseOf(site: Site, us: number): HopEvent | undefined {
  const hops = hopsOf(site, us);
  const request = hops.find(
    ({ from, verb, label }) => from === site.agent && verb === 'GET' && LISTED.test(label),
  );
  return request && hops.find(({ exchange, verb }) => exchange === request.id && verb === '200');
}

/** A peer learns of a Pod from its first watch event. Anyone else gets the event of the version that is drawn. */
function watchEventOf(
  site: Site,
  to: End,
  { records, written = [] }: Stage,
  us: number,
): HopEvent | undefined {
  const { trace, node } = site;
  const events = hopsOf(site, us + SETTLE_IN_US).filter(
    (hop) => isWatchEvent(hop) && written.includes(hop.subject) && records.includes(hop.subject),
  );
  if (to === 'peers')
    return events.findLast(
      (hop) => hop.verb === 'ADDED' && roleOf(hop.to) === 'kubelet' && nodeOf(hop.to) !== node,
    );
  const isCurrent = ({ subject, atUs }: HopEvent) =>
    atUs >= (trace.objectAt(subject, us)?.atUs ?? 0) - SETTLE_IN_US;
  const receiver = stopOf(site, to, us);
  return events.findLast((hop) => hop.to === receiver && isCurrent(hop));
}

/** The hop that a call stands for, unless it is a write that was stored. */
function hopOf(site: Site, { from, to, name }: Call, stage: Stage, us: number): HopEvent | undefined {
  const { trace, agent, engine, node } = site;
  if (from === 'apiserver')
    return name === 'watch' ? watchEventOf(site, to, stage, us) : listResponseOf(site, us);
  const sent = hopsOf(site, us).filter((hop) => hop.from === agent && hop.role === 'request');
  if (to === 'apiserver') return sent.findLast(({ subject }) => subject === leaseKeyOf(node));
  const calls = sent.filter((hop) => hop.to === engine);
  const succeeds = (call: HopEvent) => {
    const answer = trace.answerOf(call.id);
    return answer?.verb === 'ok' && answer.atUs <= us;
  };
  // The kubelet learns of an exit, too, by listing the containers.
  if (from === 'engine')
    return trace.answerOf(calls.find((call) => call.verb === 'ListContainers' && succeeds(call))?.id ?? 0);
  if (name === 'check') return calls.findLast((call) => !succeeds(call));
  const methods = CRI_METHODS[name];
  if (methods === undefined) return calls.at(-1);
  return changedPodsOf(site, stage)
    .map((key) => calls.find(({ verb, subject }) => subject === key && methods.includes(verb)))
    .find(Boolean);
}

function containerFlows(site: Site, { name, verb }: Call, stage: Stage, us: number): readonly Flow[] {
  const { trace, action, engine } = site;
  const phases = trace
    .phasesOf(engine)
    .filter(
      ({ chart, to, atUs }) =>
        chart === 'container' && to === CONTAINER_STATES[name] && atUs >= action.atUs && atUs <= us,
    );
  return changedPodsOf(site, stage)
    .flatMap((key) => {
      const phase = phases.find(({ subject }) => `pods/${subject}`.startsWith(`${key}/`));
      return phase ? { stops: [engine, podId(key)], verb, evidence: observed(phase) } : [];
    })
    .slice(0, 1);
}

/** The kubelet's state counts every probe. The trace has a message only where a result changes. */
function probeFlow(site: Site, { verb, tone }: Call, us: number): Flow {
  const { trace, agent, pods } = site;
  const key = pods[0]?.key ?? '';
  const results = hopsOf(site, us).filter(
    ({ to, subject, exchange }) =>
      to === agent && subject === key && trace.hopById(exchange)?.verb === 'Probe',
  );
  const messages = observedAll(results.flatMap((result) => [result.exchange, result]));
  const state = stateOf(agent, us);
  return {
    stops: [agent, podId(key)],
    verb,
    fate: FATES[tone],
    evidence: messages ? allOf(messages, state) : state,
  };
}

function observedFlows(site: Site, call: Call, stage: Stage, us: number): readonly Flow[] {
  const { from, to, name, verb, tone } = call;
  // Each of the other nodes that are drawn sends its own.
  if (from === 'peers' && site.peers.length > 1)
    return site.peers
      .slice(0, NODES_MAX - 1)
      .flatMap((peer) => observedFlows({ ...site, peers: [peer] }, call, stage, us));
  const fate = FATES[tone];
  if (name === 'probe') return [probeFlow(site, call, us)];
  if (to === 'pods') return containerFlows(site, call, stage, us);
  if (to !== 'apiserver' || fate === 'lost') return hopFlows(hopOf(site, call, stage, us), { verb, fate });
  const own = stage.records.filter((key) => name === 'heartbeat' || stage.written?.includes(key) !== false);
  const keys = from === 'peers' ? [leaseKeyOf(site.peers[0] ?? '')] : own;
  // A slow etcd may store a heartbeat that arrived before the action, which shows nothing about its effect.
  const isStale = ({ dueAtUs }: HopEvent) => name === 'heartbeat' && dueAtUs < site.action.atUs;
  const writes = writesOf(site, keys, us, stage.uids).filter(
    (write) =>
      WRITES[name]?.includes(write.verb) === true &&
      isSentBy(site, from, write.request) &&
      !isStale(write.request),
  );
  return writeFlows(writes, keys, site.t).map((flow) => ({ ...flow, fate }));
}

function serviceProgramOf({ trace, service }: Site, us: number): string {
  const namespace = service?.key.split('/')[1];
  const record = trace.objectAt(`services/${namespace}/${service?.name}`, us)?.object as Service | undefined;
  return `nc -zv -w 5 ${service?.name}.${namespace} ${record?.spec?.ports?.[0]?.port}`;
}

/** The command that sends a predicted packet or request from one stop to another. */
function commandOf(site: Site, from: string, to: string, us: number): string {
  const { trace, subject, service, node } = site;
  const podOf = (stop: string) => podsAt(trace, us).find(({ key }) => podId(key) === stop)?.object;
  const nodeAt = (stop: string) => podOf(stop)?.spec.nodeName ?? nodeOf(stop);
  if (subject === 'network') return clientCommandOf(pingProgramOf(site, us, nodeAt(to)), nodeAt(from));
  if (isAggregated(site)) return 'kubectl top nodes';
  if (subject === 'rules') return clientCommandOf(serviceProgramOf(site, us), node);
  const pod = podOf(to);
  if (pod === undefined) return clientCommandOf(pingProgramOf(site, us, nodeAt(to) || node));
  const isDns = service?.name === 'kube-dns';
  return clientCommandOf(
    isDns ? `nslookup kubernetes.default.svc.cluster.local ${pod.status?.podIP}` : requestProgramOf(pod),
  );
}

/** What a new object on the site's node would meet. */
export const trialEvidenceOf = (site: Site, us: number): Evidence =>
  predicted(site, us, createCommandOf(trialKindOf(site), site.node));

function predictedFlow(site: Site, prediction: Prediction, { trial }: Stage, us: number): Flow {
  const { trace, subject, service } = site;
  const from = stopOf(site, prediction.from, us);
  const to =
    trial && subject === 'node' && prediction.to === 'pods' ? NEW_POD : stopOf(site, prediction.to, us);
  const isForwarded = subject === 'network' || prediction.name === 'forward';
  const via = isForwarded ? [NETWORK] : prediction.from === 'caller' && service ? [SERVICE] : [];
  const endpoints = service ? [evidenceAt(trace, service.key, us)] : [];
  const evidence = trial
    ? trialEvidenceOf(site, us)
    : predicted(site, us, commandOf(site, from, to, us), ...endpoints);
  return { stops: [from, ...via, to], verb: prediction.verb, fate: FATES[prediction.tone], evidence };
}

export const flowsOf = (site: Site, stage: Stage, us: number): readonly Flow[] =>
  inTurns([
    ...(stage.calls ?? []).flatMap((call) => observedFlows(site, call, stage, us)),
    ...(stage.predictions ?? []).map((prediction) => predictedFlow(site, prediction, stage, us)),
  ]);
