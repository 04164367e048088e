/** kube-scheduler: finds a node for every Pod that has none. */
import { handleHealthRequest } from '../../os/healthz.ts';
import { handleMetricsRequest } from '../../os/metrics.ts';
import { schedulerMetrics } from './metrics.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { randomUid } from '../../../kube/notation/names.ts';
import { DEFAULT_OPTIONS, type SchedulerOptions } from '../../../scheduling/config/options.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import {
  channelOf,
  type ClientEvent,
  type ClientState,
  closeClient,
  createClient,
  handleDelivery,
  type Purpose,
} from '../../client-go/client.ts';
import { createSeriesRecorder } from '../../client-go/event-series-recorder.ts';
import {
  closeInformers,
  createInformers,
  handleInformers,
  startInformers,
} from '../../client-go/informer.ts';
import { leaseElectionChart } from '../../client-go/lease-election.chart.ts';
import {
  type ElectionState,
  handleElection,
  hasReleased,
  leaveElection,
  releaseLease,
  startElection,
} from '../../client-go/lease-election.ts';
import { bindingAnswered } from './binding.ts';
import { bindingCycleChart } from './binding-cycle.chart.ts';
import { createCache } from '../../../scheduling/framework/cache.ts';
import { evictionAnswered } from './evictions.ts';
import { schedulerViewState } from './view-state.ts';
import { INFORMERS } from './informers.ts';
import { NO_NOMINATIONS } from '../../../scheduling/framework/nominations.ts';
import { createQueue, enqueue, isGated, MAX_UNSCHEDULABLE_IN_US } from './queue.ts';
import { volumeAnswered, VOLUMES_TIMER, volumesTimer } from './pre-bind.ts';
import { armRetries, BACKOFF_TIMER, FLUSH_TIMER } from './failure.ts';
import { CYCLE_TIMER, cycleTimer, scheduleNext } from './scheduling.ts';
import { schedulingCycleChart } from './scheduling-cycle.chart.ts';
import { draftOf, type SchedulerConfig, type SchedulerState } from './types.ts';
import { onChange } from './event-handlers.ts';

const AGENT = 'kube-scheduler/v1.36.3';
/** Channel 0 is the informers'; those between are the clients'. */
const ELECTION_CHANNEL = 3;

/** Each process has a name of its own: one that begins anew has to wait for its own old Lease. */
function newIdentity({ hostname }: SchedulerConfig, context: Context): string {
  return `${hostname}_${randomUid(() => context.random.next())}`;
}

function start(config: SchedulerConfig, context: Context): SchedulerState {
  const { apiserver } = config;
  const client = (name: string, channel: number, qps: number, burst: number) => ({
    name,
    channel,
    apiserver,
    userAgent: AGENT,
    credential: config.user,
    qps,
    burst,
  });
  const informers = createInformers(client('informers', 0, 0, 0), INFORMERS);
  const identity = newIdentity(config, context);
  return {
    config,
    informers: startInformers(informers, context),
    client: createClient(client('client', 1, config.qps, config.burst)),
    eventClient: createClient(client('events', 2, config.qps, config.burst)),
    // `recorderFor` names the source of each Event.
    recorder: createSeriesRecorder('', ''),
    election:
      config.lease === null
        ? null
        : startElection(client('election', ELECTION_CHANNEL, 0, 0), config.lease, identity, context),
    cache: createCache(),
    queue: createQueue(),
    cycle: null,
    binding: SortedMap.empty(),
    volumes: SortedMap.empty(),
    nominations: NO_NOMINATIONS,
    evictions: SortedMap.empty(),
    decision: null,
    startIndex: 0,
    scheduled: config.profiles.map(() => 0),
    failed: 0,
  };
}

/** A scheduler that lost its Lease exits and is started again; request ids go on so that late answers find nobody. */
function restart(state: SchedulerState, lost: ElectionState, context: Context): SchedulerState {
  for (const timer of [CYCLE_TIMER, BACKOFF_TIMER, FLUSH_TIMER]) context.cancel(timer);
  for (const key of state.volumes.keys()) context.cancel(VOLUMES_TIMER + key);
  const closed = closeInformers(state.informers, context);
  const { client: electionClient, lease } = leaveElection(lost, context);
  return {
    ...state,
    informers: startInformers(closed, context),
    client: closeClient(state.client, context),
    eventClient: closeClient(state.eventClient, context),
    election: startElection(
      electionClient.config,
      lease,
      newIdentity(state.config, context),
      context,
      electionClient.nextId,
    ),
    cache: createCache(),
    queue: createQueue(),
    cycle: null,
    binding: SortedMap.empty(),
    volumes: SortedMap.empty(),
    nominations: NO_NOMINATIONS,
    evictions: SortedMap.empty(),
  };
}

