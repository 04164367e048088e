import type { KubeObject } from '../../kube/json/value.ts';
import { absent, deleted, type Evidence, stored } from '../../protocol/evidence.ts';
import type { TraceWindow } from './trace-window.ts';

/** The version that a key has at an instant, or else its last one before that. */
export function evidenceAt(trace: TraceWindow, key: string, us: number): Evidence {
  const current = trace.objectAt(key, us);
  if (current) return stored(key, current.object as KubeObject);
  const last = trace.objectHistory(key).findLast(({ atUs, object }) => atUs <= us && object !== null);
  return last ? deleted(key, last.object as KubeObject) : absent(key, us);
}
