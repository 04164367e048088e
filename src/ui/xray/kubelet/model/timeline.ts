/** One Pod on a time axis: a lane for the Pod and for each container, with the runs of its probes. */
import type { Probe } from '../../../../kube/types/pod.ts';
import type { PhaseEvent } from '../../../../protocol/trace.ts';
import type { ContainerRow, ProbeRow } from '../../../../protocol/view-state.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import { type Activity, type ActivityKind, activityOf } from './activity.ts';
import { type PodSample, sampleAt, timeOf } from '../../../trace/kubelet/pod-history.ts';
import { phasesOf, type PodScene, specOf, stateAt } from './pod-scene.ts';
import { probeIn, probeTicks, type ProbeTick } from '../../../trace/kubelet/probe-ticks.ts';

const SECOND = 1_000_000;
/** After this long without a change, what came before is left off the axis. */
const QUIET_IN_US = 90 * SECOND;
const LEAD_IN_US = 15 * SECOND;
const SPAN_MAX_IN_US = 1200 * SECOND;
const PROBE_RUNS_MAX = 30;
const STEPS_IN_SECONDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300];
const AXIS_STEPS_MAX = 7;

export interface Segment extends Omit<Activity, 'kind'> {
  readonly kind: ActivityKind | 'volumes' | 'creating' | 'cni' | 'sandbox';
  readonly fromUs: number;
  readonly toUs: number;
}

export interface ProbeLane {
  readonly kind: ProbeRow['kind'];
  /** `GET /healthz`, `cat /tmp/healthy`. */
  readonly check: string;
  readonly periodInUs: number;
  readonly failureThreshold: number;
  readonly failures: number;
  readonly ticks: readonly ProbeTick[];
}

export interface ContainerLane {
  readonly name: string;
  readonly kind: 'init' | 'sidecar' | 'app' | 'ephemeral';
  readonly segments: readonly Segment[];
  readonly exits: readonly NonNullable<ContainerRow['exit']>[];
  readonly probes: readonly ProbeLane[];
}

export interface Timeline {
  /** When the kubelet first saw the Pod. Axis labels count from here. */
  readonly originUs: number;
  readonly fromUs: number;
  readonly toUs: number;
  readonly stepInUs: number;
  readonly nowUs: number;
  readonly pod: readonly Segment[];
  readonly containers: readonly ContainerLane[];
}

type State = Omit<Segment, 'fromUs' | 'toUs'>;

function segmentsOf(
  scene: PodScene,
  samples: readonly PodSample[],
  phases: readonly PhaseEvent[],
  stateOf: (sample: PodSample, runtimeState: string) => State,
): readonly Segment[] {
  const endUs = endOf(scene);
  const starts: (State & { readonly fromUs: number })[] = [];
  for (const fromUs of [...samples, ...phases].map(timeOf).sort((a, b) => a - b)) {
    const state = stateOf(sampleAt(scene.history, fromUs), stateAt(phases, fromUs));
    const last = starts.at(-1);
    if (last?.kind !== state.kind || last.dueAtUs !== state.dueAtUs) starts.push({ ...state, fromUs });
  }
  return starts.map((start, i) => ({ ...start, toUs: starts[i + 1]?.fromUs ?? endUs }));
}

const endOf = ({ now, us }: PodScene): number => (now.presence === 'gone' ? now.atUs : us);

const SANDBOX_KINDS: Readonly<Record<string, Segment['kind']>> = {
  Creating: 'creating',
  Networking: 'cni',
  Ready: 'sandbox',
};

function podStateOf({ row }: PodSample, sandboxState: string): State {
  const isMounting = !row.isMounted && row.worker.startsWith('SyncPod');
  return { kind: SANDBOX_KINDS[sandboxState] ?? (isMounting ? 'volumes' : 'waiting') };
}

function checkOf({ exec, httpGet, tcpSocket, grpc }: Probe = {}): string {
  if (exec) return (exec.command ?? []).join(' ');
  if (httpGet) return `GET ${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP :${tcpSocket.port}`;
  return grpc ? `gRPC :${grpc.port}` : '';
}

