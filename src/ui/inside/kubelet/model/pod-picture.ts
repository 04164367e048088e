/** The kubelet X-ray at one instant, as plain data. */
import { claimNameOf } from '../../../cluster-model/pods/volumes.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import {
  pickPod,
  podHistories,
  podKeyOf,
  type PodSample,
  sampleAt,
} from '../../../trace/kubelet/pod-history.ts';
import { type NodeParts, phasesOf, type PodScene, podSceneAt, stateAt } from './pod-scene.ts';
import { problemOf, type Stage, stagesOf } from './stages.ts';
import { type DataPath, dataPathsOf } from './volumes.ts';

export interface PodPicture {
  readonly key: string;
  /** The Pods to choose from, including this one. */
  readonly choices: readonly string[];
  readonly presence: PodSample['presence'];
  readonly status: string;
  readonly ready: string;
  readonly restarts: number;
  readonly problem: string;
  /** The kubelet cannot pull one of its images. */
  readonly isPulling: boolean;
  /** The keys of the claims that it mounts. */
  readonly claims: readonly string[];
  readonly stages: readonly Stage[];
  readonly dataPaths: readonly DataPath[];
}

/** The kubelet learns of an exit up to a second late, so the heading follows the runtime. */
function statusOf(scene: PodScene): Pick<PodPicture, 'status' | 'ready'> {
  const { status, ready, containers } = scene.row;
  const exited = containers.filter(
    ({ name, kind, state }) =>
      kind !== 'init' && state === 'Running' && stateAt(phasesOf(scene, name), scene.us) === 'Exited',
  );
  const [count = 0, all = 0] = ready.split('/').map(Number);
  return {
    status: status === 'Running' && exited.some(({ kind }) => kind === undefined) ? 'Exited' : status,
    ready: `${Math.max(0, count - exited.filter(({ isReady }) => isReady).length)}/${all}`,
  };
}

/** `wanted` lists Pod keys in order of preference. Null if the node has had no Pod yet. */
export function podPictureAt(
  trace: TraceWindow,
  parts: NodeParts,
  wanted: readonly string[],
  us: number,
): PodPicture | null {
  const histories = podHistories(trace, parts.kubelet, us);
  const history = pickPod(histories, wanted, us);
  if (history === undefined) return null;
  const scene = podSceneAt(trace, parts, history, us);
  const { row } = scene;
  const present = histories.filter((one) => one === history || sampleAt(one, us).presence !== 'gone');
  return {
    key: podKeyOf(history),
    choices: [...new Set(present.map(podKeyOf))].sort(),
    presence: scene.now.presence,
    ...statusOf(scene),
    restarts: row.containers.reduce((sum, { restarts }) => sum + restarts, 0),
    isPulling: /ImagePull/.test(row.status),
    claims: (scene.pod?.spec.volumes ?? []).flatMap((volume) => {
      const name = claimNameOf(volume);
      return name ? `persistentvolumeclaims/${scene.pod?.metadata.namespace}/${name}` : [];
    }),
    problem: problemOf(scene),
    stages: stagesOf(scene),
    dataPaths: dataPathsOf(scene),
  };
}
