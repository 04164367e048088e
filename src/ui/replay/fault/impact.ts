/** The last two steps: how far a request would get now, and the verdict. */
import type { Translate } from '../../kit/i18n.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { Health, type Need, type Outage } from './health.ts';
import type { Incident } from './incident.ts';
import { latencyOf } from './latency.ts';
import { paramsOf } from './opening.ts';
import { shownNodesOf } from './wires.ts';
import { cardOf, type Role, roleOf } from './roles.ts';
import { caption, type Named } from './texts.ts';
import { type Milestone, NETWORK, type Shot, shotAbout, type Stored, type Trail } from './view.ts';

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

/** Why a fault has stopped nothing. */
type Harmless = 'recovered' | 'slower' | 'clock' | 'absorbed';

export interface Impact {
  readonly us: number;
  readonly outages: readonly Outage[];
  /** The one that the story is about. */
  readonly outage: Outage | undefined;
  readonly harmless: Harmless;
  readonly node: string;
  readonly faultCount: number;
}

function harmlessOf({ trace, fault, isRepair, role, parts }: Incident, us: number): Harmless {
  if (
    isRepair ||
    trace.faultsAt(us).every((active) => JSON.stringify(active.fault) !== JSON.stringify(fault))
  )
    return 'recovered';
  if (fault.kind === 'clock-skew') return 'clock';
  const health = new Health(trace, us);
  const isStandby =
    (role === 'scheduler' || role === 'controllers') &&
    !parts.some((part) => roleOf(part) === role && health.leads(part));
  return /^(?:slow|delay|loss)$/.test(fault.kind) && !isStandby ? 'slower' : 'absorbed';
}

export function impactOf(incident: Incident, us: number): Impact {
  const { trace, action } = incident;
  const nodes = shownNodesOf({ ...incident, us });
  const [before, outages] = [action.atUs - 1, us].map((at) => new Health(trace, at).outages(nodes));
  const isNew = ({ need, node }: Outage) => before?.every((one) => one.need !== need || one.node !== node);
  const outage = outages?.find(isNew) ?? outages?.[0];
  return {
    us,
    outages: outages ?? [],
    outage,
    harmless: harmlessOf(incident, us),
    node: outage?.node || (nodes[0] ?? ''),
    faultCount: trace.faultsAt(us).length,
  };
}

interface Path {
  readonly trails: readonly Trail[];
  readonly stored?: Stored;
}

function pathOf(incident: Incident, { us, node }: Impact, need: Need, fails: boolean, t: Translate): Path {
  const create = { card: 'client', verb: 'create', isInbound: true };
  const store = { card: 'etcd', verb: t('replay.fault.store') };
  if (need === 'api' || need === 'client') return { trails: [{ ...create, fails }] };
  if (need === 'network' || need === 'pods' || need === 'power') {
    const trails = [{ card: NETWORK, verb: t('replay.fault.connect'), fails }];
    const ready = { kind: 'Pod', name: '', note: { text: 'Ready', tone: 'good' } } as const;
    return need === 'power' ? { trails } : { trails, stored: ready };
  }
  const note: Note = {
    text: t(`replay.fault.${need}.${fails ? 'stuck' : 'done'}`),
    tone: fails ? 'warning' : 'good',
  };
  const storedAs = (kind: string) => ({ kind: t('replay.fault.new', { kind }), name: '', note });
  if (need === 'store')
    return { trails: [create, { ...store, fails }], ...(!fails && { stored: storedAs('Pod') }) };
  const watcher = WATCHERS[need];
  // A kubelet gets its Pod even if it cannot start it.
  const watch =
    'card' in watcher
      ? { card: watcher.card, fails }
      : { card: nodeId(node), fails: !new Health(incident.trace, us).reaches(`${watcher.agent}/${node}`) };
  return { trails: [create, store, { ...watch, verb: 'watch' }], stored: storedAs(watcher.kind) };
}

/** A wrong clock shows in the timestamps that a kubelet or a kube-apiserver writes. */
function clockShot(incident: Incident, { us, node }: Impact, t: Translate): Shot | undefined {
  const isNode = incident.nodes.length > 0;
  if (!isNode && incident.parts.every((part) => roleOf(part) !== 'apiserver')) return undefined;
  const sender = isNode ? { card: nodeId(node), verb: 'status' } : { card: 'client', verb: 'create' };
  return {
    ...caption(isNode ? 'clock.node' : 'clock.plane', 'clock', paramsOf(incident, t)),
    atUs: us,
    chapter: 'impact',
    picture: {
      trails: [
        { ...sender, isInbound: true },
        { card: 'etcd', verb: t('replay.fault.store') },
      ],
      stored: {
        kind: isNode ? 'lastHeartbeatTime' : 'creationTimestamp',
        name: '',
        note: { text: t('replay.fault.offset', paramsOf(incident, t)), tone: 'warning' },
      },
    },
  };
}

