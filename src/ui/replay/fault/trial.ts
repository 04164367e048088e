/** How far a new request would get. Nobody has sent it, so its way is inferred from the faults and the components' states. */
import { factsOf } from '../../../protocol/cited-text.ts';
import { type Evidence, observed, stateOf } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { recordId } from '../../shapes/things/record.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { hitsRaft } from './etcd-steps.ts';
import { etcdWriteFlow, etcdWritesOf } from './etcd-writes.ts';
import { Health, isPlaneNeed, type Need } from '../parts/health.ts';
import type { Impact } from './impact.ts';
import { citedNodeOf, type Incident, isInPlane } from './incident.ts';
import { type Latency, latencyOf } from './latency.ts';
import { inTurns } from './observed.ts';
import { amountsOf, nameOf, subjectViewOf, variablesOf } from './opening.ts';
import {
  afterOf,
  isCut,
  isFaultyLink,
  isHindrance,
  responseFlows,
  retransmissionShots,
  trialRecord,
  turnOf,
} from './plane-shots.ts';
import { clientCommandOf, CREATE_COMMANDS, createCommandOf, pingProgramOf, predicted } from './predicted.ts';
import { partsWith, type Role, roleOf } from '../parts/roles.ts';
import { caption } from './texts.ts';
import { type Flow, type Lane, type Shot, shotAbout, TIERS, USERS, type View } from './view.ts';

/** The need that a role serves. */
const NEEDS = {
  etcd: 'store',
  controllers: 'control',
  scheduler: 'schedule',
  runtime: 'start',
  kubelet: 'start',
  proxy: 'routes',
  policy: 'policy',
  program: 'network',
  client: 'store',
  balancer: 'store',
  apiserver: 'store',
  network: 'network',
  users: 'network',
} as const satisfies Record<Role, Need>;

/** The object that would be created, and who would act on it. */
const WATCHERS = {
  control: { kind: 'Deployment', card: 'controllers' },
  schedule: { kind: 'Pod', card: 'scheduler' },
  start: { kind: 'Pod', agent: 'kubelet' },
  routes: { kind: 'Service', agent: 'kube-proxy' },
  policy: { kind: 'NetworkPolicy', agent: 'network-agent' },
} as const;

function writeCaption(incident: Incident, us: number, server: PartId, member: PartId, t: Translate) {
  const { fault, link, isRepair, trace } = incident;
  const isBalanced = partsWith(trace, 'balancer').length > 0 && !link;
  if (isRepair || 'hop' in fault) return caption('store.works', isBalanced ? 'healthy' : 'recovered');
  if (fault.kind === 'restart') return caption('store.works', 'rebuilt');
  if (link && !isFaultyLink(incident, server, member) && incident.role === 'etcd')
    return caption(
      'unused',
      'unused',
      factsOf({ name: nameOf(incident, server, t), member }, stateOf(server, us)),
    );
  return caption('store.works', isHindrance(incident) ? 'slower' : 'absorbed');
}

/** The kube-apiserver that the fault lies on, or else one that works. */
function serverAt(incident: Incident, us: number): PartId {
  const health = new Health(incident.trace, us);
  const own = incident.parts.find(
    (one) =>
      roleOf(one) === 'apiserver' && health.works(one) && !isCut(incident, us, one, health.memberOf(one)),
  );
  return own ?? health.serverFor('kubectl');
}

function restartLanes(incident: Incident, t: Translate): readonly Lane[] {
  const { trace, action, fault } = incident;
  if (fault.kind !== 'restart') return [];
  const upUs = turnOf(incident, (us) => new Health(trace, us).works(fault.part)) ?? incident.endUs;
  const name = nameOf(incident, fault.part, t);
  const serving = t('replay.fault.serving');
  return [
    {
      name,
      before: serving,
      wait: t('replay.fault.restart.label'),
      end: { afterInUs: upUs - action.atUs, text: serving, evidence: stateOf(fault.part, upUs) },
    },
  ];
}

/** One of the measured Lease renewals. With etcd's members open, it ends at one of them. */
function measuredShot(incident: Incident, latency: Latency, view: View, t: Translate): Shot {
  const { trace } = incident;
  const { usual, now, atUs, typical } = latency;
  const write = etcdWritesOf(incident, atUs).find(({ request }) => request === typical);
  const look = { verb: t('replay.fault.renew'), fate: 'late' } as const;
  const stops = [typical.from, typical.to, recordId(typical.subject)];
  const flow =
    write && view.open?.includes('etcd')
      ? etcdWriteFlow(write, look)
      : { ...look, stops, evidence: observed(typical) };
  const responses = [typical, write?.call].map((request) => request && trace.answerOf(request.id));
  const flows = inTurns([flow, ...responseFlows(incident, atUs, responses, t)]);
  return {
    ...caption('latency', latency.isNoticeable ? 'slower' : 'barely', { usual, now }),
    atUs,
    chapter: 'impact',
    picture: { ...view, flows, records: [typical.subject], gauge: 'latency' },
  };
}

