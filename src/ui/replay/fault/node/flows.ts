/** Looks up the calls that a step of a node's fault is about. Those of a step that says "would" are not in the trace. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import { isWatchEvent } from '../../../cluster-model/objects/writes.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { Health } from '../health.ts';
import { inTurns, latestHop, writeFlows, writesOf, type WriteVerb } from '../observed.ts';
import { nodeOf, roleOf } from '../roles.ts';
import { type Flow, NETWORK, NEW_POD, SERVICE, USERS } from '../view.ts';
import { leaseKeyOf } from '../node-reactions.ts';
import { podsAt, type Site } from './site.ts';
import { type Call, type End, type Stage } from './stage.ts';

const FATES = { plain: undefined, good: 'confirmed', warning: 'late', bad: 'lost' } as const;

/** The calls to the runtime that a verb stands for. */
const CRI_METHODS: Readonly<Partial<Record<Call['name'], readonly string[]>>> = {
  stop: ['StopContainer', 'StopPodSandbox'],
  kill: ['StopContainer'],
  start: ['StartContainer'],
  restart: ['StartContainer'],
  run: ['StartContainer'],
  containers: ['ListContainers'],
};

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

/** The hop that a call stands for, unless it is a write that was stored. */
function hopOf(
  site: Site,
  { from, to, name }: Call,
  { written = [] }: Stage,
  us: number,
): HopEvent | undefined {
  const { agent, engine, node } = site;
  if (to === 'apiserver')
    return latestHop(site, us, (hop) => hop.from === agent && hop.subject === leaseKeyOf(node));
  if (from === 'apiserver') {
    const isReceiver = (part: string) =>
      to === 'peers'
        ? roleOf(part) === 'kubelet' && nodeOf(part) !== node
        : to === 'agent'
          ? part === agent
          : roleOf(part) === to;
    const isAbout = (hop: HopEvent) =>
      name !== 'watch' || (isWatchEvent(hop) && written.includes(hop.subject));
    return latestHop(
      site,
      us,
      (hop) => roleOf(hop.from) === 'apiserver' && isReceiver(hop.to) && isAbout(hop),
    );
  }
  const methods = CRI_METHODS[name];
  const [sender, receiver] = from === 'engine' && !methods ? [engine, agent] : [agent, engine];
  return latestHop(
    site,
    us,
    (hop) => hop.from === sender && hop.to === receiver && (methods?.includes(hop.verb) ?? true),
  );
}

function observedFlows(site: Site, call: Call, stage: Stage, us: number): readonly Flow[] {
  const { from, to, name, verb, tone } = call;
  const fate = FATES[tone];
  if (to === 'apiserver' && fate !== 'lost') {
    const own = stage.records.filter((key) => name === 'heartbeat' || stage.written?.includes(key) !== false);
    const keys = from === 'peers' ? [leaseKeyOf(site.peers[0] ?? '')] : own;
    const writes = writesOf(site, keys, us).filter(
      (write) => WRITES[name]?.includes(write.verb) === true && isSentBy(site, from, write.request),
    );
    return writeFlows(writes, keys, site.t).map((flow) => ({ ...flow, fate }));
  }
  const hop = hopOf(site, call, stage, us);
  if (hop === undefined) return [];
  const isRemote = from === 'apiserver' || to === 'apiserver';
  const stops = isRemote ? [hop.from, hop.to] : [from, to].map((end) => stopOf(site, end, us));
  return [{ stops, verb, fate, events: [hop.id] }];
}

/** A packet that nobody has sent, or a probe. The trace has only the changes of a probe's result. */
const isInferred = ({ from, to, name }: Call): boolean =>
  name === 'probe' || from === 'pods' || [from, to].some((end) => /^(?:first|last|caller)$/.test(end));

export function flowsOf(site: Site, stage: Stage, us: number): readonly Flow[] {
  const { calls = [], trial } = stage;
  const flows = calls.flatMap((call): readonly Flow[] => {
    if (trial === undefined && !isInferred(call)) return observedFlows(site, call, stage, us);
    const isNew = trial !== undefined && site.subject === 'node' && call.to === 'pods';
    const from = stopOf(site, call.from, us);
    const to = isNew ? NEW_POD : stopOf(site, call.to, us);
    const via =
      site.subject === 'network' || call.name === 'forward'
        ? [NETWORK]
        : call.from === 'caller' && site.service
          ? [SERVICE]
          : [];
    return [{ stops: [from, ...via, to], verb: call.verb, fate: FATES[call.tone] }];
  });
  return inTurns(flows);
}