function probeLanes(scene: PodScene, samples: readonly PodSample[], name: string): readonly ProbeLane[] {
  return (['startup', 'liveness', 'readiness'] as const).flatMap((kind) => {
    const spec = specOf(scene, name)?.[`${kind}Probe`];
    if (spec === undefined) return [];
    const now = probeIn(samples.at(-1) ?? scene.now, name, kind);
    const periodInUs = now?.periodInUs ?? (spec.periodSeconds ?? 10) * SECOND;
    const failureThreshold = now?.failureThreshold ?? spec.failureThreshold ?? 3;
    const failures = now?.last === false ? now.streak : 0;
    return [{ kind, check: checkOf(spec), periodInUs, failureThreshold, failures, ticks: [] }];
  });
}

function containerLane(
  scene: PodScene,
  samples: readonly PodSample[],
  { name, kind }: ContainerRow,
): ContainerLane {
  const exits = samples.flatMap(({ row }) => row.containers.find((one) => one.name === name)?.exit ?? []);
  return {
    name,
    kind: kind ?? 'app',
    segments: segmentsOf(scene, samples, phasesOf(scene, name), (sample, state) =>
      activityOf(sample, name, state),
    ),
    exits: exits.filter((exit, i) => exit.atUs !== exits[i - 1]?.atUs),
    probes: probeLanes(scene, samples, name),
  };
}

/** The axis shows the latest burst of activity, and no more probe runs than can be told apart. */
function axisStart(scene: PodScene, samples: readonly PodSample[], lanes: readonly ContainerLane[]): number {
  const originUs = scene.history[0].atUs;
  const periods = lanes.flatMap(({ probes }) => probes.map(({ periodInUs }) => periodInUs * PROBE_RUNS_MAX));
  const isBackingOff = ({ row, pullBackoff }: PodSample) =>
    pullBackoff !== undefined || row.containers.some(({ backoffInUs }) => backoffInUs !== undefined);
  const afterQuiet = samples.findLast((sample, i) => {
    const before = samples[i - 1];
    return before !== undefined && sample.atUs - before.atUs > QUIET_IN_US && !isBackingOff(before);
  });
  const burstUs = afterQuiet === undefined ? originUs : afterQuiet.atUs - LEAD_IN_US;
  return Math.max(burstUs, endOf(scene) - Math.min(SPAN_MAX_IN_US, ...periods));
}

export function timelineOf(scene: PodScene): Timeline {
  const samples = scene.history.slice(0, countUpTo(scene.history, scene.us, timeOf));
  const lanes = scene.row.containers.map((container) => containerLane(scene, samples, container));
  const originUs = scene.history[0].atUs;
  const nowUs = endOf(scene);
  const startUs = axisStart(scene, samples, lanes);
  const lastUs = Math.max(nowUs, ...lanes.map(({ segments }) => segments.at(-1)?.dueAtUs ?? 0));
  // The room after the playhead keeps the latest change and its label away from the edge.
  const spanInUs = Math.max(SECOND / 2, (lastUs - startUs) * 1.15);
  const stepInUs =
    (STEPS_IN_SECONDS.find((step) => step * SECOND * AXIS_STEPS_MAX >= spanInUs) ?? 600) * SECOND;
  const fromUs = originUs + Math.floor((startUs - originUs) / stepInUs) * stepInUs;
  const visible = (segments: readonly Segment[]) => segments.filter(({ toUs }) => toUs >= fromUs);
  return {
    originUs,
    fromUs,
    toUs: originUs + Math.ceil((startUs + spanInUs - originUs) / stepInUs) * stepInUs,
    stepInUs,
    nowUs,
    pod: visible(segmentsOf(scene, samples, phasesOf(scene), podStateOf)),
    containers: lanes.map((lane) => ({
      ...lane,
      segments: visible(lane.segments),
      exits: lane.exits.filter(({ atUs }) => atUs >= fromUs),
      probes: lane.probes.map((probe) => ({
        ...probe,
        ticks: probeTicks(samples, lane.name, probe.kind, { fromUs, toUs: nowUs }),
      })),
    })),
  };
}
