/** How far a new request would get. Nobody has sent it, so its way is inferred from the faults and the components' states. */
import type { PartId } from '../../../protocol/ids.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { hitsRaft } from './etcd-steps.ts';
import { Health, isPlaneNeed, type Need } from './health.ts';
import type { Impact } from './impact.ts';
import { type Incident, isInPlane } from './incident.ts';
import { latencyOf } from './latency.ts';
import { nameOf, paramsOf, subjectViewOf } from './opening.ts';
import {
  afterOf,
  isCut,
  isFaultyLink,
  isHindrance,
  resentFlows,
  trialRecord,
  turnOf,
  withResponse,
} from './plane-shots.ts';
import { partsWith, type Role, roleOf } from './roles.ts';
import { caption } from './texts.ts';
import {
  type Flow,
  type Lane,
  type Shot,
  shotAbout,
  TIERS,
  type TrialRecord,
  USERS,
  type View,
} from './view.ts';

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

function writeCaption(incident: Incident, server: PartId, member: PartId, t: Translate) {
  const { fault, link, isRepair, trace } = incident;
  const isBalanced = partsWith(trace, 'balancer').length > 0 && !link;
  if (isRepair || 'hop' in fault) return caption('store.works', isBalanced ? 'healthy' : 'recovered');
  if (fault.kind === 'restart') return caption('store.works', 'rebuilt');
  if (link && !isFaultyLink(incident, server, member) && incident.role === 'etcd')
    return caption('unused', 'unused', { name: nameOf(incident, server, t), member });
  const latency = isHindrance(incident) ? latencyOf(incident) : undefined;
  if (latency === undefined) return caption('store.works', isHindrance(incident) ? 'slower' : 'absorbed');
  return caption('latency', latency.isNoticeable ? 'slower' : 'barely', {
    usual: latency.usual,
    now: latency.now,
  });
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
      end: { afterInUs: upUs - action.atUs, text: serving },
    },
  ];
}

/** A write that gets through. */
function writeShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, fault, link } = incident;
  const atUs = afterOf(incident, (isHindrance(incident) ? 1 : 3) * SECOND_IN_US);
  const lanes = restartLanes(incident, t);
  const server = serverAt(incident, atUs);
  const member = new Health(trace, atUs).memberOf(server);
  const shot = { atUs, chapter: 'impact', ...(lanes.length > 0 && { lanes }) } as const;
  const isLate = isHindrance(incident) && (!link || isFaultyLink(incident, server, member));
  const isOpen = link !== undefined && incident.role === 'etcd';
  const record = trialRecord('store', true, t);
  const fate = isLate ? ('late' as const) : undefined;
  const flows = [{ stops: ['kubectl', server, isOpen ? member : record.id], verb: 'create', turn: 0, fate }];
  const view = { open: isOpen ? TIERS.slice(0, 2) : TIERS.slice(1, 2), records: [record], lanes };
  const write = {
    ...shot,
    ...writeCaption(incident, server, member, t),
    picture: { ...view, flows: withResponse(incident, flows, t), gauge: fate && ('latency' as const) },
  };
  if (!isLate || fault.kind !== 'loss') return [write];
  const plane = { ...view, flows: resentFlows(incident, server, member, t), gauge: 'messages' } as const;
  return [{ ...shot, ...caption('resent', 'resent'), picture: plane }, write];
}

const trialRecordOf = (kind: string, note: Note): TrialRecord => ({ id: 'record:trial', kind, note });

/** A write from `sender` to the trial's record. */
const trialWrite = (incident: Incident, us: number, sender: PartId, verb: string): Flow => ({
  stops: [
    sender,
    sender === KUBECTL ? serverAt(incident, us) : new Health(incident.trace, us).serverFor(sender),
    'record:trial',
  ],
  verb,
  turn: 0,
});

/** kubectl's write gets no further than kube-apiserver, or than its member of etcd. */
function blockedPathOf(incident: Incident, us: number, need: Need, t: Translate): View {
  const health = new Health(incident.trace, us);
  const server = health.serverFor(KUBECTL);
  const stops = [KUBECTL, server, ...(need === 'store' ? [health.memberOf(server)] : [])];
  const isClosed = need === 'api' && /^(?:stop|crash)$/.test(incident.fault.kind);
  const verb = t(`replay.fault.${isClosed ? 'refused' : 'noAnswer'}`);
  return { ...subjectViewOf(incident), flows: [{ stops, verb, turn: 0, fate: 'lost' }] };
}

