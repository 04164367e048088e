/** How the scheduler and the controller manager react to a fault: a Lease runs out, and another process acquires it. */
import { fact, phrasing, type Variables } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { backlogOf } from './backlog.ts';
import { Health } from '../parts/health.ts';
import type { Incident } from './incident.ts';
import { type Latency, latencyOf } from './latency.ts';
import { leaseAt, type Vacancy, vacancyOf } from './lease.ts';
import { hopsOf, inTurns } from './observed.ts';
import { nameOf } from './opening.ts';
import {
  afterOf,
  isCut,
  isFaultyLink,
  isHindrance,
  isWithin,
  responseFlows,
  retransmissionShots,
  trialRecord,
  TRIALS,
} from './plane-shots.ts';
import {
  citedTimingOf,
  ELECTED,
  type Elected,
  type Flow,
  type Lane,
  leaseRecord,
  type Shot,
  type TrialRecord,
  type View,
} from './view.ts';
import { machineOf, partsWith, roleOf, shortNameOf } from '../parts/roles.ts';
import { caption } from './texts.ts';

/** A Lease is shown this long after its last renewal. A shorter wait has no step. */
const RUNNING_OUT_IN_US = 8 * SECOND_IN_US;
/** The Lease's duration, and half a retry period. */
const OBSERVED_IN_US = 16 * SECOND_IN_US;

const tierOf = ({ part }: Pick<NoteEvent, 'part'>): Elected =>
  roleOf(part) === 'scheduler' ? 'scheduler' : 'controllers';

const vacancyFor = ({ trace, action }: Incident, won: NoteEvent): Vacancy =>
  vacancyOf(trace, tierOf(won), won, action.atUs);

const serverAt = ({ trace }: Incident, us: number, part: PartId): PartId =>
  new Health(trace, us).serverFor(part);

const lastUsOf = (notes: readonly NoteEvent[]): number => Math.max(...notes.map(({ atUs }) => atUs));

/** A part's latest request for its Lease. */
const requestOf = (
  incident: Incident,
  us: number,
  part: PartId,
  method?: 'GET' | 'PUT',
): HopEvent | undefined =>
  hopsOf(incident, us).findLast(
    ({ from, verb, role, subject }) =>
      from === part && role === 'request' && subject.startsWith('leases.') && verb === (method ?? verb),
  );

/** A part's latest write of its Lease. */
function writeFlow(
  incident: Incident,
  us: number,
  part: PartId,
  flow: Omit<Flow, 'stops' | 'evidence'>,
): readonly Flow[] {
  const hop = requestOf(incident, us, part, 'PUT');
  const { id } = leaseRecord(tierOf({ part }));
  return hop ? [{ turn: 0, ...flow, stops: [part, hop.to, id], evidence: observed(hop) }] : [];
}

function readFlows(incident: Incident, us: number, tier: Elected, t: Translate): readonly Flow[] {
  const health = new Health(incident.trace, us);
  return partsWith(incident.trace, tier)
    .filter((part) => health.reaches(part) && !health.leads(part))
    .flatMap((part) => requestOf(incident, us, part, 'GET') ?? [])
    .map((hop) => ({
      stops: [hop.from, hop.to],
      verb: t('replay.fault.readLease'),
      evidence: observed(hop),
    }));
}

function laneOf(incident: Incident, note: NoteEvent, t: Translate): Lane {
  const { trace, action } = incident;
  const before = new Health(trace, action.atUs - 1);
  const old = partsWith(trace, tierOf(note)).find((part) => before.leads(part) && before.reaches(part));
  const leads = (part: PartId) => t('replay.fault.leads', { name: machineOf(trace, note.atUs, part) });
  return {
    name: shortNameOf(note.part),
    before: old ? leads(old) : t('replay.fault.election.wait'),
    wait: t(`replay.fault.${tierOf(note)}.wait`),
    end: { afterInUs: note.atUs - action.atUs, text: leads(note.part), evidence: observed(note) },
  };
}

