/** Adapters of what is asked about Pods: their requests and class, and whether they are ready, available, to be restarted. */
import { podLimits, podRequests, qosClassOf, resourceListOf } from '../pods/pod-requests.ts';
import {
  isConditionTrue,
  isPodActive,
  isPodAvailable,
  isPodReady,
  isPodTerminal,
  restartsAfter,
} from '../pods/pod-status.ts';
import { parseTimeUs } from '../notation/time.ts';
import type { Container, Pod } from '../types/pod.ts';
import { differing } from './vectors.ts';

export function qos({ pod }: { readonly pod: Pod }, out: object): unknown {
  const mine = {
    qosClass: qosClassOf(pod),
    requests: resourceListOf(podRequests(pod)),
    limits: resourceListOf(podLimits(pod)),
    requestsWithoutOverhead: resourceListOf(podRequests(pod, { withoutOverhead: true })),
    requestsIgnoringPodLevel: resourceListOf(podRequests(pod, { withoutPodLevel: true })),
    containerRequests: resourceListOf(podRequests(pod, { containersOnly: true })),
  };
  const empty = Object.fromEntries(Object.keys(mine).map((key) => [key, {}]));
  return differing(mine, { ...empty, ...out });
}

interface StatusOut {
  readonly availableByMinReadySeconds: Readonly<Record<string, boolean>>;
  readonly restartByExitCode: Readonly<Record<string, boolean>>;
}

export function podstatus(
  { pod, now }: { readonly pod: Pod; readonly now: string },
  out: StatusOut,
): unknown {
  const nowUs = parseTimeUs(now) as number;
  const each = (from: object, answer: (key: number) => boolean) =>
    Object.fromEntries(Object.keys(from).map((key) => [key, answer(Number(key))]));
  const container = pod.spec.containers[0] as Container;
  const mine = {
    active: isPodActive(pod),
    ready: isPodReady(pod),
    containersReady: isConditionTrue(pod.status, 'ContainersReady'),
    terminalPhase: isPodTerminal(pod),
    terminating: Boolean(pod.metadata.deletionTimestamp) && !isPodTerminal(pod),
    availableByMinReadySeconds: each(out.availableByMinReadySeconds, (seconds) =>
      isPodAvailable(pod, seconds, nowUs),
    ),
    restartByExitCode: each(out.restartByExitCode, (exitCode) =>
      restartsAfter(container, pod.spec, exitCode),
    ),
  };
  // How a condition is replaced is the kubelet's: it writes its conditions anew each time.
  return differing(mine, out, ['updateCondition']);
}
