import type { ListeningPorts } from '../../kube/relations/relation.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { TraceWindow } from './trace-window.ts';

/** A Pod without a readiness probe is Ready before its server has opened a port. */
const STARTUP_IN_US = 15_000_000;

/** The TCP ports on which each running Pod listens at an instant, from the socket table of its node. */
export function listeningPortsAt(trace: TraceWindow, us: number): ListeningPorts {
  return (podKey) => {
    const stored = trace.objectAt(podKey, us);
    if (stored === undefined) return undefined;
    const { metadata, spec, status } = stored.object as Pod;
    const isRunning = status?.containerStatuses?.every(({ ready }) => ready) === true;
    if (!isRunning || metadata.deletionTimestamp) return undefined;
    const kernel = trace.viewStateAt(`kernel/${spec.nodeName}`, us);
    if (kernel?.detail.kind !== 'node-kernel' || kernel.status !== 'ready') return undefined;
    const ports = kernel.detail.listening[status.podIP ?? ''] ?? [];
    const isStarting = ports.length === 0 && us - stored.atUs < STARTUP_IN_US;
    // Port 0: the model does not know the image, and accepts connections on every port.
    return isStarting || ports.includes(0) ? undefined : ports;
  };
}
