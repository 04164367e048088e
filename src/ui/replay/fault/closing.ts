/** The last step: the verdict, and what waits. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { type App, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { countOf, type Fact } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { backlogOf, podVariablesOf } from './backlog.ts';
import { Health, isPlaneNeed, type PlaneNeed } from '../parts/health.ts';
import type { Impact } from './impact.ts';
import { citedNodeOf, type Incident, isInPlane } from './incident.ts';
import { podsAt } from './node/site.ts';
import { subjectViewOf } from './opening.ts';
import { isHindrance, trialRecord, TRIALS } from './plane-shots.ts';
import { CREATE_COMMANDS, predicted } from './predicted.ts';
import { partsWith, roleOf } from '../parts/roles.ts';
import { servedOf } from './served.ts';
import { caption, type Named } from './texts.ts';
import {
  type Elected,
  ELECTED,
  type Flow,
  type Gauge,
  type Lane,
  leaseRecord,
  type Shot,
  shotAbout,
  timingOf,
  type TrialRecord,
  type View,
} from './view.ts';

/** Something was written or took over, as opposed to a step that only shows how things stand. */
const isChange = ({ lanes = [], picture }: Shot): boolean =>
  lanes[0]?.end !== undefined || 'written' in picture;

/** After Pods have been replaced. */
function movedVerdictOf({ outage, outages }: Impact, reactions: readonly Shot[]): Named<'verdict'> {
  const lost = new Set(outages.flatMap(({ need, node }) => (need === 'power' ? node : [])));
  if (lost.size > 1) return 'moved-all';
  return shotAbout(reactions, 'deleted') && outage?.need !== 'power' ? 'twice' : 'moved';
}

function verdictOf(impact: Impact, reactions: readonly Shot[]): Named<'verdict'> {
  const { outage, harmless } = impact;
  if (shotAbout(reactions, 'hung') && outage?.node !== '') return 'hung';
  if (outage?.node && shotAbout(reactions, 'replaced')) return movedVerdictOf(impact, reactions);
  if (outage) return outage.need;
  if (harmless === 'absorbed' && shotAbout(reactions, 'unknown')) return 'flapped';
  if (shotAbout(reactions, 'unready') && !shotAbout(reactions, 'resumed')) return 'unready';
  return harmless === 'absorbed' && reactions.some(isChange) ? 'failover' : harmless;
}

/** A node's Pods that were Ready before the fault, and are not Ready again yet. */
function unreadyCountOf({ trace, action }: Incident, node: string, us: number): Fact<number> {
  const unready = podsAt(trace, us).filter(({ key, object }) => {
    const before = trace.objectAt(key, action.atUs - 1)?.object as Pod | undefined;
    const isOwn = object.spec.nodeName === node && !isSystemObject(object);
    return isOwn && before !== undefined && isPodReady(before) && !isPodReady(object);
  });
  return countOf(unready.map(({ key, object }) => stored(key, object)));
}

/** The usual reason for a node's outage assumes that the fault is on that node. */
function whyOf(incident: Incident, { outage, isEarlier }: Impact, name: Named<'verdict'>): Named<'why'> {
  const isElsewhere = outage?.need === name && outage.node !== '' && !incident.nodes.includes(outage.node);
  if (incident.isRepair || !isElsewhere) return `${name}.end`;
  if (isEarlier) return 'earlier.end';
  return name === 'start' && isInPlane(incident) ? 'start.plane' : `${name}.end`;
}

function verdictShot(
  incident: Incident,
  impact: Impact,
  own: Named<'verdict'>,
  timing: ReturnType<typeof timingOf>,
  reactions: readonly Shot[],
  t: Translate,
): Shot {
  const { trace, parts } = incident;
  const { us, outages } = impact;
  const name = own === 'recovered' && impact.faultCount > 0 ? 'partly' : own;
  const flapped = shotAbout(reactions, 'unknown')?.what.params?.['node'];
  const node = name === 'flapped' ? String(flapped) : impact.node;
  const isGood = name === 'recovered' || name === 'absorbed' || name === 'failover' || name === 'detour';
  const isBad = name === 'api' || name === 'store' || name === 'power';
  const verdict: Note = {
    text: t(`replay.fault.${name}.verdict`, { node, ...timing, n: impact.faultCount }),
    tone: isGood ? 'good' : isBad ? 'bad' : 'warning',
  };
  return {
    ...caption(`${name}.end`, whyOf(incident, impact, name), {
      node: citedNodeOf(trace, node, us),
      ...(name === 'flapped' && { unready: unreadyCountOf(incident, node, us) }),
      ...(name === 'failover' && { isApiHit: parts.some((part) => roleOf(part) === 'apiserver') }),
    }),
    atUs: us,
    chapter: 'outcome',
    picture: { outages, verdict },
  };
}

