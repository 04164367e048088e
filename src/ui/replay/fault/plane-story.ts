/** The story of a fault that lies in the control plane alone. */
import type { PartId } from '../../../protocol/ids.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { QUIET_IN_US } from '../ending/command-end.ts';
import { hitsRaft } from './etcd-steps.ts';
import { Health } from './health.ts';
import { closingShot, type Impact, impactOf } from './impact.ts';
import type { Incident } from './incident.ts';
import { latencyOf, metersOf } from './latency.ts';
import { leaseRecord } from './lease-steps.ts';
import { nodeReactions } from './node-reactions.ts';
import { nameOf, openingOf, paramsOf } from './opening.ts';
import { planeReactions } from './plane-reactions.ts';
import {
  afterOf,
  isCut,
  isFaultyLink,
  isHindrance,
  type PlaneShot,
  resentFlows,
  withMilestone,
  trialRecord,
  TRIALS,
  turnOf,
  withResponse,
} from './plane-shots.ts';
import { ELECTED, type Flow, type Gauge, type Lane, type PlaneView, TIERS, timingOf } from './plane-view.ts';
import { serverOf } from './plane-wires.ts';
import { cardOf, partsWith, roleOf } from './roles.ts';
import { caption } from './texts.ts';
import { type Shot, shotAbout, type View } from './view.ts';

const isInPlane = ({ parts }: Incident): boolean =>
  parts.length > 0 && parts.every((part) => TIERS.some((tier) => tier === cardOf(part)));

/** What the fault lies on is open. */
function viewOf({ trace, parts }: Incident): PlaneView {
  const open = TIERS.filter((tier) => parts.some((part) => cardOf(part) === tier));
  const elected = ELECTED.filter((tier) => open.includes(tier) && partsWith(trace, tier).length > 1);
  return { open, records: open.includes('apiserver') ? [] : elected.map((tier) => leaseRecord(tier)) };
}

const GAUGES: Readonly<Partial<Record<string, Gauge>>> = {
  slow: 'cause',
  delay: 'cause',
  'clock-skew': 'clocks',
  'disk-full': 'disk',
};

function firstShot(incident: Incident, t: Translate): Shot {
  const { fault, isRepair } = incident;
  const shot = openingOf(incident, t);
  const { marks, linkNote } = shot.picture as View;
  const plane = { ...viewOf(incident), isOnset: !isRepair, gauge: isRepair ? undefined : GAUGES[fault.kind] };
  // Any other fault is active, and shows by itself.
  const isMarked = isRepair || fault.kind === 'restart' || fault.kind === 'disk-full';
  return { ...shot, picture: { plane, linkNote, ...(isMarked && marks && { marks }) } };
}

/** How far a new object would get, now that something is missing. */
function failureShots(incident: Incident, { outage, us }: Impact, t: Translate): readonly Shot[] {
  const { trace } = incident;
  const need = outage?.need;
  if (need !== 'api' && need !== 'store' && need !== 'control' && need !== 'schedule') return [];
  if (need === 'store' && hitsRaft(incident)) return [];
  const soonUs = afterOf(incident, SECOND_IN_US);
  const atUs = new Health(trace, soonUs).outages([])[0]?.need === need ? soonUs : us;
  const health = new Health(trace, atUs);
  const server = serverOf({ trace, health }, 'kubectl');
  const tier = ELECTED.find((one) => TRIALS[one].need === need);
  const shot = { ...caption(`${need}.fails`, `${need}.fails`), atUs, chapter: 'impact' } as const;
  const outages = health.outages([]);
  if (tier === undefined) {
    const stops = ['kubectl', server, ...(need === 'store' ? [health.memberOf(server)] : [])];
    const isClosed = need === 'api' && /^(?:stop|crash)$/.test(incident.fault.kind);
    const flows = [
      { stops, verb: t(`replay.fault.${isClosed ? 'refused' : 'noAnswer'}`), turn: 0, fate: 'lost' } as const,
    ];
    return [{ ...shot, picture: { outages, plane: { ...viewOf(incident), flows } } }];
  }
  const record = trialRecord(tier, false, t);
  const watcher = incident.parts.find((part) => roleOf(part) === tier) ?? partsWith(trace, tier)[0] ?? '';
  const flows: readonly Flow[] = [
    { stops: ['kubectl', server, record.id], verb: 'create', turn: 0 },
    { stops: [server, watcher], verb: 'watch', turn: 1, fate: 'lost' },
  ];
  return [{ ...shot, picture: { outages, plane: { open: [tier], records: [record], flows } } }];
}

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
  return own ?? serverOf({ trace: incident.trace, health }, 'kubectl');
}