function pathOf(incident: Incident, { us, node }: Impact, need: Need, fails: boolean, t: Translate): View {
  const health = new Health(incident.trace, us);
  const create = trialWrite(incident, us, KUBECTL, 'create');
  const fate = fails ? 'lost' : undefined;
  if (need === 'api' || need === 'client' || (need === 'store' && fails))
    return blockedPathOf(incident, us, need, t);
  if (need === 'network' || need === 'pods' || need === 'power')
    return { flows: [{ stops: [USERS, `kernel/${node}`], verb: t('replay.fault.connect'), turn: 0, fate }] };
  const note: Note = {
    text: t(`replay.fault.${need}.${fails ? 'stuck' : 'done'}`),
    tone: fails ? 'warning' : 'good',
  };
  const recordsOf = (kind: string) => [trialRecordOf(t('replay.fault.new', { kind }), note)];
  if (need === 'store') return { flows: [create], records: recordsOf('Pod') };
  const watcher = WATCHERS[need];
  const part = 'card' in watcher ? health.leaderOf(watcher.card) : `${watcher.agent}/${node}`;
  // A kubelet gets its Pod even if it cannot start it.
  const isLost = 'card' in watcher ? fails : !health.reaches(part);
  const watch = {
    stops: [health.serverFor(part), part],
    verb: 'watch',
    turn: 1,
    fate: isLost ? 'lost' : undefined,
  } as const;
  return { flows: [create, watch], records: recordsOf(watcher.kind) };
}

/** A wrong clock shows in the timestamps that a kubelet or a kube-apiserver writes. */
function clockShot(incident: Incident, { us, node }: Impact, t: Translate): Shot | undefined {
  const isNode = incident.nodes.length > 0;
  if (!isNode && incident.parts.every((part) => roleOf(part) !== 'apiserver')) return undefined;
  const note = { text: t('replay.fault.offset', paramsOf(incident, t)), tone: 'warning' } as const;
  return {
    ...caption(isNode ? 'clock.node' : 'clock.plane', 'clock', paramsOf(incident, t)),
    atUs: us,
    chapter: 'impact',
    picture: {
      flows: [
        isNode
          ? trialWrite(incident, us, `kubelet/${node}`, 'status')
          : trialWrite(incident, us, KUBECTL, 'create'),
      ],
      records: [trialRecordOf(isNode ? 'lastHeartbeatTime' : 'creationTimestamp', note)],
      gauge: 'clocks',
    },
  };
}

/** The measured writes are Lease renewals, so the write starts at a component that renews one, if the fault has one. */
function latencyShot(incident: Incident, { us }: Impact, t: Translate): Shot | undefined {
  const latency = latencyOf(incident);
  if (!latency?.isNoticeable) return undefined;
  const part = incident.parts.find((one) => /^(?:kubelet|scheduler|controllers)$/.test(roleOf(one)));
  const write = trialWrite(incident, us, part ?? KUBECTL, part ? t('replay.fault.renew') : 'create');
  const kind = part === undefined ? t('replay.fault.new', { kind: 'Pod' }) : 'Lease';
  return {
    ...caption('latency', 'slower', { usual: latency.usual, now: latency.now }),
    atUs: us,
    chapter: 'impact',
    picture: {
      flows: [{ ...write, fate: 'late' }],
      records: [trialRecordOf(kind, { text: t('replay.fault.store.done'), tone: 'good' })],
      gauge: 'latency',
    },
  };
}

const HARMLESS_SHOTS: Partial<Record<Impact['harmless'], typeof clockShot>> = {
  clock: clockShot,
  slower: latencyShot,
};

function trialShot(incident: Incident, impact: Impact, t: Translate): Shot {
  const { us, outage, outages, harmless, node } = impact;
  const own = outage ? undefined : HARMLESS_SHOTS[harmless]?.(incident, impact, t);
  if (own) return own;
  const usual = NEEDS[incident.role];
  const { flows = [], ...path } = pathOf(incident, impact, outage?.need ?? usual, outage !== undefined, t);
  const isSlow = harmless === 'slower' && !outage;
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
function failureShots(incident: Incident, impact: Impact, t: Translate): readonly Shot[] {
  const need = impact.outage?.need;
  if (!isPlaneNeed(need) || (need === 'store' && hitsRaft(incident))) return [];
  const soonUs = afterOf(incident, SECOND_IN_US);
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
  if (impact.outage) return failureShots(incident, impact, t);
  const isTold = reactions.some(({ picture }) => !('written' in picture));
  if (isTold && !changesWrites(incident)) return [];
  const clock =
    impact.harmless === 'clock' && clockShot(incident, { ...impact, us: afterOf(incident, SECOND_IN_US) }, t);
  return clock ? [clock] : writeShots(incident, t);
}
