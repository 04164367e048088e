/** What a member says of itself, and how it looks for a master when it has none. */
import type { Member } from '../cluster/types.ts';
import { logLine } from './log.ts';
import { problemOf } from './problem.ts';
import { reply } from './transport.ts';
import type { Dispatch } from './dispatch.ts';

export const FIND_TIMER = 'find-peers';
export const SILENCE_TIMER = 'master-silent';
/** `discovery.find_peers_interval` */
const FIND_IN_US = 1_000_000;

export function memberOf({ name, state, options }: Dispatch): Member {
  const held = Object.fromEntries(
    Array.from(state.shards).flatMap(([key, { allocation, isRecovering }]) =>
      isRecovering ? [] : [[key, allocation]],
    ),
  );
  return { name, id: state.memberId, run: state.run, address: options.place.address, held };
}

/** Looks again for others, and for a master, until it has one. */
export function continuePeerFinding({ context }: Dispatch, afterInUs = FIND_IN_US): void {
  context.timer({ name: FIND_TIMER, afterInUs, periodic: true, background: true });
}

/** There is no master any more, as far as this member knows. What a master had promised it tells to have failed. */
export function becomeCandidate(turn: Dispatch, why: string): void {
  const { mode, leader, tasks, publication } = turn.state;
  if (leader !== '')
    logLine(
      turn,
      'INFO',
      'cluster.service.ClusterApplierService',
      `master node changed {previous [{${leader}}], current []}, reason: ${why}`,
    );
  const problem = problemOf(503, 'not_master_exception', `no longer master: ${why}`);
  turn.set({
    mode: 'candidate',
    leader: '',
    leaderSocket: '',
    votes: [],
    electsAtUs: 0,
    isJoining: false,
    tasks: [],
    publication: null,
  });
  turn.context.cancel(SILENCE_TIMER);
  if (mode === 'leader') {
    for (const { replyTo } of tasks) reply(turn, replyTo, { problem });
    for (const [replyTo] of publication?.replies ?? []) reply(turn, replyTo, { problem });
  }
  turn.context.comeForward();
  continuePeerFinding(turn, 1);
}