/** Who has lost or won a Lease, and when the last of them did. */
const variablesOf = (
  incident: Incident,
  first: NoteEvent,
  notes: readonly NoteEvent[],
  t: Translate,
): Variables => ({
  name: fact(nameOf(incident, first.part, t), observed(first)),
  n: phrasing(notes.length),
  ...citedTimingOf(incident.action, lastUsOf(notes), observed(first, ...notes)),
});

/** The work of a tier: a Pod that really waits for it, or else an example. A Pod that is yet to be created has no record. */
function workOf(
  incident: Incident,
  us: number,
  tier: Elected,
  works: boolean,
  t: Translate,
): readonly (string | TrialRecord)[] {
  const { created, bound } = backlogOf(incident);
  if (created.length + bound.length === 0) return [trialRecord(incident, us, tier, works, t)];
  return tier === 'scheduler' ? bound.slice(0, 1).map(({ key }) => key) : [];
}

/** The Lease runs out while nothing is done. */
function waitShots(
  incident: Incident,
  won: readonly NoteEvent[],
  lanes: readonly Lane[],
  t: Translate,
): readonly Shot[] {
  const { trace, action, fault, isRepair } = incident;
  const firstUs = Math.min(...won.map(({ atUs }) => atUs));
  const isNew =
    isRepair ||
    won.every(
      (note) => leaseAt(trace, tierOf(note), action.atUs).holder === machineOf(trace, note.atUs, note.part),
    );
  const sinceUs = isNew ? Math.max(action.atUs, firstUs - OBSERVED_IN_US) : action.atUs;
  const [atUs, tiers] = [sinceUs + RUNNING_OUT_IN_US, won.map(tierOf)];
  if (won.length === 0 || atUs >= firstUs) return [];
  const flows = tiers.flatMap((tier) => readFlows(incident, atUs, tier, t));
  const records = tiers.flatMap((tier) => [
    leaseRecord(tier, isNew ? sinceUs : undefined),
    ...workOf(incident, atUs, tier, false, t),
  ]);
  const params = {
    n: phrasing(tiers.length),
    effect: phrasing(t(`replay.fault.${tiers.length > 1 ? 'both' : (tiers[0] ?? 'scheduler')}.effect`)),
  };
  const name = isNew ? 'observed' : 'expiry';
  const hasSteppedDown = ({ part }: NoteEvent) =>
    !incident.parts.includes(part) &&
    trace.notes.some((note) => note.code === 'leader.lost' && note.part === part && note.atUs < atUs);
  const expiry = fault.kind === 'stop' ? 'unreleased' : 'expiry';
  const why = !isNew ? expiry : won.every(hasSteppedDown) ? 'exited' : 'observed';
  return [
    {
      ...caption(name, why, params),
      atUs,
      chapter: 'detection',
      picture: { open: tiers, flows, records, lanes },
    },
  ];
}

