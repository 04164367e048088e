/** The transport between members: which Raft messages are accepted. Models etcd's rafthttp. */
import type { PartId } from '../../../protocol/ids.ts';
import type { Context } from '../../sim/part.ts';
import type { Traced } from '../../wires/etcd.ts';
import { lastIndex } from './raft/log.ts';
import type { Message } from './raft/types.ts';
import { logLine, panic, writeLog } from './server-log.ts';
import type { Disk, Draft, EtcdState } from './types.ts';

export type PeerMessage = Message & Traced & { readonly clusterId?: string };

/** Fires in a member that has been removed from its cluster. Data: its member ID. */
export const REMOVED_TIMER = 'removed';

export const withClusterId = ({ cluster, process }: EtcdState, message: Message): PeerMessage =>
  cluster.id === process.firstClusterId ? message : { ...message, clusterId: cluster.id };

/** What a peer's HTTP endpoints would report. Undefined if it is down or cannot be reached. */
export function lookAtPeer(part: PartId, context: Context): Disk | undefined {
  if (part === '' || context.exitCodeOf(part) !== null || context.silenceOf(part) !== null) return undefined;
  return context.diskOf(part) as Disk | undefined;
}

function rejectForeignPeer(draft: Draft, sender: PartId, clusterId: string, context: Context): void {
  if (draft.foreignPeers.includes(sender)) return;
  draft.foreignPeers = [...draft.foreignPeers, sender];
  const fields = {
    'local-member-id': draft.process.identity.memberId,
    'local-member-cluster-id': draft.cluster.id,
    'remote-peer-cluster-id': clusterId,
  };
  writeLog(draft.process, [logLine(context, 'warn', 'request cluster ID mismatch', fields)], context);
}

/** A leader that remembers more of this member's log than there is has caught it with lost data. */
function checkCommit({ raft, process }: Draft, { type, term, commit }: Message, context: Context): boolean {
  const last = lastIndex(raft.log);
  if (type !== 'MsgHeartbeat' || commit <= last || term < raft.term) return true;
  const question = 'Was the raft log corrupted, truncated, or lost?';
  panic(process, `tocommit(${commit}) is out of range [lastIndex(${last})]. ${question}`, context);
  return false;
}

/** Whether Raft gets to see a message. */
export function acceptMessage(draft: Draft, sender: PartId, message: PeerMessage, context: Context): boolean {
  const { cluster, process, raft } = draft;
  const { from, to, clusterId = process.firstClusterId } = message;
  if (clusterId !== cluster.id) {
    rejectForeignPeer(draft, sender, clusterId, context);
    return false;
  }
  if (to !== raft.config.id) return false;
  if (draft.foreignPeers.includes(sender))
    draft.foreignPeers = draft.foreignPeers.filter((peer) => peer !== sender);
  if (!cluster.members.some(({ raftId }) => raftId === from)) {
    const removed = cluster.removed.find(({ raftId }) => raftId === from);
    if (removed !== undefined) {
      context.stir(sender, REMOVED_TIMER, removed.id);
      return false;
    }
    if (!draft.remotes.has(from)) draft.remotes = new Map(draft.remotes).set(from, sender);
  }
  return checkCommit(draft, message, context);
}

export function exitIfRemoved({ process }: EtcdState, memberId: unknown, context: Context): void {
  if (memberId !== process.identity.memberId) return;
  const error = 'the member has been permanently removed from the cluster';
  const lines = [
    logLine(context, 'warn', 'server error', { error }),
    logLine(context, 'warn', 'data-dir used by this member must be removed'),
  ];
  writeLog(process, lines, context);
  context.comeForward();
  context.exit(0);
}
