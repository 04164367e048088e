import type { Pod } from '../kube/types/pod.ts';
import type { PartId } from '../protocol/ids.ts';
import type { ViewState } from '../protocol/view-state.ts';

/** A Pod without a readiness probe is Ready before its server has opened a port. */
export const STARTUP_IN_SECONDS = 20;

/** The TCP ports on which a Pod's processes listen, from the socket table of its node; undefined if unknown. */
export function listeningPortsOf(
  { spec, status }: Pod,
  viewStateOf: (part: PartId) => ViewState | undefined,
): readonly number[] | undefined {
  if (spec.nodeName === undefined || status?.podIP === undefined) return undefined;
  const kernel = viewStateOf(`kernel/${spec.nodeName}`);
  if (kernel?.detail.kind !== 'node-kernel' || kernel.status !== 'ready') return undefined;
  const ports = kernel.detail.listening[status.podIP] ?? [];
  // Port 0: the model does not know the image, and accepts connections on every port.
  return ports.includes(0) ? undefined : ports;
}
