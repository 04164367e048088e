/** Beside an app's Pods, a story leaves out the system Pods that a taint evicts, so its verdict names them. */
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import { allOf, observed } from '../../../protocol/evidence.ts';
import { WriteReader } from '../../cluster-model/objects/writes.ts';
import type { Episode } from '../../story/episode.ts';
import { isPod, isSame, type Result } from './result.ts';
import { sentences, type Verdict } from './verdict.ts';

export function withSystemEvictions(verdict: Verdict, { action }: Episode, result: Result): Verdict {
  const { writes, cluster, t } = result;
  if (!writes.some(({ isOwn, effect, object }) => isOwn && effect === 'update' && object.kind === 'Node'))
    return verdict;
  const reader = new WriteReader(cluster.trace, action);
  reader.readTo(cluster.us);
  const evictions = reader.writes
    .filter((write) => isPod(write) && write.effect === 'mark' && isSystemObject(write.object))
    .filter((write) => !writes.some((shown) => isSame(shown, write)));
  if (evictions.length === 0) return verdict;
  const names = [...new Set(evictions.map(({ object }) => appOf(object).name))].join(
    t('replay.outcome.list'),
  );
  return {
    ...verdict,
    headline: sentences([verdict.headline, t('replay.outcome.is.systemEvicted', { names })], t),
    evidence: allOf(verdict.evidence, ...evictions.map(({ request }) => observed(request))),
  };
}