/** A write that gets through. */
function writeShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, link } = incident;
  const atUs = afterOf(incident, (isHindrance(incident) ? 1 : 3) * SECOND_IN_US);
  const lanes = restartLanes(incident, t);
  const server = serverAt(incident, atUs);
  const member = new Health(trace, atUs).memberOf(server);
  const isLate = isHindrance(incident) && (!link || isFaultyLink(incident, server, member));
  const isOpen = link !== undefined && incident.role === 'etcd';
  const open = isOpen ? TIERS.slice(0, 2) : TIERS.slice(1, 2);
  const resent = isLate ? retransmissionShots(incident, { open }, t) : [];
  const latency = isHindrance(incident) && (isLate || !isOpen) ? latencyOf(incident) : undefined;
  if (latency) return [...resent, measuredShot(incident, latency, { open }, t)];
  const record = trialRecord(incident, atUs, 'store', true, t);
  const flow: Flow = {
    stops: [KUBECTL, server, isOpen ? member : record.id],
    verb: t('replay.fault.create.would'),
    turn: 0,
    fate: isLate ? 'late' : undefined,
    evidence: record.evidence,
  };
  const write: Shot = {
    ...writeCaption(incident, atUs, server, member, t),
    atUs,
    chapter: 'impact',
    picture: { open, records: [record], lanes, flows: [flow], gauge: isLate ? 'latency' : undefined },
    ...(lanes.length > 0 && { lanes }),
  };
  return [...resent, write];
}

const TRIAL_ID = 'record:trial';

/** A write from `sender` to the trial's record. */
const trialWrite = (
  incident: Incident,
  us: number,
  sender: PartId,
  verb: string,
  evidence: Evidence,
): Flow => ({
  stops: [
    sender,
    sender === KUBECTL ? serverAt(incident, us) : new Health(incident.trace, us).serverFor(sender),
    TRIAL_ID,
  ],
  verb,
  turn: 0,
  evidence,
});

/** kubectl's write gets no further than kube-apiserver, or than its member of etcd. */
function blockedPathOf(incident: Incident, us: number, need: Need, t: Translate): View {
  const health = new Health(incident.trace, us);
  const server = health.serverFor(KUBECTL);
  const stops = [KUBECTL, server, ...(need === 'store' ? [health.memberOf(server)] : [])];
  const isClosed = need === 'api' && /^(?:stop|crash)$/.test(incident.fault.kind);
  const verb = t(`replay.fault.${isClosed ? 'refused' : 'fail'}.would`);
  const evidence = predicted(incident, us, CREATE_COMMANDS.ConfigMap);
  return { ...subjectViewOf(incident), flows: [{ stops, verb, turn: 0, fate: 'lost', evidence }] };
}

function connectionFlow(incident: Incident, { us, node }: Impact, fails: boolean, t: Translate): Flow {
  return {
    stops: [USERS, `kernel/${node}`],
    verb: t(`replay.fault.${fails ? 'fail' : 'connect'}.would`),
    turn: 0,
    fate: fails ? 'lost' : undefined,
    evidence: predicted(incident, us, clientCommandOf(pingProgramOf(incident, us, node))),
  };
}

const isOfPackets = (need: Need): need is 'network' | 'pods' | 'power' =>
  need === 'network' || need === 'pods' || need === 'power';

function pathOf(incident: Incident, impact: Impact, need: Need, fails: boolean, t: Translate): View {
  const { us, node } = impact;
  if (need === 'api' || need === 'client' || (need === 'store' && fails))
    return blockedPathOf(incident, us, need, t);
  if (isOfPackets(need)) return { flows: [connectionFlow(incident, impact, fails, t)] };
  const kind = need === 'store' ? 'Pod' : WATCHERS[need].kind;
  const evidence = predicted(incident, us, createCommandOf(kind, need === 'start' ? node : undefined));
  const create = trialWrite(incident, us, KUBECTL, t('replay.fault.create.would'), evidence);
  const note: Note = {
    text: t(`replay.fault.${need}.${fails ? 'stuck' : 'done'}`),
    tone: fails ? 'warning' : 'good',
  };
  const records = [{ id: TRIAL_ID, kind: t('replay.fault.new', { kind }), note, evidence }];
  if (need === 'store') return { flows: [create], records };
  const health = new Health(incident.trace, us);
  const watcher = WATCHERS[need];
  const part = 'card' in watcher ? health.leaderOf(watcher.card) : `${watcher.agent}/${node}`;
  // A kubelet gets its Pod even if it cannot start it.
  const isLost = 'card' in watcher ? fails : !health.reaches(part);
  const watch: Flow = {
    stops: [health.serverFor(part), part],
    verb: t(`replay.fault.${isLost ? 'missed' : 'watch'}.would`),
    turn: 1,
    fate: isLost ? 'lost' : undefined,
    evidence,
  };
  return { flows: [create, watch], records };
}

