import type { Pod } from '../kube/types/pod.ts';
import type { PartId } from '../protocol/ids.ts';
import type { ViewState } from '../protocol/view-state.ts';

/** A Pod without a readiness probe is Ready before its server has opened a port. */
export const STARTUP_IN_SECONDS = 20;

/** The simulator does not know the ports of most images, and lets them accept connections on every port. */
export const ANY_PORT = 0;

type ViewStates = (part: PartId) => ViewState | undefined;

/** A Pod's TCP ports in the socket table of its node, which may include `ANY_PORT`. */
export function socketsOf({ spec, status }: Pod, viewStateOf: ViewStates): readonly number[] | undefined {
  if (spec.nodeName === undefined || status?.podIP === undefined) return undefined;
  const kernel = viewStateOf(`kernel/${spec.nodeName}`);
  if (kernel?.detail.kind !== 'node-kernel' || kernel.status !== 'ready') return undefined;
  return kernel.detail.listening[status.podIP] ?? [];
}

/** Whether the Pod's server on this port is bound to 127.0.0.1. */
export function isBoundToLoopback({ spec, status }: Pod, port: number, viewStateOf: ViewStates): boolean {
  const kernel = viewStateOf(`kernel/${spec.nodeName}`)?.detail;
  return kernel?.kind === 'node-kernel' && kernel.loopback?.includes(`${status?.podIP}:${port}`) === true;
}

/** The TCP ports on which a Pod's processes listen; undefined if unknown. */
export function listeningPortsOf(pod: Pod, viewStateOf: ViewStates): readonly number[] | undefined {
  const ports = socketsOf(pod, viewStateOf);
  return ports?.includes(ANY_PORT) ? undefined : ports;
}
