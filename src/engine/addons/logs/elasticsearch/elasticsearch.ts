/** Elasticsearch as a program in a container: members find each other, elect a master, keep documents in shards with replicas, and answer searches. */
import { SmallMap } from '../../../../base/collections/small-map.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../../sim/part.ts';
import { incomingRequestOf, listenWeb, unlistenWeb } from '../../../os/net/web-server.ts';
import { PROGRAM_TIMERS, type ServerConfig } from '../../../wires/program.ts';
import type { SocketEvent } from '../../../wires/syscall.ts';
import type { ClusterState } from './cluster/types.ts';
import { onTransportResponse, onTransportRequest } from './server/transport-handlers.ts';
import { onRequest } from './server/api.ts';
import { continueBulk, continueAllBulks, onWorkTimeout, RETRY, WORK_TIMEOUT_TIMER } from './server/bulk.ts';
import { elect, ELECT_TIMER, findPeers, contactPeers } from './server/coordination.ts';
import { elasticsearchViewState } from './server/view-state.ts';
import { logLine } from './server/log.ts';
import { checkFollower, CHECK_TIMER, onDisconnected, REROUTE_TIMER, rerouteNow } from './server/master.ts';
import { becomeCandidate, FIND_TIMER, continuePeerFinding, SILENCE_TIMER } from './server/member.ts';
import { TRANSPORT_PORT } from './server/messages.ts';
import { onLookup } from './server/seed-hosts.ts';
import { readSettings } from './server/settings.ts';
import { followState, onOpened, OPEN_TIMER, REFRESH_TIMER, refreshNow } from './server/shards.ts';
import { CALL_TIMEOUT_TIMER, disconnect, onCallTimeout, onSocket } from './server/transport.ts';
import { Dispatch } from './server/dispatch.ts';
import type { Disk, ElasticState, Options } from './server/types.ts';
import { onWritten, WRITE_TIMER } from './server/writing.ts';

const HTTP_PORT = 9200;

const BLANK: ElasticState = {
  phase: 'serving',
  epochMs: 0,
  memberId: '',
  run: '',
  mode: 'candidate',
  leader: '',
  leaderSocket: '',
  term: 0,
  attempts: 0,
  votes: [],
  electsAtUs: 0,
  accepted: null,
  applied: null,
  tasks: [],
  publication: null,
  silent: SmallMap.empty(),
  isJoining: false,
  looking: SmallMap.empty(),
  peers: SmallMap.empty(),
  calls: SmallMap.empty(),
  lastCall: 0,
  shards: SortedMap.empty(),
  queue: [],
  replicating: SmallMap.empty(),
  works: SmallMap.empty(),
  lastWork: 0,
  written: 0,
  rejected: 0,
};

function start(options: Options, disk: Disk | undefined, context: Context): ElasticState {
  const turn = new Dispatch(options, BLANK, context);
  turn.set({
    epochMs: context.epochSeconds * 1000,
    memberId: disk?.memberId ?? turn.newId(),
    run: turn.newId(),
    ...disk,
  });
  const { place, settings } = options;
  listenWeb(place, TRANSPORT_PORT, context);
  listenWeb(place, HTTP_PORT, context);
  logLine(
    turn,
    'INFO',
    'node.Node',
    `started ${settings.name} {publish_address ${place.address}:${HTTP_PORT}}`,
  );
  continuePeerFinding(turn, 1);
  return turn.state;
}

/** Names of timers that begin with what they are about. */
const ABOUT: readonly (readonly [prefix: string, ring: (turn: Dispatch, rest: string) => void])[] = [
  [CALL_TIMEOUT_TIMER, (turn, id) => onCallTimeout(turn, Number(id))],
  [WORK_TIMEOUT_TIMER, (turn, id) => onWorkTimeout(turn, Number(id))],
  [RETRY, (turn, id) => continueBulk(turn, Number(id))],
  [CHECK_TIMER, checkFollower],
  [REFRESH_TIMER, (turn, key) => refreshNow(turn, [key])],
  [OPEN_TIMER, onOpened],
];

