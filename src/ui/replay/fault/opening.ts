/** The first step: what has broken, or has been repaired. */
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import {
  type Caption,
  countOf,
  fact,
  type Fact,
  factsOf,
  phrasing,
  type Variables,
} from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import { ANYONE, type Fault, type FaultKind } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Note, Tone } from '../../shapes/poses/pose.ts';
import { Health } from '../parts/health.ts';
import { type Incident, isInPlane } from './incident.ts';
import { machineChangeOf } from '../../cluster-model/objects/machines.ts';
import { cardOf, nodeOf, partsWith, podKeyOf, roleOf, shortNameOf } from '../parts/roles.ts';
import { caption, type Named, type Params } from './texts.ts';
import { ELECTED, type Gauge, leaseRecord, type Shot, TIERS, type View } from './view.ts';

type Repair = 'start' | 'resume' | 'speed' | 'reconnect' | 'link' | 'power-on' | 'disk-free' | 'clock-right';

/** `bad` stops something, and `warning` only hinders it. A fault without a repair ends by itself. */
const KINDS: Readonly<Record<FaultKind, { readonly tone: Tone; readonly repair?: Repair }>> = {
  stop: { tone: 'bad', repair: 'start' },
  crash: { tone: 'bad', repair: 'start' },
  restart: { tone: 'warning' },
  pause: { tone: 'bad', repair: 'resume' },
  slow: { tone: 'warning', repair: 'speed' },
  isolate: { tone: 'bad', repair: 'reconnect' },
  'power-off': { tone: 'bad', repair: 'power-on' },
  'disk-full': { tone: 'bad', repair: 'disk-free' },
  'clock-skew': { tone: 'warning', repair: 'clock-right' },
  cut: { tone: 'bad', repair: 'link' },
  delay: { tone: 'warning', repair: 'link' },
  loss: { tone: 'warning', repair: 'link' },
  'drop-message': { tone: 'warning' },
  'delay-message': { tone: 'warning' },
  'duplicate-message': { tone: 'warning' },
};

export function nameOf({ trace }: Pick<Incident, 'trace'>, part: PartId, t: Translate): string {
  const [role, name, machine] = [roleOf(part), shortNameOf(part), part.split('/')[1]];
  if (role === 'users') return t(part === ANYONE ? 'fault.anyone' : 'replay.fault.outside');
  if (role === 'network') return nodeOf(part);
  if (role === 'client') return part.split('/').at(-1) ?? part;
  const pod = trace.objectHistory(podKeyOf(part) ?? '')[0]?.object as Pod | undefined;
  if (pod) return t('replay.fault.container', { name: appOf(pod).name, machine: nodeOf(part) });
  if (role === 'kubelet') return t('replay.fault.kubelet', { machine: nodeOf(part) });
  const isOneOfMany = machine !== undefined && (nodeOf(part) !== '' || partsWith(trace, role).length > 1);
  return isOneOfMany ? t('replay.fault.on', { name, machine }) : name;
}

export function amountsOf(fault: Fault): Params {
  if (fault.kind === 'clock-skew')
    return { seconds: Math.abs(fault.offsetInSeconds), isAhead: Number(fault.offsetInSeconds > 0) };
  if (fault.kind === 'slow') return { factor: fault.factor };
  if (fault.kind === 'loss') return { share: Math.round(fault.share * 100) };
  return fault.kind === 'delay' ? { delay: fault.delayInUs } : {};
}

const wasLeader = ({ trace, action, role, fault, isRepair }: Incident): boolean =>
  'part' in fault &&
  !isRepair &&
  fault.kind !== 'slow' &&
  /^(?:etcd|scheduler|controllers)$/.test(role) &&
  partsWith(trace, role).length > 1 &&
  new Health(trace, action.atUs - 1).leads(fault.part);

export function variablesOf(incident: Incident, t: Translate): Variables {
  const { trace, action, fault, link, role } = incident;
  const hop = 'hop' in fault ? trace.hopById(fault.hop) : undefined;
  const evidence = observed(hop ?? action);
  const named = (part: PartId) => fact(nameOf(incident, part, t), evidence);
  return {
    ...factsOf(amountsOf(fault), observed(action)),
    ...(link && { a: named(link.a), b: named(link.b), isOneWay: link.isOneWay }),
    ...('machine' in fault && { name: fact(fault.machine, evidence) }),
    ...('part' in fault && { name: named(fault.part) }),
    ...(hop && { verb: fact(hop.verb, evidence) }),
    job: phrasing(t(wasLeader(incident) ? 'replay.fault.wasLeader' : `replay.fault.${role}.job`)),
  };
}

/** Each fault that begins or ends at an instant has a note of its own. */
function faultCountOf({ trace, action, isRepair }: Incident): Fact<number> {
  const notes = trace.notes.filter(
    ({ code, atUs, params }) =>
      code === 'root.fault' && atUs === action.atUs && (params['healed'] !== undefined) === isRepair,
  );
  return countOf(notes.map((note) => observed(note)));
}

