/** Why a component of the control plane does no work. */
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { Health } from './health.ts';

export type Downtime = 'stopped' | 'down' | 'cutOff' | 'leaderless';

/** Only the replica that holds the Lease works. */
const ELECTED: ReadonlySet<string> = new Set(['kube-controller-manager', 'kube-scheduler']);

/** Undefined if it works. An outage of kube-apiserver or etcd is not blamed on their clients. */
export function downtimeOf({ trace, us }: Snapshot, component: string): Downtime | undefined {
  const parts = trace.parts().filter((part) => part.startsWith(component));
  if (parts.length === 0) return undefined;
  const faults = parts.map((part) => partFaultOn(trace, us, part));
  if (faults.every((fault) => fault === 'stop')) return 'stopped';
  if (faults.every((fault) => fault !== null && fault !== 'slow')) return 'down';
  if (!ELECTED.has(component)) return undefined;
  const health = new Health(trace, us);
  const connected = parts.filter((part) => health.reaches(part));
  if (connected.some((part) => health.leads(part))) return undefined;
  if (health.outages([]).some(({ need }) => need === 'api' || need === 'store')) return undefined;
  return connected.length === 0 ? 'cutOff' : 'leaderless';
}
