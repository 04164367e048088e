/** Queries a simulated server (Prometheus, Elasticsearch) at the playhead, for the views that show its data. */
import { useEffect, useMemo, useState } from 'react';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { type Query, type QueryAdapter, QueryRunner } from './query-runner.ts';

/** During playback, one query per simulated second is enough: the servers' data changes more slowly. */
const SECOND = 1_000_000;

interface Timed {
  readonly atUs: number;
}

export interface QueryResults<A> {
  /** Undefined until the first answer. Null if no such server runs at that instant. */
  readonly now: A | null | undefined;
  /** The answer for a later instant of the same run, after the playhead has moved back. */
  readonly later: A | null;
  /** Playback is paused, and `now` still belongs to another instant or query. */
  readonly isOutdated: boolean;
}

interface Answers<Q, A> extends Omit<QueryResults<A>, 'isOutdated'> {
  readonly query: Query<Q> | null;
}

/** Keeps an answer for a later instant as long as the run and the subject are the same. */
function withAnswer<Q, A extends Timed>(
  kept: Answers<Q, A>,
  query: Query<Q>,
  now: A | null | undefined,
): Answers<Q, A> {
  const before = kept.query?.subject === query.subject ? [kept.now, kept.later] : [];
  const later = before
    .filter((answer) => answer !== null && answer !== undefined)
    .filter(({ atUs }) => atUs > (now?.atUs ?? Number.POSITIVE_INFINITY))
    .sort((a, b) => b.atUs - a.atUs)[0];
  return { query, now, later: later ?? null };
}

/**
 * Asks again whenever the playhead or the question changes. Answers with the same `about` are comparable.
 * With `fixedUs`, it asks at that instant instead of the playhead.
 */
export function useServerQuery<Q extends Timed, A extends Timed>(
  adapter: QueryAdapter<Q, A>,
  about: string,
  question: Omit<Q, 'atUs'>,
  fixedUs?: number,
): QueryResults<A> {
  const session = useSession();
  const [kept, setKept] = useState<Answers<Q, A>>({ query: null, now: undefined, later: null });
  const branch = useSessionState((state) => state.branch);
  // An action or an undo rewrites the run, even if the playhead does not move.
  const cuts = useAtPlayhead((trace) => trace.cuts);
  const isReady = useSessionState(({ engine }) => engine === 'ready' || engine === 'busy');
  const atUs = useSessionState(({ playing, playheadUs }) =>
    Math.floor(fixedUs ?? (playing ? Math.floor(playheadUs / SECOND) * SECOND : playheadUs)),
  );
  const isPlaying = useSessionState((state) => state.playing);
  const subject = [branch, cuts, about].join('\n');
  const asked = JSON.stringify(question);
  const query = useMemo(
    () => ({ subject, question: { ...(JSON.parse(asked) as Q), atUs } }),
    [subject, asked, atUs],
  );
  const runner = useMemo(
    () =>
      new QueryRunner(session, adapter, (answered, now) => setKept((old) => withAnswer(old, answered, now))),
    [session, adapter],
  );
  useEffect(() => () => runner.cancel(), [runner, isReady]);
  useEffect(() => {
    if (isReady) runner.want(query, isPlaying);
  }, [runner, query, isReady, isPlaying]);
  return { now: kept.now, later: kept.later, isOutdated: !isPlaying && kept.query !== query };
}