function onTimer(state: SchedulerState, name: string, context: Context): SchedulerState | null {
  if (name === CYCLE_TIMER) return cycleTimer(state, context);
  if (name === BACKOFF_TIMER) {
    let { queue } = state;
    for (const queued of state.queue.backoff.values())
      if (queued.untilUs <= context.nowUs) queue = enqueue(queue, queued, context.nowUs);
    return armRetries({ ...state, queue }, context);
  }
  if (name.startsWith(VOLUMES_TIMER)) return volumesTimer(state, name.slice(VOLUMES_TIMER.length), context);
  if (name !== FLUSH_TIMER) return null;
  let { queue } = state;
  for (const queued of state.queue.unschedulable.values()) {
    if (!isGated(queued) && context.nowUs - queued.sinceUs >= MAX_UNSCHEDULABLE_IN_US)
      queue = enqueue(queue, queued, context.nowUs);
  }
  return armRetries({ ...state, queue }, context);
}

function onInformers(
  state: SchedulerState,
  delivery: Delivery,
  context: Context,
): { readonly state: SchedulerState; readonly mine: boolean } {
  const step = handleInformers(state.informers, delivery, context);
  let next = state;
  if (step.set !== state.informers) {
    const seen = draftOf(state);
    seen.informers = step.set;
    next = seen;
  }
  for (const change of step.changes) next = onChange(next, change, context);
  return { state: next, mine: step.mine };
}

function onElection(
  state: SchedulerState,
  delivery: Delivery,
  context: Context,
): { readonly state: SchedulerState; readonly mine: boolean } {
  if (state.election === null) return { state, mine: false };
  const { election, mine, outcome } = handleElection(state.election, delivery, context);
  let next = state;
  if (election !== state.election) {
    const elected = draftOf(state);
    elected.election = election;
    next = elected;
  }
  if (outcome !== null) {
    // Renewing is routine; what a new leader does, and what a lost lease stops, is not.
    context.comeForward();
    context.note(outcome === 'won' ? 'leader.won' : 'leader.lost', {
      lease: election.lease,
      identity: election.identity,
    });
  }
  return { state: outcome === 'lost' ? restart(next, election, context) : next, mine };
}

function onAnswer(
  state: SchedulerState,
  purpose: Purpose,
  outcome: Exclude<ClientEvent, { kind: 'reset' }> | 'lost',
  context: Context,
): SchedulerState {
  if (purpose.for === 'bind') return bindingAnswered(state, purpose, outcome, context);
  if (purpose.for === 'volume') return volumeAnswered(state, purpose, outcome, context);
  return purpose.for === 'evict' ? evictionAnswered(state, purpose, outcome, context) : state;
}

function onClients(state: SchedulerState, delivery: Delivery, context: Context): SchedulerState {
  const main = handleDelivery(state.client, delivery, context);
  let next = main.client === state.client ? state : withClient(state, 'client', main.client);
  const { event } = main;
  if (event?.kind === 'reset')
    for (const { purpose } of event.lost) next = onAnswer(next, purpose, 'lost', context);
  else if (event) next = onAnswer(next, event.purpose, event, context);
  if (main.mine) return next;
  const events = handleDelivery(next.eventClient, delivery, context);
  return events.client === next.eventClient ? next : withClient(next, 'eventClient', events.client);
}

function withClient(
  state: SchedulerState,
  which: 'client' | 'eventClient',
  client: ClientState,
): SchedulerState {
  const next = draftOf(state);
  next[which] = client;
  return next;
}

function handle(state: SchedulerState, delivery: Delivery, context: Context): SchedulerState {
  if (handleMetricsRequest(delivery, context, () => schedulerMetrics(state))) return state;
  if (handleHealthRequest(delivery, context)) return state;
  if (delivery.kind === 'timer') {
    const own = onTimer(state, delivery.name, context);
    if (own !== null) return scheduleNext(own, context);
  }
  if (channelOf(delivery) > 0 && channelOf(delivery) < ELECTION_CHANNEL)
    return scheduleNext(onClients(state, delivery, context), context);
  const watched = onInformers(state, delivery, context);
  if (watched.mine) return scheduleNext(watched.state, context);
  const elected = onElection(watched.state, delivery, context);
  if (elected.mine) return scheduleNext(elected.state, context);
  return scheduleNext(onClients(elected.state, delivery, context), context);
}

/** A kube-scheduler as a part. In a static Pod, the runtime passes the options at each start. */
export function createScheduler(
  given: Pick<SchedulerConfig, 'id' | 'machine' | 'apiserver'> & Partial<SchedulerConfig>,
): Part<SchedulerState> {
  const config = { ...DEFAULT_OPTIONS, hostname: given.machine, loadsUserPlugins: true, ...given };
  return {
    id: config.id,
    kind: 'kube-scheduler',
    title: 'kube-scheduler',
    machine: config.machine,
    start: (_disk, context, launch) =>
      start(
        { ...config, ...(launch as { readonly options?: SchedulerOptions } | undefined)?.options },
        context,
      ),
    handle,
    // kube-scheduler sets ReleaseOnCancel (cmd/kube-scheduler/app/options/options.go makeLeaderElectionConfig).
    retire: (state, context) => ({
      ...state,
      election: state.election && releaseLease(state.election, context),
    }),
    hasRetired: ({ election }) => election === null || hasReleased(election),
    survive: () => undefined,
    viewState: (state) => schedulerViewState(state),
    charts: [schedulingCycleChart.picture, bindingCycleChart.picture, leaseElectionChart.picture],
  };
}
