/** A NetworkPolicy isolates the Pods that it selects. */
import { showForm } from '../../narration/direction.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isolatedPodsOf } from '../../cluster-model/objects/network-policies.ts';
import { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import { nameOf } from '../poses/names.ts';
import type { Motion } from '../poses/motion.ts';

export function isolationMotions(trace: TraceWindow, writes: readonly Write[]): readonly Motion[] {
  const policy = writes.find(({ key, isOwn }) => isOwn && key.startsWith('networkpolicies.'));
  if (policy === undefined) return [];
  const [{ key, object }, { event }] = [policy, writes.at(-1) ?? policy];
  const pods = isolatedPodsOf(new Snapshot(trace, event.atUs, [], new Set()), key);
  return pods.slice(0, 1).map((pod) => ({
    atUs: event.atUs,
    writes: [],
    show: () => ({
      chapter: 'result',
      ...caption('isolation', 'isolation', { name: nameOf(object), count: pods.length }),
      subjects: [key],
      picture: showForm('policy', pod, { flags: ['with:callers'] }),
    }),
  }));
}