function lostShots(
  incident: Incident,
  lost: readonly NoteEvent[],
  lanes: readonly Lane[],
  t: Translate,
): readonly Shot[] {
  const [{ trace, action, parts }, [first]] = [incident, lost];
  if (first === undefined) return [];
  const [atUs, tiers] = [lastUsOf(lost), lost.map(tierOf)];
  const isDeposed = leaseAt(trace, tierOf(first), atUs).holder !== machineOf(trace, atUs, first.part);
  const flows = lost.flatMap((note): readonly Flow[] => {
    const hop = requestOf(incident, note.atUs, note.part);
    if (hop === undefined) return [];
    const arrives =
      new Health(trace, hop.atUs).reaches(hop.from) && !isCut(incident, hop.atUs, hop.from, hop.to);
    const stops = [hop.from, hop.to, ...(arrives ? [leaseRecord(tierOf(note)).id] : [])];
    return [{ stops, verb: t('replay.fault.renew'), turn: 0, fate: 'lost', evidence: observed(hop) }];
  });
  const isOwn = (tier: Elected) => !isDeposed && parts.some((part) => roleOf(part) === tier);
  const records = tiers.flatMap((tier) => [
    leaseRecord(tier),
    ...(isOwn(tier) ? [trialRecord(incident, atUs, tier, false, t)] : []),
  ]);
  const mark = { text: t('replay.fault.steppedDown'), tone: 'warning' } as const;
  const evidence = observed(first, ...lost);
  const end = { afterInUs: atUs - action.atUs, text: t('replay.fault.stopsWorking'), isBad: true, evidence };
  // If nobody takes over, the wait ends here.
  const own =
    lanes.length > 0 || incident.isRepair
      ? []
      : lost.map((note) => ({ ...laneOf(incident, note, t), wait: t('replay.fault.renewal.wait'), end }));
  return [
    {
      ...caption('lease-lost', isDeposed ? 'deposed' : 'lease-lost', variablesOf(incident, first, lost, t)),
      atUs,
      chapter: 'detection',
      picture: {
        open: tiers,
        flows,
        records,
        lanes: [...lanes, ...own],
        duties: new Map(lost.map(({ part }) => [part, mark])),
      },
      ...(own.length > 0 && { lanes: own }),
    },
  ];
}

/** None if the Lease was released before the action. */
function releaseShots(
  incident: Incident,
  won: NoteEvent,
  lanes: readonly Lane[],
  t: Translate,
): readonly Shot[] {
  const tier = tierOf(won);
  const { cause, sinceUs: atUs } = vacancyFor(incident, won);
  const old = incident.parts.find((part) => roleOf(part) === tier);
  if (old === undefined || cause !== 'released' || atUs < incident.action.atUs) return [];
  const flows = writeFlow(incident, atUs, old, { verb: t('replay.fault.release') });
  const records = [leaseRecord(tier), trialRecord(incident, atUs, tier, false, t)];
  const picture = { open: [tier], flows, records, lanes };
  return [{ ...caption('release', 'release'), atUs, chapter: 'detection', picture }];
}

function wonShots(
  incident: Incident,
  won: readonly NoteEvent[],
  lanes: readonly Lane[],
  t: Translate,
): readonly Shot[] {
  const [first] = won;
  if (first === undefined) return [];
  const [atUs, tiers] = [lastUsOf(won), won.map(tierOf)];
  const flows = won.flatMap((note): readonly Flow[] => {
    const tier = tierOf(note);
    const acquire = writeFlow(incident, note.atUs, note.part, { verb: t('replay.fault.acquire') });
    const [work] = workOf(incident, atUs, tier, true, t);
    if (won.length > 1 || typeof work !== 'object') return acquire;
    const { id, evidence } = work;
    const stops = [note.part, serverAt(incident, atUs, note.part), id];
    const verb = t(`replay.fault.${TRIALS[tier].verb}.would`);
    return [...acquire, { stops, verb, turn: 1, isSecond: true, evidence }];
  });
  const records = tiers.flatMap((tier) => [leaseRecord(tier), ...workOf(incident, atUs, tier, true, t)]);
  const { cause } = vacancyFor(incident, first);
  const why = won.every((note) => vacancyFor(incident, note).cause === cause) ? cause : 'vacant';
  return [
    ...releaseShots(incident, first, lanes, t),
    {
      ...caption('lease-won', why, variablesOf(incident, first, won, t)),
      atUs,
      chapter: won.every(({ part }) => incident.parts.includes(part)) ? 'recovery' : 'takeover',
      picture: { open: tiers, flows, records, lanes },
      lanes,
    },
  ];
}

