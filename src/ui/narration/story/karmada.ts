/**
 * Karmada's control plane has no Pods of its own: workloads run in its member clusters, and only their status
 * comes back.
 */
import type { TraceWindow } from '../../trace/trace-window.ts';

export const isKarmadaControlPlane = (trace: TraceWindow, us: number): boolean =>
  trace.viewStateAt('karmada-scheduler/cp-1', us) !== undefined;

export const isPropagationPolicy = (key: string): boolean => /^(cluster)?propagationpolicies\./.test(key);

/** Whether a PropagationPolicy has taken it: then it has a ResourceBinding, `web-deployment` for the Deployment `web`. */
export function isPropagated(trace: TraceWindow, key: string, us: number): boolean {
  const [resource = '', namespace, name] = key.split('/');
  const kind = resource.replace(/s(\..*)?$/, '');
  return trace.objectAt(`resourcebindings.work.karmada.io/${namespace}/${name}-${kind}`, us) !== undefined;
}