function onTimer(turn: Dispatch, name: string): void {
  switch (name) {
    case FIND_TIMER:
      return findPeers(turn);
    case ELECT_TIMER:
      return elect(turn);
    case REROUTE_TIMER:
      return rerouteNow(turn);
    case SILENCE_TIMER:
      return becomeCandidate(turn, 'the master is silent');
    case WRITE_TIMER:
      return onWritten(turn);
    case PROGRAM_TIMERS.term:
      return quit(turn);
    default: {
      const known = ABOUT.find(([prefix]) => name.startsWith(prefix));
      known?.[1](turn, name.slice(known[0].length));
    }
  }
}

function quit(turn: Dispatch): void {
  if (turn.state.phase === 'ended') return;
  logLine(turn, 'INFO', 'node.Node', 'stopped');
  unlistenWeb(turn.options.place, turn.context);
  turn.context.exit(143);
  turn.set({ phase: 'ended' });
}

function hear(turn: Dispatch, delivery: Delivery): void {
  const found = onLookup(turn, delivery);
  if (found !== undefined) return contactPeers(turn, found);
  if (delivery.kind === 'timer') return onTimer(turn, delivery.name);
  const asked = incomingRequestOf(delivery);
  if (asked !== null) return onRequest(turn, asked);
  if (delivery.kind !== 'message' || delivery.wire !== 'syscall') return;
  const event = delivery.body as SocketEvent;
  if (event.event !== 'data' && event.socket === turn.state.leaderSocket && event.socket !== '')
    becomeCandidate(turn, 'the connection to the master broke');
  const lost = onSocket(turn, event, delivery.exchange);
  if (lost !== undefined) onDisconnected(turn, lost);
}

/** Where members listened that are in the cluster no more. */
function addressesLeft(before: ClusterState | null, { members }: ClusterState): readonly string[] {
  const now = new Set(members.map(({ address }) => address));
  return (before?.members ?? []).flatMap(({ address }) => (now.has(address) ? [] : [address]));
}

/** What members say to themselves, until nothing is left to be said; and what a new state of the cluster means for shards and for writes that wait. */
function settle(turn: Dispatch): void {
  let { applied, leader } = turn.state;
  for (;;) {
    const next = turn.inbox.shift();
    if (next !== undefined) {
      if ('ask' in next) onTransportRequest(turn, next.ask, next.replyTo);
      else onTransportResponse(turn, next.then, next.answer);
    } else if (turn.state.applied !== applied || turn.state.leader !== leader) {
      const before = applied;
      ({ applied, leader } = turn.state);
      if (applied !== null && applied !== before) {
        disconnect(turn, addressesLeft(before, applied));
        followState(turn, before, applied);
      }
      continueAllBulks(turn);
    } else return;
  }
}

function handle(options: Options, state: ElasticState, delivery: Delivery, context: Context): ElasticState {
  if (state.phase === 'ended') return state;
  const turn = new Dispatch(options, state, context);
  hear(turn, delivery);
  settle(turn);
  return turn.state;
}

export function createElasticsearchInContainer({ id, kind, config }: DynamicComponent): Part<ElasticState> {
  const place = config as ServerConfig;
  const options: Options = { id, kind, place, settings: readSettings(place.argv, place.hostname) };
  return {
    id,
    kind,
    title: 'Elasticsearch',
    machine: place.machine,
    keeper: place.runtime,
    start: (disk, context) => start(options, (disk ?? place.data) as Disk | undefined, context),
    handle: (state, delivery, context) => handle(options, state, delivery, context),
    retire: (state, context) => {
      const turn = new Dispatch(options, state, context);
      quit(turn);
      return turn.state;
    },
    hasRetired: ({ phase }) => phase === 'ended',
    survive: ({ memberId, term, accepted, shards }): Disk => ({ memberId, term, accepted, shards }),
    viewState: (state, nowUs) => elasticsearchViewState(options, state, nowUs),
  };
}
