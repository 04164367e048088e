/** The progress messages of `kubectl rollout status`. */
import { lookupTable } from '../../../../base/lookup.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';

interface WorkloadLike {
  readonly spec?: {
    readonly replicas?: number;
    readonly updateStrategy?: {
      readonly type?: string;
      readonly rollingUpdate?: { readonly partition?: number } | null;
    };
  };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly updatedReplicas?: number;
    readonly availableReplicas?: number;
    readonly readyReplicas?: number;
    readonly updatedNumberScheduled?: number;
    readonly desiredNumberScheduled?: number;
    readonly numberAvailable?: number;
    readonly conditions?: readonly { readonly type: string; readonly reason?: string }[];
  };
}

interface RolloutStatus {
  readonly text: string;
  readonly done: boolean;
  readonly failed?: boolean;
}

type Workload = KubeObject & WorkloadLike;

const going = (text: string): RolloutStatus => ({ text, done: false });
const over = (text: string): RolloutStatus => ({ text, done: true });
const wrong = (text: string): RolloutStatus => ({ text: `error: ${text}`, done: true, failed: true });

function ofDeployment({ metadata, spec, status = {} }: Workload): RolloutStatus {
  const name = metadata.name ?? '';
  const late = status.conditions?.some(
    (c) => c.type === 'Progressing' && c.reason === 'ProgressDeadlineExceeded',
  );
  if (late) return wrong(`deployment "${name}" exceeded its progress deadline`);
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0 } = status;
  const wanted = spec?.replicas ?? 1;
  const wait = `Waiting for deployment "${name}" rollout to finish: `;
  if (updatedReplicas < wanted)
    return going(`${wait}${updatedReplicas} out of ${wanted} new replicas have been updated...`);
  if (replicas > updatedReplicas)
    return going(`${wait}${replicas - updatedReplicas} old replicas are pending termination...`);
  if (availableReplicas < updatedReplicas)
    return going(`${wait}${availableReplicas} of ${updatedReplicas} updated replicas are available...`);
  return over(`deployment "${name}" successfully rolled out`);
}

function ofDaemonSet({ metadata, status = {} }: Workload): RolloutStatus {
  const { updatedNumberScheduled = 0, desiredNumberScheduled = 0, numberAvailable = 0 } = status;
  const wait = `Waiting for daemon set "${metadata.name}" rollout to finish: `;
  if (updatedNumberScheduled < desiredNumberScheduled)
    return going(
      `${wait}${updatedNumberScheduled} out of ${desiredNumberScheduled} new pods have been updated...`,
    );
  if (numberAvailable < desiredNumberScheduled)
    return going(`${wait}${numberAvailable} of ${desiredNumberScheduled} updated pods are available...`);
  return over(`daemon set "${metadata.name}" successfully rolled out`);
}

function ofStatefulSet({ spec, status = {} }: Workload): RolloutStatus {
  const { readyReplicas = 0, updatedReplicas = 0 } = status;
  const wanted = spec?.replicas ?? 1;
  if (readyReplicas < wanted) return going(`Waiting for ${wanted - readyReplicas} pods to be ready...`);
  const moved = wanted - (spec?.updateStrategy?.rollingUpdate?.partition ?? 0);
  if (updatedReplicas < moved)
    return going(
      `Waiting for partitioned roll out to finish: ${updatedReplicas} out of ${moved} new pods have been updated...`,
    );
  return over(`partitioned roll out complete: ${updatedReplicas} new pods have been updated...`);
}

const KINDS: Readonly<
  Record<string, { readonly words: string; readonly status: (of: Workload) => RolloutStatus }>
> = lookupTable({
  Deployment: { words: 'deployment', status: ofDeployment },
  DaemonSet: { words: 'daemon set', status: ofDaemonSet },
  StatefulSet: { words: 'statefulset', status: ofStatefulSet },
});

/** How far a rollout is, in the words of `kubectl rollout status`. Models polymorphichelpers/rollout_status.go. */
export function rolloutStatus(object: KubeObject): RolloutStatus {
  const workload = object as Workload;
  const { words, status } = KINDS[object.kind] ?? { words: 'deployment', status: ofDeployment };
  const strategy = workload.spec?.updateStrategy?.type ?? 'RollingUpdate';
  if (strategy !== 'RollingUpdate')
    return wrong('rollout status is only available for RollingUpdate strategy type');
  return (object.metadata.generation ?? 0) > (workload.status?.observedGeneration ?? 0)
    ? going(`Waiting for ${words} spec update to be observed...`)
    : status(workload);
}
