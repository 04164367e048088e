/** A control plane that has no Pods of its own: what is asked of Karmada runs in its member clusters, and only its status comes back. */
import type { TraceWindow } from '../trace-window.ts';

export const isAboveClusters = (trace: TraceWindow, us: number): boolean =>
  trace.faceAt('karmada-scheduler/cp-1', us) !== undefined;

export const isPropagationPolicy = (key: string): boolean => /^(cluster)?propagationpolicies\./.test(key);

/** Whether a PropagationPolicy has taken it: then it has a ResourceBinding, `web-deployment` for the Deployment `web`. */
export function isPropagated(trace: TraceWindow, key: string, us: number): boolean {
  const [resource = '', namespace, name] = key.split('/');
  const kind = resource.replace(/s(\..*)?$/, '');
  return trace.objectAt(`resourcebindings.work.karmada.io/${namespace}/${name}-${kind}`, us) !== undefined;
}
