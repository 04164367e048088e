/**
 * Every five minutes the server has etcd forget what was five minutes old by then. Several servers agree by a key of etcd whose version counts the rounds: who raises
 * it compacts, the others only note the revision. Models storage/etcd3/compact.go.
 */
import type { EtcdResponse } from '../../wires/etcd.ts';
import { withRequestId, takeId, transmit } from './etcd-client.ts';
import type { Compaction, Env } from './types.ts';

export const COMPACT_TIMER = 'compact';
/** --etcd-compaction-interval */
const INTERVAL_IN_US = 300_000_000;
const KEY = 'compact_rev_key';

export const NO_COMPACTION: Compaction = { round: 0, revision: 0, asked: 0 };

export function armCompactor({ context }: Pick<Env, 'context'>): void {
  context.timer({ name: COMPACT_TIMER, afterInUs: INTERVAL_IN_US, periodic: true, background: true });
}

/** Begins a round. One whose answer never came is given up. */
export function beginCompaction(env: Env): void {
  const { draft, config, context } = env;
  const { round, revision } = draft.compaction;
  const asked = takeId(draft);
  const request = withRequestId(
    {
      kind: 'txn',
      compare: [{ key: KEY, target: 'version', result: 'equal', value: round }],
      success: [{ op: 'put', key: KEY, value: String(revision), lease: 0 }],
      failure: [{ op: 'range', key: KEY, end: '', limit: 0, revision: 0 }],
    },
    asked,
  );
  transmit(draft, config, context, request, `put ${KEY}`, 0);
  draft.compaction = { round, revision, asked };
  armCompactor(env);
}

/** Who won the round has everything forgotten up to the revision that was the newest one round ago; in its first there is none. */
export function onCompactionResponse({ draft, config, context }: Env, answer: EtcdResponse): void {
  const { round, revision: old } = draft.compaction;
  if (answer.kind !== 'txn') {
    draft.compaction = { round, revision: old, asked: 0 };
    return;
  }
  const { succeeded, revision, responses } = answer;
  const [read] = responses;
  const known = read?.op === 'range' ? (read.kvs[0]?.version ?? 0) : round;
  draft.compaction = { round: succeeded ? round + 1 : known, revision, asked: 0 };
  if (!succeeded || old === 0) return;
  const request = withRequestId({ kind: 'compact', revision: old }, takeId(draft));
  transmit(draft, config, context, request, `to revision ${old}`, 0);
}
