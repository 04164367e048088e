import { Camera, Check, Zap } from 'lucide-react';
import type { ActiveFault } from '../../../protocol/fault.ts';
import type { EtcdDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { iconOf, PartIcon } from '../../kit/part-icon.tsx';
import { useAtPlayhead, useViewState, useSession, useSessionState } from '../../session/hooks.ts';
import { roundPlayhead, formatTimeSpan } from '../time-format.ts';
import css from './etcd-xray.module.css';

const ROLES = ['Follower', 'PreCandidate', 'Candidate', 'Leader'] as const;

interface MemberCardProps {
  readonly part: string;
  readonly place: string;
  /** What is wrong with the member itself. */
  readonly faults: readonly ActiveFault[];
}

/** One member: its role in Raft's chart, its clock, its log with marks, its WAL and snapshot. */
export function MemberCard({ part, place, faults }: MemberCardProps) {
  const t = useText();
  const session = useSession();
  const viewState = useViewState(part);
  const detail = viewState?.detail.kind === 'etcd' ? viewState.detail : undefined;
  const leads = detail?.role === 'Leader';
  const Crown = iconOf('leader');
  return (
    <article
      className={css.member}
      data-leader={leads}
      data-stopped={viewState?.status === 'stopped'}
      aria-label={part}
      data-subject={detail ? `${part} ${detail.role.toLowerCase()}` : part}
    >
      <header className={css.head}>
        <PartIcon kind="etcd" coloured />
        <button type="button" className={css.name} onClick={() => session.select({ kind: 'part', id: part })}>
          {part}
        </button>
        <span className="t3">{place}</span>
        {faults.map(({ id, fault }) => (
          <span key={id} className={css.fault}>
            <Zap size={12} aria-hidden />
            {t.say({
              code: `xray.etcd.fault.${fault.kind}`,
              params: { factor: fault.kind === 'slow' ? fault.factor : 1 },
            })}
          </span>
        ))}
        <span className={css.role} data-subject={`role role:${part}`}>
          {leads && <Crown size={14} strokeWidth={1.75} aria-hidden />}
          {detail ? t(`xray.etcd.role.${detail.role}`) : t('xray.etcd.stopped')}
        </span>
        {detail && (
          <span className={css.term} data-subject={`term term:${part}`}>
            {t('xray.etcd.term', { term: detail.term })}
          </span>
        )}
      </header>
      {detail ? (
        <MemberBody detail={detail} part={part} />
      ) : (
        <p className="t3">{t('xray.etcd.stoppedWhy')}</p>
      )}
    </article>
  );
}

interface SectionProps {
  readonly detail: EtcdDetail;
  readonly part: string;
}

function MemberBody({ detail, part }: SectionProps) {
  const t = useText();
  return (
    <>
      <ol className={css.chart} aria-label={t('xray.etcd.chart')}>
        {ROLES.map((role) => (
          <li
            key={role}
            data-lit={detail.role === role}
            aria-current={detail.role === role ? 'true' : undefined}
          >
            {role === 'PreCandidate' ? 'PreCand.' : role === 'Candidate' ? 'Cand.' : role}
          </li>
        ))}
      </ol>
      <Timer detail={detail} part={part} />
      <Log detail={detail} part={part} />
      <Disk detail={detail} part={part} />
    </>
  );
}

function Timer({ detail, part }: SectionProps) {
  const t = useText();
  const { timer } = detail;
  const us = useAtPlayhead((_, now) => roundPlayhead(now));
  if (!timer)
    return (
      <p className={css.timer} data-subject={`timer timer:${part}`}>
        {t('xray.etcd.noTimer')}
      </p>
    );
  const whole = Math.max(1, timer.dueAtUs - timer.sinceUs);
  const share = Math.min(1, Math.max(0, (us - timer.sinceUs) / whole));
  const left = formatTimeSpan(timer.dueAtUs - us);
  const asking = detail.role === 'PreCandidate' || detail.role === 'Candidate';
  return (
    <div className={css.timer} data-subject={`timer timer:${part}`}>
      <svg width="32" height="32" viewBox="0 0 36 36" aria-hidden data-asking={asking}>
        <circle cx="18" cy="18" r="14" className={css.ring} />
        <circle
          cx="18"
          cy="18"
          r="14"
          className={css.ringDone}
          pathLength={1}
          strokeDasharray={`${share} 1`}
          transform="rotate(-90 18 18)"
        />
      </svg>
      <span>
        <b>{t(asking ? 'xray.etcd.asksIn' : `xray.etcd.${timer.name}In`, { left })}</b>
        <small>
          {asking
            ? t(detail.role === 'PreCandidate' ? 'xray.etcd.asksFirst' : 'xray.etcd.asksVotes')
            : timer.name === 'election'
              ? t('xray.etcd.resetBy', {
                  done: formatTimeSpan(us - timer.sinceUs),
                  whole: formatTimeSpan(whole),
                })
              : t('xray.etcd.beats')}
        </small>
      </span>
    </div>
  );
}

function Log({ detail, part }: SectionProps) {
  const t = useText();
  const slots = useSessionState(({ roster }) =>
    roster.filter(({ kind }) => kind === 'etcd').length > 3 ? 5 : 8,
  );
  // All members show the same indices, so that a shorter log looks shorter.
  const { roster } = useSession().state;
  const newest = useAtPlayhead((trace, us) =>
    Math.max(
      ...roster.map(({ id, kind }) => {
        const other = kind === 'etcd' ? trace.viewStateAt(id, us)?.detail : undefined;
        return other?.kind === 'etcd' && other.clusterId === detail.clusterId ? other.lastIndex : 0;
      }),
    ),
  );
  const cells = detail.log.filter(({ index }) => index > newest - slots).slice(-slots);
  const shareUpTo = (index: number) => (cells.findIndex((cell) => cell.index === index) + 1) / slots;
  return (
    <div data-subject={`log log:${part}`}>
      <div className={css.line}>
        <span>{t('xray.etcd.log')}</span>
        <span className="t3">
          {t('xray.etcd.from', { first: detail.firstIndex, last: detail.lastIndex })}
        </span>
      </div>
      <div className={css.cells}>
        {cells.map((cell) => (
          <span
            key={cell.index}
            className={css.cell}
            data-disk={cell.onDisk}
            data-older={cell.term !== detail.term}
            title={cell.about}
          >
            {cell.index % 1000}
            <small>t{cell.term}</small>
          </span>
        ))}
        {Array.from({ length: slots - cells.length }, (_, i) => (
          <span key={`slot ${slots - i}`} className={css.cell} data-slot aria-hidden />
        ))}
      </div>
      {detail.applied === detail.committed ? (
        <Mark name="both" index={detail.applied} share={shareUpTo(detail.applied)} />
      ) : (
        <>
          <Mark name="applied" index={detail.applied} share={shareUpTo(detail.applied)} />
          <Mark name="committed" index={detail.committed} share={shareUpTo(detail.committed)} />
        </>
      )}
    </div>
  );
}

function Mark({
  name,
  index,
  share,
}: {
  readonly name: 'applied' | 'committed' | 'both';
  readonly index: number;
  /** How much of the visible log lies up to the index; 0 if the index is not visible. */
  readonly share: number;
}) {
  const t = useText();
  return (
    <div
      className={css.mark}
      style={{ width: `${share === 0 ? 50 : Math.max(46, share * 100)}%` }}
      data-seen={share > 0}
      data-subject={name === 'applied' ? undefined : 'commit'}
    >
      {t(`xray.etcd.${name}`)} <b>{index}</b>
    </div>
  );
}

function Disk({ detail, part }: SectionProps) {
  const t = useText();
  const { wal } = detail;
  const us = useAtPlayhead((_, now) => roundPlayhead(now, 100));
  const writing = detail.fsync !== null && us < detail.fsync.untilUs ? detail.fsync : null;
  return (
    <div className={css.disk} data-subject={`wal wal:${part}`}>
      <div className={css.line}>
        <span>WAL</span>
        <span
          className={css.segment}
          title={t('xray.etcd.segment', {
            used: Math.round(wal.usedInBytes / 1024),
            size: Math.round(wal.segmentInBytes / 1024 / 1024),
          })}
        >
          …{String(wal.segment).padStart(2, '0')} {Math.round(wal.segmentInBytes / 1024 / 1024)}M
          <i
            style={{ width: `${Math.min(100, (wal.usedInBytes / Math.max(1, wal.segmentInBytes)) * 100)}%` }}
          />
        </span>
        <span className={writing ? css.writing : css.safe}>
          {writing ? (
            t('xray.etcd.fsync', {
              done: formatTimeSpan(us - writing.sinceUs),
              whole: formatTimeSpan(writing.untilUs - writing.sinceUs),
            })
          ) : (
            <>
              <Check size={14} aria-hidden /> {t('xray.etcd.onDisk', { index: detail.onDiskIndex })}
            </>
          )}
        </span>
      </div>
      <div className={css.line}>
        <span className={css.snap} data-subject="snapshot">
          <Camera size={14} strokeWidth={1.75} aria-hidden />{' '}
          {t('xray.etcd.snapshot', { index: detail.snapshotIndex })}
        </span>
      </div>
    </div>
  );
}
