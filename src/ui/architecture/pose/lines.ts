/** What the map's lines cite: the latest message of each connection. */
import { nameIn } from '../../../protocol/cluster-id.ts';
import { type Evidence, inferred, observedAll, stateOf } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { linesOfPod } from '../../forms/parts/log-journey.ts';
import { LINE_IDS, type LineId, LINES } from '../../pictures/map/lines.ts';
import type { LitLine, MapNode, MapPose, StationId } from '../../pictures/map/map-pose.ts';
import { type Connection, firstMessage, lastMessage } from '../../trace/connections.ts';
import { isWrite, SECOND_IN_US } from '../../trace/hop-search.ts';
import type { Card } from '../model/inventory.ts';
import type { Reading } from './reading.ts';

type HopTest = Connection['test'];

/** Citations are renewed this often, so that a heartbeat does not change the pose. */
const REFRESH_IN_US = 10 * SECOND_IN_US;
const APISERVER = ['kube-apiserver'];

const pathOf = ({ label }: HopEvent): string => label.split('?')[0] ?? '';
const isCall: HopTest = ({ role, verb }) => role !== 'answer' && verb !== 'closed';
const isRequest: HopTest = ({ role }) => role === 'request';
const isEvent: HopTest = ({ role }) => role === 'event';
const isScrape: HopTest = (hop) => hop.verb === 'GET' && pathOf(hop).startsWith('/metrics');

/** For the lines that stand for only some of the messages between their ends. */
const TESTS: Partial<Readonly<Record<LineId, HopTest>>> = {
  write: isWrite,
  bind: (hop) => isWrite(hop) && pathOf(hop).endsWith('/binding'),
  status: (hop) => isWrite(hop) && pathOf(hop).endsWith('/status'),
  scrapeApi: isScrape,
  metricsApi: isRequest,
  read: ({ role, label }) => role === 'answer' && label === 'read',
};

const idsOf = (cards: readonly Card[]): readonly string[] =>
  cards.flatMap(({ id, aliases }) => [id, ...aliases]);

function endsAt(reading: Reading, station: StationId): readonly string[] {
  if (station === 'karmada') return [nameIn(reading.world.clusters[0] ?? '', 'karmada-controller-manager')];
  return idsOf(reading.cardsAt(station));
}

/** A Service may choose any replica of an app, and any replica may call it. */
function replicasAt(reading: Reading, slot: 'front' | 'back'): readonly string[] {
  const app = reading.slots[slot][0]?.pod?.app.id;
  return idsOf(reading.cards.filter(({ pod }) => pod !== undefined && pod.app.id === app));
}

/** A line to or from the kernel is a part of the path between two programs. */
function endsOf(reading: Reading, id: LineId): Pick<Connection, 'from' | 'to'> {
  const at = (station: StationId) => endsAt(reading, station);
  switch (id) {
    case 'balance':
      return { from: [...at('kubectl'), ...at('karmada')], to: APISERVER };
    case 'entry':
    case 'forward':
      return { from: at('users'), to: at('front') };
    case 'call':
      return { from: at('front'), to: replicasAt(reading, 'back') };
    case 'deliver':
      return { from: replicasAt(reading, 'front'), to: at('back') };
    default:
      return { from: at(LINES[id].from), to: at(LINES[id].to) };
  }
}

export const connectionOf = (reading: Reading, id: LineId): Connection => ({
  ...endsOf(reading, id),
  test: TESTS[id] ?? (LINES[id].flow === 'watch' ? isEvent : isCall),
});

const refreshUsOf = ({ us }: Reading): number => Math.floor(us / REFRESH_IN_US) * REFRESH_IN_US;

/** The latest message at the last refresh, or the first one of a connection that is newer than that. */
function messageOn(reading: Reading, connection: Connection): Evidence | undefined {
  const { trace } = reading.world;
  const refreshUs = refreshUsOf(reading);
  return observedAll([
    lastMessage(trace, connection, refreshUs) ?? firstMessage(trace, connection, refreshUs, reading.us),
  ]);
}

/** A watch that has had no event yet cites its request. */
const watchOf = (reading: Reading, watchers: readonly string[]): Evidence | undefined =>
  messageOn(reading, { from: APISERVER, to: watchers, test: isEvent }) ??
  messageOn(reading, { from: watchers, to: APISERVER, test: ({ label }) => label.includes('watch=true') });

/** Undefined if the trace has nothing that went this way. */
function evidenceOf(reading: Reading, id: LineId): Evidence | undefined {
  const { from, to, flow } = LINES[id];
  const stateAt = (station: StationId) => reading.cardsAt(station).map((card) => stateOf(card.id))[0];
  if (flow === 'watch') return watchOf(reading, endsAt(reading, to));
  // Running containers is no message.
  if (flow === 'run') return stateAt('runtime');
  if (id === 'stdout') {
    const [pod = ''] = endsAt(reading, from);
    const lines = linesOfPod(reading.world.trace, pod, reading.us);
    return observedAll([lines.findLast(({ atUs }) => atUs <= refreshUsOf(reading)) ?? lines[0]]);
  }
  const message = messageOn(reading, connectionOf(reading, id));
  // The rules outlast the trace of the call that wrote them.
  return id === 'rules' ? (message ?? stateAt('kernel')) : message;
}

export const restingLinesOf = (reading: Reading): MapPose['lineEvidence'] =>
  Object.fromEntries(
    LINE_IDS.filter((id) => LINES[id].drawn !== 'lit').map((id) => [id, evidenceOf(reading, id)]),
  );

/** A line that is lit although nothing has been sent on it shows how its ends work together in general. */
export const litLineOf = (reading: Reading, id: LineId): LitLine & { readonly id: LineId } => ({
  id,
  evidence: evidenceOf(reading, id) ?? inferred('illustration'),
});

/** The lines that every node has. */
export function nodeLinesOf(reading: Reading, cards: readonly Card[]): MapNode['lineEvidence'] {
  const own = (kind: Card['kind']) => idsOf(cards.filter((card) => card.kind === kind));
  return {
    kubeletWatch: watchOf(reading, own('kubelet')),
    proxyWatch: watchOf(reading, own('kube-proxy')),
    ship: messageOn(reading, { ...connectionOf(reading, 'ship'), from: own('filebeat') }),
    usage: messageOn(reading, { ...connectionOf(reading, 'usage'), to: own('kubelet') }),
  };
}

/** The leader's latest message to an etcd member. */
export const raftLineOf = (reading: Reading, leader: Card, member: Card): Evidence | undefined =>
  messageOn(reading, { from: [leader.id], to: [member.id], test: isEvent });
