/** A NetworkPolicy isolates the Pods that it selects. */
import { countOf } from '../../../protocol/cited-text.ts';
import { showForm } from '../../narration/direction.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isolatedPodsOf } from '../../cluster-model/objects/network-policies.ts';
import { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import type { Motion } from '../poses/motion.ts';
import { citedNameOf } from './write-facts.ts';

export function isolationMotions(trace: TraceWindow, writes: readonly Write[]): readonly Motion[] {
  const policy = writes.find(({ key, isOwn }) => isOwn && key.startsWith('networkpolicies.'));
  if (policy === undefined) return [];
  const [{ key }, { event }] = [policy, writes.at(-1) ?? policy];
  const pods = isolatedPodsOf(new Snapshot(trace, event.atUs, [], new Set()), key);
  return pods.slice(0, 1).map((pod) => ({
    atUs: event.atUs,
    writes: [],
    show: (cluster) => ({
      chapter: 'result',
      ...caption('isolation', 'isolation', {
        name: citedNameOf(policy),
        count: countOf(pods.map((one) => cluster.evidenceOf(one))),
      }),
      subjects: [key],
      picture: showForm('policy', pod, { flags: ['with:callers'] }),
    }),
  }));
}