function clockShot(incident: Incident, t: Translate): Shot {
  const [atUs, params] = [afterOf(incident, SECOND_IN_US), paramsOf(incident, t)];
  const note = { text: t('replay.fault.offset', params), tone: 'warning' } as const;
  const record = { id: 'record:clock', kind: 'creationTimestamp', note };
  const flows = [{ stops: ['kubectl', serverAt(incident, atUs), record.id], verb: 'create', turn: 0 }];
  const plane = { open: ['apiserver'], flows, records: [record], gauge: 'clocks' } as const;
  return { ...caption('clock.plane', 'clock', params), atUs, chapter: 'impact', picture: { plane } };
}

function restartLanes(incident: Incident, t: Translate): readonly Lane[] {
  const { trace, action, fault } = incident;
  if (fault.kind !== 'restart') return [];
  const upUs = turnOf(incident, (us) => new Health(trace, us).works(fault.part)) ?? incident.endUs;
  const [name, serving] = [nameOf(incident, fault.part, t), t('replay.fault.serving')];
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
function writeShots(incident: Incident, t: Translate): readonly PlaneShot[] {
  const { trace, fault, link, isRepair } = incident;
  if (fault.kind === 'clock-skew' && !isRepair) return [clockShot(incident, t)];
  const [atUs, lanes] = [
    afterOf(incident, (isHindrance(incident) ? 1 : 3) * SECOND_IN_US),
    restartLanes(incident, t),
  ];
  const server = serverAt(incident, atUs);
  const member = new Health(trace, atUs).memberOf(server);
  const shot = { atUs, chapter: 'impact', ...(lanes.length > 0 && { lanes }) } as const;
  const isLate = isHindrance(incident) && (!link || isFaultyLink(incident, server, member));
  const [isOpen, record] = [link !== undefined && incident.role === 'etcd', trialRecord('store', true, t)];
  const [fate, gauge] = isLate ? (['late', 'latency'] as const) : [];
  const flows = [{ stops: ['kubectl', server, isOpen ? member : record.id], verb: 'create', turn: 0, fate }];
  const view = { open: isOpen ? TIERS.slice(0, 2) : TIERS.slice(1, 2), records: [record], lanes };
  const write = {
    ...shot,
    ...writeCaption(incident, server, member, t),
    picture: { plane: { ...view, flows: withResponse(incident, flows, t), gauge } },
  };
  if (!isLate || fault.kind !== 'loss') return [write];
  const plane = { ...view, flows: resentFlows(server, member, t), gauge: 'messages' } as const;
  return [{ ...shot, ...caption('resent', 'resent'), picture: { plane } }, write];
}

/** A node's status changes because of the control plane, so the picture stays there. */
function reportShot(incident: Incident, shot: Shot, t: Translate): Shot {
  const { trace, action } = incident;
  const isLost = shotAbout([shot], 'unknown') !== undefined;
  if (!isLost && !shotAbout([shot], 'ready')) return shot;
  const [health, node] = [new Health(trace, shot.atUs), String(shot.what.params?.['node'])];
  const kubelet = `kubelet/${node}`;
  const sender = isLost ? (partsWith(trace, 'controllers').find((one) => health.leads(one)) ?? '') : kubelet;
  const note = isLost
    ? ({ text: 'NotReady', tone: 'bad' } as const)
    : ({ text: 'Ready', tone: 'good' } as const);
  const record = { id: 'record:node', kind: `Node ${node}`, note };
  const status = {
    stops: [sender, serverOf({ trace, health }, sender), record.id],
    verb: 'status',
    turn: Number(isLost),
  };
  const server = new Health(trace, action.atUs - 1).serverOf(kubelet) ?? serverOf({ trace, health }, kubelet);
  const heartbeat = {
    stops: [kubelet, server],
    verb: t('replay.fault.noHeartbeat'),
    turn: 0,
    fate: 'lost',
  } as const;
  const what = { ...shot.what, params: { ...shot.what.params, ...timingOf(shot.atUs - action.atUs) } };
  const flows = isLost ? [heartbeat, status] : [status];
  return { ...shot, what, picture: { plane: { open: ['apiserver'], flows, records: [record] } } };
}

function closingLanesOf({ outage }: Impact, shots: readonly PlaneShot[], t: Translate): readonly Lane[] {
  const [need, waits] = [outage?.need, shots.flatMap((shot) => shot.lanes ?? [])];
  if (need !== 'api' && need !== 'store' && need !== 'control' && need !== 'schedule') return waits;
  return [
    {
      name: t(`replay.fault.${need}.lane`),
      before: t('replay.fault.works'),
      wait: t(`replay.fault.${need}.out`),
    },
  ];
}

const CLOSING_GAUGES: Readonly<Partial<Record<Impact['harmless'], Gauge>>> = {
  slower: 'latency',
  clock: 'clocks',
};

const OUTAGES = ['api', 'store', 'control', 'schedule'] as const;

function lastShot(incident: Incident, given: Impact, shots: readonly PlaneShot[], t: Translate): Shot {
  const [lanes, view] = [closingLanesOf(given, shots, t), viewOf(incident)];
  const slow = shots.map(({ picture }) => (picture as View).plane).find((one) => one?.gauge === 'latency');
  const harmless = given.harmless === 'slower' && (lanes.length > 0 || !slow) ? 'absorbed' : given.harmless;
  const timing = timingOf(Math.max(0, ...lanes.map(({ end }) => end?.afterInUs ?? 0)));
  const shot = closingShot(
    { ...given, harmless },
    [{ afterInUs: timing.after, text: '' }],
    shots.map(withMilestone),
    t,
  );
  if (OUTAGES.some((need) => shotAbout([shot], `${need}.end`)))
    return { ...shot, picture: { ...shot.picture, plane: { open: [], isOutage: true, lanes } } };
  const plane = {
    ...view,
    // The gauge measures a path, so that stays.
    ...(harmless === 'slower' && slow),
    lanes: lanes.every(({ end }) => end && timingOf(end.afterInUs).isSoon) ? [] : lanes,
    gauge: given.outage ? undefined : CLOSING_GAUGES[harmless],
  };
  const isDetour =
    shotAbout([shot], 'failover.end') &&
    !shotAbout(shots, 'elected') &&
    (incident.link ?? isHindrance(incident));
  const hasStandby = shotAbout(shots, 'lease-won') && partsWith(incident.trace, 'scheduler').length > 1;
  if (!isDetour || hasStandby) return { ...shot, picture: { ...shot.picture, plane } };
  const verdict = { text: t('replay.fault.detour.verdict', timing), tone: 'good' } as const;
  return { ...shot, ...caption('detour.end', 'detour.end'), picture: { ...shot.picture, plane, verdict } };
}

/** All steps, and whether something still waits at the end. Undefined if the fault also lies outside the control plane. */
export function planeShots(
  incident: Incident,
  t: Translate,
): { readonly shots: readonly Shot[]; readonly waits: boolean } | undefined {
  if (!isInPlane(incident)) return undefined;
  const { action, role, link, isRepair, endUs } = incident;
  const own = planeReactions(incident, t);
  const ofNodes = nodeReactions(incident, t).map((shot) => reportShot(incident, shot, t));
  const lastUs = Math.max(action.atUs + SECOND_IN_US, ...[...own, ...ofNodes].map(({ atUs }) => atUs));
  const impact = impactOf(incident, Math.min(endUs, lastUs + QUIET_IN_US));
  const isServerLink = role === 'etcd' && link !== undefined && !hitsRaft(incident);
  const isBack = role === 'apiserver' && (isRepair || incident.fault.kind === 'restart');
  const hasWrite = !impact.outage && (own.length === 0 || isBack || (isServerLink && isHindrance(incident)));
  const trials = hasWrite ? writeShots(incident, t) : failureShots(incident, impact, t);
  const middle = [...own, ...trials, ...ofNodes].toSorted((a, b) => a.atUs - b.atUs);
  const meters = metersOf(incident, t);
  const shots = [firstShot(incident, t), ...middle, lastShot(incident, impact, middle, t)].map((shot) =>
    'plane' in shot.picture ? { ...shot, picture: { ...shot.picture, meters } } : shot,
  );
  return { shots, waits: impact.outage !== undefined };
}
