import type { ActiveFault } from '../../../protocol/fault.ts';
import type { EtcdDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSession, useViewState } from '../../session/hooks.ts';
import { formatTimeSpan, roundPlayhead } from '../time-format.ts';

interface MemberRowProps {
  readonly part: string;
  readonly place: string;
  /** What is wrong with the member itself. */
  readonly faults: readonly ActiveFault[];
  readonly isConnected: boolean;
}

/** One member's role, timer, log and WAL. */
export function MemberRow({ part, place, faults, isConnected }: MemberRowProps) {
  const t = useText();
  const session = useSession();
  const viewState = useViewState(part);
  const detail = viewState?.detail.kind === 'etcd' ? viewState.detail : undefined;
  return (
    <tr>
      <th scope="row">
        <button type="button" onClick={() => session.select({ kind: 'part', id: part })}>
          {part}
        </button>
        <small>{place}</small>
        {faults.map(({ id, fault }) => (
          <small key={id} data-problem>
            {t.say({
              code: `xray.etcd.fault.${fault.kind}`,
              params: { factor: fault.kind === 'slow' ? fault.factor : 1 },
            })}
          </small>
        ))}
      </th>
      <td>
        <b>{detail ? t(`xray.etcd.role.${detail.role}`) : t('xray.etcd.stopped')}</b>
        {detail && <small>{t('xray.etcd.term', { term: detail.term })}</small>}
        {detail && !isConnected && <small data-problem>{t('xray.etcd.outside')}</small>}
      </td>
      {detail ? (
        <>
          <td>
            <Timer {...detail} />
          </td>
          <td>
            <b>{t('xray.etcd.from', { first: detail.firstIndex, last: detail.lastIndex })}</b>
            <small>
              {t('xray.etcd.committed')} {detail.committed}
            </small>
            <small>
              {t('xray.etcd.applied')} {detail.applied}
            </small>
          </td>
          <td>
            <Disk {...detail} />
          </td>
        </>
      ) : (
        <td colSpan={3}>{t('xray.etcd.stoppedWhy')}</td>
      )}
    </tr>
  );
}

function Timer({ timer, role }: EtcdDetail) {
  const t = useText();
  const us = useAtPlayhead((_, now) => roundPlayhead(now));
  if (!timer) return t('xray.etcd.noTimer');
  const left = formatTimeSpan(timer.dueAtUs - us);
  const elapsed = {
    done: formatTimeSpan(us - timer.sinceUs),
    whole: formatTimeSpan(timer.dueAtUs - timer.sinceUs),
  };
  const isAsking = role === 'PreCandidate' || role === 'Candidate';
  const asking = role === 'PreCandidate' ? 'xray.etcd.asksFirst' : 'xray.etcd.asksVotes';
  const waiting = timer.name === 'election' ? 'xray.etcd.resetBy' : 'xray.etcd.beats';
  return (
    <>
      <b>{t(isAsking ? 'xray.etcd.asksIn' : `xray.etcd.${timer.name}In`, { left })}</b>
      <small>{t(isAsking ? asking : waiting, elapsed)}</small>
    </>
  );
}

function Disk({ wal, fsync, onDiskIndex, snapshotIndex }: EtcdDetail) {
  const t = useText();
  const us = useAtPlayhead((_, now) => roundPlayhead(now, 100));
  const segment = {
    used: Math.round(wal.usedInBytes / 1024),
    size: Math.round(wal.segmentInBytes / 1024 ** 2),
  };
  return (
    <>
      <b>
        {fsync !== null && us < fsync.untilUs
          ? t('xray.etcd.fsync', {
              done: formatTimeSpan(us - fsync.sinceUs),
              whole: formatTimeSpan(fsync.untilUs - fsync.sinceUs),
            })
          : t('xray.etcd.onDisk', { index: onDiskIndex })}
      </b>
      <small>{t('xray.etcd.segment', segment)}</small>
      <small>{t('xray.etcd.snapshot', { index: snapshotIndex })}</small>
    </>
  );
}