/** A wrong clock shows in the timestamps that a kubelet or a kube-apiserver writes. */
function clockShot(incident: Incident, { us, node }: Impact, t: Translate): Shot | undefined {
  const isNode = incident.nodes.length > 0;
  if (!isNode && incident.parts.every((part) => roleOf(part) !== 'apiserver')) return undefined;
  const note = { text: t('replay.fault.offset', amountsOf(incident.fault)), tone: 'warning' } as const;
  const command = isNode ? createCommandOf('Pod', node) : CREATE_COMMANDS.ConfigMap;
  const evidence = predicted(incident, us, command);
  const verb = t(`replay.fault.${isNode ? 'report' : 'create'}.would`);
  return {
    ...caption(isNode ? 'clock.node' : 'clock.plane', 'clock', variablesOf(incident, t)),
    atUs: us,
    chapter: 'impact',
    picture: {
      flows: [trialWrite(incident, us, isNode ? `kubelet/${node}` : KUBECTL, verb, evidence)],
      records: [{ id: TRIAL_ID, kind: isNode ? 'startTime' : 'creationTimestamp', note, evidence }],
      gauge: 'clocks',
    },
  };
}

function latencyShot(incident: Incident, _impact: Impact, t: Translate): Shot | undefined {
  const latency = latencyOf(incident);
  return latency?.isNoticeable ? measuredShot(incident, latency, {}, t) : undefined;
}

const HARMLESS_SHOTS: Partial<Record<Impact['harmless'], typeof clockShot>> = {
  clock: clockShot,
  slower: latencyShot,
};

function trialShot(incident: Incident, impact: Impact, t: Translate): Shot {
  const { us, outage, outages, harmless } = impact;
  const own = outage ? undefined : HARMLESS_SHOTS[harmless]?.(incident, impact, t);
  if (own) return own;
  const usual = NEEDS[incident.role];
  const { flows = [], ...path } = pathOf(incident, impact, outage?.need ?? usual, outage !== undefined, t);
  const isSlow = harmless === 'slower' && !outage;
  const node = citedNodeOf(incident.trace, impact.node, us);
  return {
    ...(outage
      ? caption(`${outage.need}.fails`, `${outage.need}.fails`, { node })
      : caption(`${usual}.works`, incident.fault.kind === 'restart' ? 'rebuilt' : harmless, { node })),
    atUs: us,
    chapter: 'impact',
    picture: {
      ...path,
      outages,
      flows: flows.map((flow): Flow => (isSlow ? { ...flow, fate: 'late' } : flow)),
      gauge: isSlow ? 'latency' : undefined,
    },
  };
}

/** A failure in the control plane is shown as soon as it holds. */
function failureShots(
  incident: Incident,
  impact: Impact,
  reactions: readonly Shot[],
  t: Translate,
): readonly Shot[] {
  const need = impact.outage?.need;
  if (!isPlaneNeed(need) || (need === 'store' && hitsRaft(incident))) return [];
  // Nothing is stored until etcd has a leader again.
  const soonUs = Math.max(afterOf(incident, SECOND_IN_US), shotAbout(reactions, 'elected')?.atUs ?? 0);
  const outages = new Health(incident.trace, soonUs).outages([]);
  return [trialShot(incident, outages[0]?.need === need ? { ...impact, us: soonUs, outages } : impact, t)];
}

/** kube-apiserver is back, or its link to etcd is slow. */
function changesWrites(incident: Incident): boolean {
  const { role, link, fault, isRepair } = incident;
  if (role === 'apiserver') return isRepair || fault.kind === 'restart';
  return role === 'etcd' && link !== undefined && !hitsRaft(incident) && isHindrance(incident);
}

/** None if `reactions` already show what the fault does. */
export function trialShots(
  incident: Incident,
  impact: Impact,
  reactions: readonly Shot[],
  t: Translate,
): readonly Shot[] {
  const { lostNode } = incident;
  if (!isInPlane(incident)) {
    const isTold = shotAbout(reactions, 'replaced') ?? (lostNode && shotAbout(reactions, 'unknown'));
    return !isTold && (impact.outage !== undefined || reactions.length === 0)
      ? [trialShot(incident, impact, t)]
      : [];
  }
  if (impact.outage) return failureShots(incident, impact, reactions, t);
  const isTold = reactions.some(({ picture }) => !('written' in picture));
  if (isTold && !changesWrites(incident)) return [];
  const clock =
    impact.harmless === 'clock' && clockShot(incident, { ...impact, us: afterOf(incident, SECOND_IN_US) }, t);
  return clock ? [clock] : writeShots(incident, t);
}
