import { type ActiveFault, ANYONE, endsOfFault } from '../../../protocol/fault.ts';
import type { HopEvent, NoteEvent, PhaseEvent } from '../../../protocol/trace.ts';
import { partName, partLocationOf, partRoleOf } from '../captions/caption-names.ts';
import { clustersOfFault } from '../../trace/clusters/cluster-lens.ts';
import { packetFaultCaption, networkLocationOf } from './packet-fault.ts';
import { newRun, type StoryRun } from './run.ts';
import { narrateEnding, hasWhyCaption, type StepDraft, narrate, type NarrationContext } from './narration.ts';
import {
  hasQuorum,
  hasStandby,
  hasApiserverPeer,
  isBlockedByFault,
  etcdMemberOn,
  etcdMembersAt,
} from './availability.ts';
import { narrateWait, waitReasonOf } from './waits.ts';

/** Faults that keep a part from its work: what follows depends on the part. */
const DOWN = new Set(['stop', 'crash', 'pause', 'isolate', 'restart']);
/** What such a fault takes away TCP sends again; only Raft's messages are lost in the model. */
const RESENT = new Set(['loss', 'drop-message']);

/** A fault's note, read: what was done to which parts or to which message. */
interface FaultOperation {
  readonly event: NoteEvent;
  readonly kind: string;
  readonly isHealed: boolean;
  readonly ends: readonly string[];
  readonly hop: HopEvent | undefined;
}

function faultOperationOf(telling: NarrationContext, event: NoteEvent): FaultOperation {
  const { params } = event;
  return {
    event,
    kind: String(params['fault'] ?? ''),
    isHealed: params['healed'] !== undefined,
    ends: ['part', 'a', 'b'].flatMap((name) => (params[name] === undefined ? [] : [String(params[name])])),
    hop: telling.trace.hopById(Number(params['hop'] ?? 0)),
  };
}

function leads(telling: NarrationContext, part: string, us: number): boolean {
  const viewState = telling.trace.viewStateAt(part, us)?.detail;
  return viewState?.kind === 'etcd' && viewState.role === 'Leader';
}

function hasLeader(telling: NarrationContext, us: number): boolean {
  const { all } = etcdMembersAt(telling.trace, us);
  return Array.from({ length: all }, (_, i) => `etcd-${i + 1}`).some(
    (member) => !isBlockedByFault(telling.trace, member, us) && leads(telling, member, us),
  );
}

const isRaft = (ends: readonly string[], hop: HopEvent | undefined) =>
  hop === undefined ? ends.every((end) => end.startsWith('etcd-')) : hop.wire === 'raft';

/** Daemons that a kubelet needs, one or another, for its containers. */
const RUNTIMES: ReadonlySet<string> = new Set(['dockerd', 'cri-o', 'dockershim', 'cri-dockerd']);

/** Faults of a machine that goes on running. */
const ON_RUNNING_MACHINE = new Set(['disk-full', 'clock-skew']);

function consequenceOnMachine(
  { trace }: NarrationContext,
  { event, kind, isHealed, ends }: FaultOperation,
): string {
  if (kind === 'clock-skew') return isHealed ? 'healed-clock' : 'fault-clock-skew';
  if (etcdMemberOn(trace, ends[0] ?? '', event.atUs) === '')
    return isHealed ? 'healed-disk' : 'fault-disk-full';
  if (isHealed) return 'healed';
  return hasQuorum(trace, event.atUs) ? 'no-space' : 'without-majority';
}

function withoutRole(role: string): string {
  const own = `without-${RUNTIMES.has(role) ? 'containerd' : role}`;
  return hasWhyCaption(own) ? own : 'without-other';
}

const withoutPart = (trace: NarrationContext['trace'], part: string, us: number): string =>
  hasStandby(trace, part, us) ? 'without-replica' : withoutRole(partRoleOf(part));

/** The name of the sentence that says what follows: what goes on without a part, or can go on with it. */
function consequenceOf(telling: NarrationContext, deed: FaultOperation): string {
  const { event, kind, isHealed, ends, hop } = deed;
  const { trace } = telling;
  const { atUs } = event;
  const [part = ''] = ends;
  const isMember = part.startsWith('etcd-');
  if (ON_RUNNING_MACHINE.has(kind)) return consequenceOnMachine(telling, deed);
  if (isHealed) return isMember && !hasLeader(telling, atUs) ? 'healed-member' : 'healed';
  if (RESENT.has(kind) && !isRaft(ends, hop)) return 'fault-resent';
  if (kind === 'power-off' && etcdMemberOn(trace, part, atUs) !== '' && !hasQuorum(trace, atUs))
    return 'without-majority';
  if (!DOWN.has(kind)) return `fault-${kind}`;
  if (hasApiserverPeer(trace, part, atUs)) return 'without-peer';
  if (!isMember) return withoutPart(trace, part, atUs);
  if (!hasQuorum(trace, atUs)) return 'without-majority';
  return leads(telling, part, atUs - 1) ? 'without-leader' : 'without-member';
}

type FaultCaption = Omit<StepDraft, 'moment'> & { readonly why: string };

function highlightsOf(
  { trace }: NarrationContext,
  { event, kind, ends, hop }: FaultOperation,
): readonly string[] {
  const [machine = ''] = ends;
  const member = kind === 'disk-full' ? etcdMemberOn(trace, machine, event.atUs) : '';
  if (member !== '') return [member];
  if (kind === 'power-off' || ON_RUNNING_MACHINE.has(kind)) return [`nodes/${machine}`];
  return hop === undefined ? ends : [`hop:${hop.id}`, hop.from, hop.to];
}

