/** The view state of Karmada's components: which object goes to which cluster, and why. */
import { qualifiedResource } from '../../../../kube/kinds/kinds.ts';
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import { keyOf } from '../../../../kube/json/value.ts';
import type {
  ViewState,
  ViewStateChart,
  KarmadaDetail,
  MemberRow,
  PlacementRow,
} from '../../../../protocol/view-state.ts';
import type { Text } from '../../../../protocol/text.ts';
import { storeOf } from '../../../client-go/informer.ts';
import { isLeading, leaseHolder } from '../../../client-go/lease-election.ts';
import type { LoopState } from '../../../client-go/reconcile.ts';
import { CLUSTER_POLICY_NAME, POLICY_NAME } from './names.ts';
import { areInformersSynced, type KarmadaConfig, type ProcessState, type Program } from './process.ts';
import { BINDINGS, CLUSTER_BINDINGS, CLUSTERS, resourceRefOfKind } from './resources.ts';
import type { SchedulerMemory } from './scheduling/controller.ts';
import type { Binding, Cluster } from './types.ts';

const ROWS_MAX = 12;

const sumOf = (loops: readonly LoopState[], count: (loop: LoopState) => number): number =>
  loops.reduce((sum, loop) => sum + count(loop), 0);

function waitingFor(program: Program, state: ProcessState): Text | null {
  if (!isLeading(state.election))
    return { code: 'waiting.lease', params: { holder: leaseHolder(state.election) } };
  if (!areInformersSynced(program, state)) return { code: 'waiting.caches' };
  const running = sumOf(state.loops, ({ runs }) => runs.size);
  return running > 0
    ? { code: 'waiting.answers', params: { count: running } }
    : { code: 'waiting.change', params: { count: 0 } };
}

function chartsOf({ controllers }: Program, { election, loops }: ProcessState): readonly ViewStateChart[] {
  const running = loops.flatMap(({ runs }, i) =>
    [...runs].map(([key, { value }]) => ({
      chart: 'reconcile',
      subject: `${controllers[i]?.name}/${key}`,
      value,
    })),
  );
  return [
    { chart: 'lease-election', subject: election.lease, value: election.value },
    ...running.slice(0, ROWS_MAX),
  ];
}

function viewStateOf(
  { id, machine }: KarmadaConfig,
  program: Program,
  kind: ViewState['kind'],
  state: ProcessState,
  detail: ViewState['detail'],
): ViewState {
  const { election, loops } = state;
  const isLeader = isLeading(election);
  const isBackingOff = loops.some(({ queue }) => queue.failures.size > 0);
  const isReady = isLeader && areInformersSynced(program, state);
  return {
    id,
    kind,
    title: program.name,
    place: machine,
    status: isReady ? (isBackingOff ? 'warning' : 'ready') : 'pending',
    waitingFor: waitingFor(program, state),
    badges: isLeader ? [{ code: 'badge.leader' }] : [],
    gauges: [],
    rows: [
      { name: 'controllers', value: String(loops.length) },
      { name: 'queued', value: String(sumOf(loops, ({ queue }) => queue.order.length)) },
      { name: 'working', value: String(sumOf(loops, ({ runs }) => runs.size)) },
    ],
    charts: chartsOf(program, state),
    timers: [{ name: 'lease', sinceUs: election.nextTryAtUs - 2_000_000, dueAtUs: election.nextTryAtUs }],
    detail,
  };
}

const memberOf = ([name, { status, spec }]: readonly [string, Cluster]): MemberRow => ({
  name,
  ready: readyCondition({ status })?.status ?? '',
  taints: (spec.taints ?? []).map(({ key, effect }) => `${key}:${effect}`),
});

function placesOf({ spec, status }: Binding): readonly PlacementRow[] {
  const { clusters = [], gracefulEvictionTasks = [] } = spec;
  const rowOf = (cluster: string, replicas: number | undefined, leaving: boolean): PlacementRow => {
    const item = status?.aggregatedStatus?.find(({ clusterName }) => clusterName === cluster);
    return {
      cluster,
      replicas: replicas ?? null,
      readyReplicas: (item?.status?.['readyReplicas'] as number | undefined) ?? 0,
      applied: item?.applied === true,
      health: item?.health ?? 'Unknown',
      leaving,
    };
  };
  return [
    ...clusters.map(({ name, replicas }) => rowOf(name, replicas, false)),
    ...gracefulEvictionTasks.map(({ fromCluster, replicas }) => rowOf(fromCluster, replicas, true)),
  ].slice(0, ROWS_MAX);
}

function bindingsOf({ informers }: ProcessState): KarmadaDetail['bindings'] {
  return [BINDINGS, CLUSTER_BINDINGS]
    .flatMap(({ plural }) => storeOf<Binding>(informers, plural).range('', undefined, ROWS_MAX))
    .slice(0, ROWS_MAX)
    .map(([, binding]) => {
      const { resource, replicas } = binding.spec;
      const { annotations = {} } = binding.metadata;
      const place = resourceRefOfKind(informers, resource.apiVersion, resource.kind);
      const plural = place === undefined ? resource.kind.toLowerCase() : qualifiedResource(place);
      return {
        template: `${plural}/${keyOf({ metadata: resource })}`,
        policy: annotations[POLICY_NAME] ?? annotations[CLUSTER_POLICY_NAME] ?? '',
        replicas: replicas ?? null,
        places: placesOf(binding),
      };
    });
}

export function managerViewState(config: KarmadaConfig, program: Program, state: ProcessState): ViewState {
  const members = storeOf<Cluster>(state.informers, CLUSTERS.plural).range('', undefined, ROWS_MAX);
  return viewStateOf(config, program, 'karmada-controller-manager', state, {
    kind: 'karmada-controller-manager',
    leader: isLeading(state.election),
    members: members.map(memberOf),
    bindings: bindingsOf(state),
  });
}

export function schedulerViewState(config: KarmadaConfig, program: Program, state: ProcessState): ViewState {
  const [loop] = state.loops;
  const { decisions = [] } = (loop?.memory ?? {}) as Partial<SchedulerMemory>;
  return viewStateOf(config, program, 'karmada-scheduler', state, {
    kind: 'karmada-scheduler',
    leader: isLeading(state.election),
    queue: loop?.queue.order.slice(0, ROWS_MAX) ?? [],
    decisions: decisions.map(({ binding, atUs, refusal, verdicts }) => ({
      binding,
      atUs,
      message: refusal?.message ?? '',
      clusters: verdicts.slice(0, ROWS_MAX),
    })),
  });
}