function closingLanesOf({ outage }: Impact, shots: readonly Shot[], t: Translate): readonly Lane[] {
  const need = outage?.need;
  if (!isPlaneNeed(need)) return shots.flatMap((shot) => shot.lanes ?? []);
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

/** Examples of a change to a Deployment, and what would become of each during an outage. */
function waitingRecords(incident: Incident, { us, outage }: Impact, t: Translate): readonly TrialRecord[] {
  const evidence = predicted(incident, us, CREATE_COMMANDS.Deployment);
  return (['scaling', 'rollout', 'replacement'] as const).map((name) => ({
    id: `record:${name}`,
    evidence,
    kind: t(`replay.fault.${name}.change`),
    // The controllers still create Pods while only the scheduler is missing.
    note: {
      text: t(`replay.fault.${outage?.need === 'schedule' ? 'staysPending' : 'notCreated'}`),
      tone: 'warning',
    },
  }));
}

/** Nothing took over: the same process only found another way. */
function isDetour(incident: Incident, shots: readonly Shot[]): boolean {
  const hasStandby = shotAbout(shots, 'lease-won') && partsWith(incident.trace, 'scheduler').length > 1;
  const isRerouted = incident.link !== undefined || isHindrance(incident);
  return isInPlane(incident) && isRerouted && !hasStandby && !shotAbout(shots, 'elected');
}

/** What a leader would write. */
function trialFlow(
  { trace }: Incident,
  us: number,
  tier: Elected,
  { id, evidence }: TrialRecord,
  verb: string,
): Flow {
  const health = new Health(trace, us);
  const leader = health.leaderOf(tier);
  return { stops: [leader, health.serverFor(leader), id], verb, evidence };
}

function outageView(incident: Incident, impact: Impact, t: Translate): View {
  const isStored = impact.outage?.need === 'control' || impact.outage?.need === 'schedule';
  const records = isStored ? waitingRecords(incident, impact, t) : [];
  const [first] = impact.outage?.need === 'schedule' ? records : [];
  const created = first
    ? [trialFlow(incident, impact.us, 'controllers', first, t('replay.fault.create.would'))]
    : [];
  return { records, flows: created };
}

/** The running app comes first, and then what has to wait. */
function outageShot(
  incident: Incident,
  impact: Impact,
  [need, app]: readonly [PlaneNeed, App | undefined],
  shot: Shot,
  t: Translate,
): Shot {
  const view = { ...shot.picture, ...outageView(incident, impact, t) };
  const served = app && servedOf(incident, impact, need, app, t);
  if (served === undefined) return { ...shot, picture: { ...view, lanes: closingLanesOf(impact, [], t) } };
  const { service, flows, ...said } = served;
  return { ...shot, ...said, picture: { ...view, service, flows: [...(view.flows ?? []), ...flows] } };
}

/** A repair ends with the Pods that have waited for it, if all of them run. */
function caughtUpShot(incident: Incident, shot: Shot): Shot | undefined {
  const { bound, started } = backlogOf(incident);
  if (started.length === 0 || started.length < bound.length) return undefined;
  return {
    ...shot,
    ...caption('caught-up', 'recovered.end', podVariablesOf(started)),
    picture: { ...shot.picture, records: started.map(({ key }) => key) },
  };
}

/** While only a standby is hit, the leader would handle a new object as usual. */
function leaderView(incident: Incident, { us }: Impact, t: Translate): View {
  const tier = ELECTED.find((one) => one === incident.role);
  if (tier === undefined || partsWith(incident.trace, tier).length < 2) return {};
  const record = trialRecord(incident, us, tier, true, t);
  return {
    records: [leaseRecord(tier), record],
    flows: [trialFlow(incident, us, tier, record, t(`replay.fault.${TRIALS[tier].verb}.would`))],
  };
}

/** The scheduler's Outcome says that the controllers still create Pods, so theirs comes first. */
function withFirstObstacle(impact: Impact): Impact {
  const control = impact.outages.find(({ need }) => need === 'control');
  return control && impact.outage?.need === 'schedule' ? { ...impact, outage: control } : impact;
}

/** If only one client's link is cut, the replica still serves its other clients. */
function withoutHungClient({ link, role }: Incident, shots: readonly Shot[]): readonly Shot[] {
  const isClientLink = link !== undefined && role !== 'apiserver' && role !== 'balancer';
  return isClientLink ? shots.filter((shot) => !shotAbout([shot], 'hung')) : shots;
}

export function closingShot(
  incident: Incident,
  last: Impact,
  app: App | undefined,
  reactions: readonly Shot[],
  t: Translate,
): Shot {
  const shots = withoutHungClient(incident, reactions);
  const given = withFirstObstacle(last);
  const lanes = closingLanesOf(given, shots, t);
  const slow = shots.map(({ picture }) => picture as View).find(({ gauge }) => gauge === 'latency');
  const isAbsorbed = given.harmless === 'slower' && (lanes.length > 0 || !slow);
  const impact = isAbsorbed ? ({ ...given, harmless: 'absorbed' } as const) : given;
  const waits =
    lanes.length > 0
      ? lanes.map(({ end }) => end?.afterInUs ?? 0)
      : shots.map(({ atUs }) => atUs - incident.action.atUs);
  const timing = timingOf(Math.max(0, ...waits));
  const own = verdictOf(impact, shots);
  const name = own === 'failover' && isDetour(incident, shots) ? 'detour' : own;
  const shot = verdictShot(incident, impact, name, timing, shots, t);
  if (isPlaneNeed(name)) return outageShot(incident, impact, [name, app], shot, t);
  const caughtUp = name === 'recovered' && caughtUpShot(incident, shot);
  if (caughtUp) return caughtUp;
  // After a node was NotReady, the footer counts the Ready Pods instead.
  const hasLanes = name !== 'flapped' && lanes.some(({ end }) => !end || !timingOf(end.afterInUs).isSoon);
  const picture = {
    ...subjectViewOf(incident),
    ...(name === 'absorbed' && leaderView(incident, impact, t)),
    // The gauge measures a path, so that stays.
    ...(impact.harmless === 'slower' && slow),
    ...shot.picture,
    lanes: hasLanes ? lanes : [],
    gauge: given.outage ? undefined : CLOSING_GAUGES[impact.harmless],
  };
  return { ...shot, picture };
}