function faultCaptionOf(telling: NarrationContext, deed: FaultOperation): FaultCaption {
  const { event, hop } = deed;
  const packets = packetFaultCaption(deed);
  if (packets !== null)
    return { atUs: event.atUs, untilUs: event.atUs, event: event.id, subject: '', ...packets };
  const why = consequenceOf(telling, deed);
  const { all, working } = etcdMembersAt(telling.trace, event.atUs);
  const [a = hop?.from ?? '', b = hop?.to ?? ''] = deed.ends;
  const isOnNode = ['kubelet', 'containerd', 'dockerd', 'cri-o'].includes(partRoleOf(a));
  return {
    atUs: event.atUs,
    untilUs: event.atUs,
    event: event.id,
    text: deed.isHealed ? 'healed' : `fault-${deed.kind}`,
    why,
    params: {
      part: partName(a),
      peer: partName(b),
      node: partLocationOf(a),
      all,
      working,
      needed: Math.floor(all / 2) + 1,
    },
    lights: highlightsOf(telling, deed),
    subject: isOnNode && hop === undefined ? `nodes/${partLocationOf(a)}` : '',
  };
}

/** What lies on the map where a fault was. */
function placesOf({ fault }: ActiveFault): readonly string[] {
  if ('machine' in fault) return [`nodes/${fault.machine}`];
  if ('part' in fault) return [networkLocationOf(fault.part)];
  const ends = endsOfFault(fault);
  return ends === null ? [] : [ends.a, ends.b].filter((end) => end !== ANYONE).map(networkLocationOf);
}

/** The cluster that all of them lie on, among several that are told from outside of it; else empty. */
function clusterOfAll(faults: readonly ActiveFault[]): string {
  const [first = '', ...others] = new Set(faults.map(({ fault }) => clustersOfFault(fault).join(' ')));
  return others.length === 0 ? first : '';
}

/** Several faults that began or ended in one go are told once, and none of them by name. */
function asOne<T extends Pick<StepDraft, 'params' | 'atUs' | 'why'>>(
  { trace }: NarrationContext,
  said: T,
  isHealed: boolean,
): T {
  const [before, now] = [trace.faultsAt(said.atUs - 1), trace.faultsAt(said.atUs)];
  const [some, others] = isHealed ? [before, now] : [now, before];
  const known = new Set(others.map(({ id }) => id));
  const changed = some.filter(({ id }) => !known.has(id));
  if (changed.length < 2) return said;
  const cluster = isHealed ? '' : clusterOfAll(changed);
  if (cluster !== '') {
    const lost = changed.every(({ fault }) => fault.kind === 'power-off') ? 'cluster-off' : 'cluster-cut';
    return { ...said, text: lost, why: lost, params: { ...said.params, cluster }, subject: '' };
  }
  const text = !isHealed ? 'fault-several' : now.length > 0 ? 'healed-several' : 'healed-all';
  const params = { ...said.params, n: changed.length };
  const why = isHealed ? said.why : text;
  return { ...said, text, why, params, lights: changed.flatMap(placesOf), subject: '' };
}

/** A person broke something, or mended it. That is told at once, and so is what it holds up. */
export function onFault(telling: NarrationContext, event: NoteEvent): void {
  const { trace, memory } = telling;
  // Of several at once, the first note has told them all.
  if (event.cause !== 0) return;
  const deed = faultOperationOf(telling, event);
  const run = newRun(event.id, 'fault');
  memory.runs.set(event.id, run);
  // What the part was about to do comes to nothing.
  memory.later = memory.later.filter((entry) => entry.part !== event.part);
  if (deed.isHealed && memory.healedAtUs === event.atUs) return;
  if (deed.isHealed) memory.healedAtUs = event.atUs;
  const words = faultCaptionOf(telling, deed);
  const { why } = words;
  const isOne = !deed.isHealed && event.params['count'] === undefined;
  const said = isOne ? words : asOne(telling, words, deed.isHealed);
  const runs = [...memory.runs.values()];
  const held = runs.filter(
    (other) => isOpen(other) && waitReasonOf(telling, other, event.atUs) !== undefined,
  );
  const awaitsLeader = why === 'without-leader' || (why === 'healed-member' && hasQuorum(trace, event.atUs));
  if (awaitsLeader) memory.leaderless = run.root;
  const goesOn =
    awaitsLeader ||
    held.length > 0 ||
    (deed.isHealed && runs.some((other) => isResumed(telling, other, event.atUs)));
  if (goesOn) narrate(telling, run, { ...said, moment: 'fault' });
  else narrateEnding(telling, run, why === 'without-majority' ? 'waits' : 'done', said);
  for (const other of held) narrateWait(telling, other, event);
}

const isOpen = (run: StoryRun) => run.kind === 'line' && run.ending === '';
/** True if something waited for may come now: its own story ends it. */
const isResumed = (telling: NarrationContext, run: StoryRun, healedAtUs: number) =>
  run.ending === 'waits' &&
  run.goals.size > 0 &&
  waitReasonOf(telling, run, healedAtUs - 1, true) !== undefined;

/** Nobody asks for an election: a member has not heard a leader for a while. */
export function onElection(telling: NarrationContext, event: PhaseEvent): void {
  const { memory } = telling;
  const known = memory.runs.get(memory.leaderless);
  if (known === undefined && event.to !== 'Leader') return;
  const run = known ?? newRun(event.id, 'own');
  const said = {
    atUs: event.atUs,
    untilUs: event.atUs,
    event: event.id,
    params: { part: event.part },
    lights: [event.part],
    subject: '',
  };
  if (event.to === 'PreCandidate') narrate(telling, run, { ...said, moment: 'election', text: 'election' });
  if (event.to !== 'Leader') return;
  memory.leaderless = 0;
  narrateEnding(telling, run, 'done', { ...said, text: 'elected' });
}