/** The label of the fault, or of its repair. */
export function noteOf(incident: Incident, t: Translate): Note {
  const { fault, isRepair } = incident;
  const { tone, repair } = KINDS[fault.kind];
  const change = machineChangeOf(incident.action);
  if (change) return { text: t(`replay.fault.${change}.label`), tone: isRepair ? 'good' : 'bad' };
  if (isRepair && repair) return { text: t(`replay.fault.${repair}.label`), tone: 'good' };
  const text = t(`replay.fault.${fault.kind}.label`, amountsOf(fault));
  return { text, tone, icon: tone !== 'bad' ? 'warning' : incident.link ? 'cut' : 'fault' };
}

/** Several faults at once. They are named if they stop or start all replicas of one component. */
function jointCaptionOf(incident: Incident, t: Translate): Caption {
  const { trace, action, fault, isRepair, parts, role, count } = incident;
  const replicas = partsWith(trace, role);
  const stopped = trace
    .faultsAt(action.atUs - Number(isRepair))
    .flatMap((one) => (one.fault.kind === 'stop' ? one.fault.part : []));
  const isWhole =
    count === replicas.length && replicas.every((part) => parts.includes(part) && stopped.includes(part));
  const n = faultCountOf(incident);
  if (!isWhole || !isInPlane(incident) || !('part' in fault)) {
    const several = isRepair ? 'repairs' : 'faults';
    return caption(several, several, { n });
  }
  const whole = isRepair ? 'start-all' : 'stop-all';
  const name = role === 'etcd' ? role : shortNameOf(fault.part);
  return caption(whole, whole, {
    n,
    name: fact(name, observed(action)),
    job: phrasing(t(`replay.fault.${role}.job`)),
  });
}

const repairWhyOf = (repair: Repair, { nodes }: Incident): Named<'why'> =>
  repair === 'power-on' && nodes.length === 0 ? 'power-on.plane' : repair;

function captionOf(incident: Incident, t: Translate): Caption {
  const { fault, isRepair, count, link, role, nodes } = incident;
  const [{ repair }, params] = [KINDS[fault.kind], variablesOf(incident, t)];
  if (count > 1) return jointCaptionOf(incident, t);
  if (isRepair && repair) return caption(repair, repairWhyOf(repair, incident), params);
  if (fault.kind === 'isolate' && link) return caption('off-network', 'off-network', params);
  if ('machine' in fault && fault.kind !== 'clock-skew' && nodes.length === 0)
    return caption(fault.kind, `${fault.kind}.plane`, params);
  if (fault.kind === 'crash' && /^(?:etcd|apiserver|controllers|scheduler)$/.test(role))
    return caption('crash', 'crash.plane', params);
  const isRaft = role === 'etcd' && link !== undefined && cardOf(link.a) === cardOf(link.b);
  const isLost = /^(?:loss|drop-message)$/.test(fault.kind);
  return caption(fault.kind, isRaft && isLost ? 'loss.raft' : fault.kind, params);
}

/** A kernel is drawn as its node. */
const keyOf = (part: PartId): string => (roleOf(part) === 'network' ? `nodes/${nodeOf(part)}` : part);

/** What the fault lies on is open. */
export function subjectViewOf(incident: Incident): View {
  const { trace, parts } = incident;
  if (!isInPlane(incident)) return {};
  const open = TIERS.filter((tier) => parts.some((part) => cardOf(part) === tier));
  const elected = ELECTED.filter((tier) => open.includes(tier) && partsWith(trace, tier).length > 1);
  return { open, records: open.includes('apiserver') ? [] : elected.map((tier) => leaseRecord(tier)) };
}

const GAUGES: Readonly<Partial<Record<string, Gauge>>> = {
  slow: 'cause',
  delay: 'cause',
  loss: 'cause',
  'clock-skew': 'clocks',
  'disk-full': 'disk',
};

const chapterOf = ({ action, isRepair }: Incident): Shot['chapter'] =>
  machineChangeOf(action) ? 'action' : isRepair ? 'repair' : 'fault';

export function openingOf(incident: Incident, t: Translate): Shot {
  const { action, fault, isRepair, link, parts, nodes, count } = incident;
  const [note, change] = [noteOf(incident, t), machineChangeOf(action)];
  const said = change ? caption(change, change, variablesOf(incident, t)) : captionOf(incident, t);
  const ofMachine = nodes.length > 0 ? nodes.map((node) => `nodes/${node}`) : parts;
  const hit = 'machine' in fault ? ofMachine : parts;
  // Any other fault is active, and shows by itself.
  const isMarked = isRepair || fault.kind === 'restart' || fault.kind === 'disk-full';
  const marked = count > 1 ? (isRepair ? parts.map(keyOf) : []) : link || !isMarked ? [] : hit;
  const mark: Note = count > 1 ? { text: t('replay.fault.link.label'), tone: 'good' } : note;
  return {
    ...said,
    atUs: action.atUs,
    chapter: chapterOf(incident),
    picture: {
      ...subjectViewOf(incident),
      marks: new Map(marked.map((key) => [key, mark])),
      linkNote: link && note,
      gauge: isRepair ? undefined : GAUGES[fault.kind],
    },
  };
}