function steadyCaption(
  incident: Incident,
  part: PartId,
  leader: PartId,
  server: PartId,
  latency: Latency | undefined,
) {
  const { link, isRepair, fault } = incident;
  const wasOnlySlow = /^(?:slow|delay|loss)$/.test(fault.kind);
  if (part !== leader && wasOnlySlow) return caption('standby', 'standby');
  if (isRepair || fault.kind === 'restart' || 'hop' in fault)
    return part === leader ? caption('renews', 'recovered') : caption('returned', 'returned');
  if (part !== leader) return caption('standby', 'standby');
  if (link && !isFaultyLink(incident, leader, server)) return caption('renews', 'other-server');
  return latency?.isNoticeable
    ? caption('slow-renewal', 'in-time', { usual: latency.usual, now: latency.now })
    : caption('renews', 'in-time');
}

/** `isHit` if the fault delays the renewal, and `isAside` if it lies on a link that the renewal does not take. */
function renewalViewOf(
  incident: Incident,
  us: number,
  leader: PartId,
  { isHit, isAside }: { readonly isHit: boolean; readonly isAside: boolean },
  t: Translate,
): View {
  const tier = tierOf({ part: leader });
  const renewal = writeFlow(incident, us, leader, {
    verb: t('replay.fault.renew'),
    fate: isHit ? 'late' : undefined,
  });
  if (isAside)
    return {
      open: ['apiserver', tier],
      flows: renewal.map((flow) => ({ ...flow, stops: flow.stops.slice(0, 2) })),
    };
  const view = { open: [tier], records: [leaseRecord(tier)] };
  if (!isHit) return { ...view, flows: [...renewal, ...readFlows(incident, us, tier, t)] };
  const response = incident.trace.answerOf(requestOf(incident, us, leader, 'PUT')?.id ?? 0);
  const flows = inTurns([...renewal, ...responseFlows(incident, us, [response], t)]);
  return { ...view, flows, gauge: 'latency' };
}

/** The leader keeps its Lease, although the fault lies on one of the replicas or on its link. */
function steadyShots(incident: Incident, tier: Elected, t: Translate): readonly Shot[] {
  const { trace, parts, link } = incident;
  const soonUs = afterOf(incident, 3 * SECOND_IN_US);
  const health = new Health(trace, soonUs);
  const leader = partsWith(trace, tier).find((one) => health.leads(one) && health.reaches(one));
  const part = parts.find((one) => roleOf(one) === tier);
  if (leader === undefined || part === undefined) return [];
  const [server, lease] = [serverAt(incident, soonUs, leader), leaseRecord(tier)];
  const isHit = isHindrance(incident) && part === leader && (!link || isFaultyLink(incident, leader, server));
  const latency = isHit ? latencyOf(incident) : undefined;
  const atUs = latency?.atUs ?? soonUs;
  const isAside = link !== undefined && !isHit && part === leader && partsWith(trace, 'apiserver').length > 1;
  const plane = renewalViewOf(incident, atUs, leader, { isHit, isAside }, t);
  const said = steadyCaption(incident, part, leader, server, latency);
  return [
    ...(isHit ? retransmissionShots(incident, { open: [tier], records: [lease] }, t) : []),
    { ...said, atUs, chapter: 'impact', picture: plane },
  ];
}

export function leaseShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, role } = incident;
  const notes = trace.notes.filter((note) => note.code.startsWith('leader.') && isWithin(incident, note));
  const [lost = [], won = []] = ['leader.lost', 'leader.won'].map((wanted) =>
    ELECTED.flatMap((tier) => notes.find(({ code, part }) => code === wanted && roleOf(part) === tier) ?? []),
  );
  if (notes.length === 0)
    return role === 'scheduler' || role === 'controllers' ? steadyShots(incident, role, t) : [];
  const lanes = won.map((note) => laneOf(incident, note, t));
  // The step in which a leader steps down shows its Lease running out, unless it then waits for that Lease itself.
  const isTold = lost.length > 0 && won.every(({ part }) => lost.every((note) => note.part !== part));
  const expired = won.filter((note) => vacancyFor(incident, note).cause === 'expired');
  return [
    ...(isTold ? [] : waitShots(incident, expired, lanes, t)),
    ...lostShots(incident, lost, lanes, t),
    ...wonShots(incident, won, lanes, t),
  ];
}