/** The measured writes are Lease renewals, so the trails start at a component that renews one, if the fault has one. */
function latencyShot(incident: Incident, { us, node }: Impact, t: Translate): Shot | undefined {
  const latency = latencyOf(incident);
  if (!latency?.isNoticeable) return undefined;
  const part = incident.parts.find((one) => /^(?:kubelet|scheduler|controllers)$/.test(roleOf(one)));
  const store = { card: 'etcd', verb: t('replay.fault.store'), isSlow: part === undefined };
  const write: Trail =
    part === undefined
      ? { card: 'client', verb: 'create', isInbound: true }
      : { card: cardOf(part), part, verb: t('replay.fault.renew'), isInbound: true, isSlow: true };
  const kind = part === undefined ? t('replay.fault.new', { kind: 'Pod' }) : 'Lease';
  const stored = { kind, name: '', note: { text: t('replay.fault.store.done'), tone: 'good' } } as const;
  return {
    ...caption('latency', 'slower', { usual: latency.usual, now: latency.now }),
    atUs: us,
    chapter: 'impact',
    picture: { trails: [write, store], stored, sender: node },
  };
}

const HARMLESS_SHOTS: Partial<Record<Harmless, typeof clockShot>> = { clock: clockShot, slower: latencyShot };

/** Nothing in the trace shows it: the path is that of a request that nobody has sent. */
export function trialShot(incident: Incident, impact: Impact, t: Translate): Shot {
  const { us, outage, outages, harmless, node } = impact;
  const own = outage ? undefined : HARMLESS_SHOTS[harmless]?.(incident, impact, t);
  if (own) return own;
  const usual = NEEDS[incident.role];
  const trial = { need: outage?.need ?? usual, fails: outage !== undefined };
  const { trails, stored } = pathOf(incident, impact, trial.need, trial.fails, t);
  const isSlow = harmless === 'slower';
  return {
    ...(outage
      ? caption(`${outage.need}.fails`, `${outage.need}.fails`, { node })
      : caption(`${usual}.works`, incident.fault.kind === 'restart' ? 'rebuilt' : harmless, { node })),
    keeps: outage ? { stored } : {},
    atUs: us,
    chapter: 'impact',
    picture: {
      trails: trails.with(-1, { ...(trails.at(-1) as Trail), isSlow }),
      stored,
      outages,
      sender: node,
    },
  };
}

function verdictOf({ outage, harmless }: Impact, reactions: readonly Shot[]): Named<'verdict'> {
  if (shotAbout(reactions, 'hung') && outage?.node !== '') return 'hung';
  if (outage?.node && shotAbout(reactions, 'replaced'))
    return shotAbout(reactions, 'deleted') && outage.need !== 'power' ? 'twice' : 'moved';
  if (outage) return outage.need;
  if (harmless === 'absorbed' && shotAbout(reactions, 'unknown')) return 'flapped';
  if (shotAbout(reactions, 'unready') && !shotAbout(reactions, 'resumed')) return 'unready';
  return harmless === 'absorbed' && reactions.some(({ milestone }) => milestone) ? 'failover' : harmless;
}

export function closingShot(
  impact: Impact,
  milestones: readonly Milestone[],
  reactions: readonly Shot[],
  t: Translate,
): Shot {
  const { us, outages, node } = impact;
  const own = verdictOf(impact, reactions);
  const name = own === 'recovered' && impact.faultCount > 0 ? 'partly' : own;
  const flapped = shotAbout(reactions, 'unknown')?.what.params?.['node'];
  const params = {
    node: name === 'flapped' ? String(flapped) : node,
    after: milestones.at(-1)?.afterInUs ?? 0,
    n: impact.faultCount,
  };
  const isGood = name === 'recovered' || name === 'absorbed' || name === 'failover';
  const isBad = name === 'api' || name === 'store' || name === 'power';
  const verdict: Note = {
    text: t(`replay.fault.${name}.verdict`, params),
    tone: isGood ? 'good' : isBad ? 'bad' : 'warning',
  };
  return {
    ...caption(`${name}.end`, `${name}.end`, params),
    atUs: us,
    chapter: 'outcome',
    picture: { outages, verdict, sender: node },
  };
}
