import { listeningPortsOf, STARTUP_IN_SECONDS } from '../../diagnosis/listening-ports.ts';
import { isPodReady } from '../../kube/pods/pod-status.ts';
import type { ListeningPorts } from '../../kube/relations/relation.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { TraceWindow } from './trace-window.ts';

/** The TCP ports on which each ready Pod listens at an instant; undefined while it may still be starting. */
export function listeningPortsAt(trace: TraceWindow, us: number): ListeningPorts {
  return (podKey) => {
    const stored = trace.objectAt(podKey, us);
    if (stored === undefined) return undefined;
    const pod = stored.object as Pod;
    if (!isPodReady(pod) || pod.metadata.deletionTimestamp) return undefined;
    const ports = listeningPortsOf(pod, (part) => trace.viewStateAt(part, us));
    return ports?.length === 0 && us - stored.atUs < STARTUP_IN_SECONDS * 1_000_000 ? undefined : ports;
  };
}
