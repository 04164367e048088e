/** etcd commits one write: the leader appends it to its log, and a majority stores it. */
import { fact } from '../../../protocol/cited-text.ts';
import { stateOf } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { EtcdDetail } from '../../../protocol/view-state.ts';
import type { Translate } from '../../kit/i18n.ts';
import { writePathStateOf } from '../../trace/etcd-write-path.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Note, RaftLogs } from '../../shapes/poses/pose.ts';
import { nearestCause, type Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import { nameOf } from '../poses/names.ts';
import type { Motion } from '../poses/motion.ts';
import { senderOf, writeTrail } from './sender.ts';

function detailAt(trace: TraceWindow, member: PartId, us: number): EtcdDetail | undefined {
  const detail = trace.viewStateAt(member, us)?.detail;
  return detail?.kind === 'etcd' ? detail : undefined;
}

function memberView(
  trace: TraceWindow,
  name: PartId,
  us: number,
  entry: { readonly index: number; readonly term: number },
  t: Translate,
): RaftLogs['members'][number] {
  const { role = '', lastIndex = 0, onDiskIndex = 0, term = 0 } = detailAt(trace, name, us) ?? {};
  // A deposed leader may have another entry at this index.
  const has = lastIndex >= entry.index && term >= entry.term;
  const isOnDisk = has && onDiskIndex >= entry.index;
  const note: Note = isOnDisk
    ? { text: t('stage.onDisk'), tone: 'good' }
    : { text: t('stage.inMemory'), tone: 'plain' };
  return {
    name,
    role: role === 'Leader' ? t('stage.leader') : '',
    lastIndex: has ? lastIndex : Math.min(lastIndex, entry.index - 1),
    isOnDisk,
    note: has ? note : undefined,
  };
}

/** Empty if the trace no longer tells which entry the write became. */
export function raftMotions(trace: TraceWindow, write: Write): readonly Motion[] {
  const txn = nearestCause(trace, write.event, (event) => event.kind === 'hop' && event.verb === 'Txn') as
    | HopEvent
    | undefined;
  const voters =
    txn &&
    detailAt(trace, txn.to, txn.atUs)
      ?.members.filter(({ isLearner }) => !isLearner)
      .map(({ part }) => part)
      .toSorted();
  if (txn === undefined || voters === undefined) return [];
  const entry = writePathStateOf(trace, txn, write.event.atUs);
  const { index, leader } = entry;
  const reachedUs = (member: PartId, field: 'lastIndex' | 'committed'): readonly number[] => {
    for (const {
      atUs,
      viewState: { detail },
    } of trace.viewStatesFrom(member, txn.atUs)) {
      if (atUs > write.event.atUs || index === 0) break;
      if (detail?.kind === 'etcd' && detail[field] >= index) return [atUs];
    }
    return [];
  };
  const motion = (name: 'append' | 'replicate' | 'commit', atUs: number): Motion => ({
    atUs,
    writes: [],
    show(cluster, t) {
      const members = voters.map((member) => memberView(trace, member, atUs, entry, t));
      const counts = {
        stored: members.filter(({ isOnDisk }) => isOnDisk).length,
        count: voters.length,
        needed: Math.floor(voters.length / 2) + 1,
      };
      const quorum: Note =
        name === 'commit'
          ? { text: t('stage.committed', counts), tone: 'good' }
          : { text: t('stage.quorum', counts), tone: 'warning' };
      return {
        chapter: 'raft',
        ...caption(`raft.${name}`, `raft.${name}`, { leader: fact(leader, stateOf(leader, atUs)) }),
        subjects: [],
        logs: {
          members,
          index,
          quorum,
          entry: `${write.object.kind} ${nameOf(write.object)}`,
          colour: cluster.colourOf(write.object),
        },
        ...(name === 'append' && { trails: [writeTrail([write], cluster)], ...senderOf(write, t).opens }),
      };
    },
  });
  const [committedUs] = reachedUs(leader, 'committed');
  if (committedUs === undefined) return [];
  const received = voters
    .flatMap((member) => reachedUs(member, 'lastIndex'))
    .filter((us) => us < committedUs);
  return [
    ...reachedUs(leader, 'lastIndex').map((us) => motion('append', us)),
    ...(received.length > 1 ? [motion('replicate', Math.max(...received))] : []),
    motion('commit', committedUs),
  ];
}
