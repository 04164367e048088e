/** Shows one request on etcd's write path, stage by stage. */
import { ArrowRight, Check, Database, HardDrive, type LucideIcon, Server, Users } from 'lucide-react';
import type { ReactNode } from 'react';
import { etcdMembershipOf } from '../../../../protocol/etcd-membership.ts';
import { useText } from '../../../kit/i18n.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { useIsGuided } from '../../frame/frame.tsx';
import { formatTimeSpan } from '../../time-format.ts';
import { FsyncBars } from './fsync-bars.tsx';
import { MemberDisk } from './member-disk.tsx';
import {
  type WritePathState,
  requestAt,
  requestOf,
  writePathStateOf,
  type WritePathStage,
} from '../../../trace/etcd-write-path.ts';
import css from './write-path.module.css';

/** One request on etcd's write path. Outside lessons, a member's disk is shown below it. */
export function WritePath({ members }: { readonly members: readonly string[] }) {
  const t = useText();
  const chosen = useSessionState((s) => (s.selection?.kind === 'hop' ? Number(s.selection.id) : 0));
  const about = useSessionState((s) => s.xrayAbout);
  const isGuided = useIsGuided();
  const told = useThrottledAtPlayhead((trace, us) => {
    const request = requestOf(trace, members, chosen) ?? requestAt(trace, members, us, about);
    if (request === undefined || request.atUs > us) return null;
    const { voters } = etcdMembershipOf(members, (id) => trace.viewStateAt(id, request.atUs));
    return { road: writePathStateOf(trace, members, request, us), us, voters };
  });
  return (
    <>
      <section className={css.road} aria-label={t('xray.etcd.road')}>
        {told === null ? (
          <p>{t('xray.etcd.road.none')}</p>
        ) : (
          <WritePathCaption road={told.road} us={told.us} members={told.voters} />
        )}
        {isGuided && told !== null && told.road.stations.wal !== 'skipped' && (
          <FsyncBars path={told.road} us={told.us} members={members} />
        )}
      </section>
      {!isGuided && <MemberDisk members={members} />}
    </>
  );
}

interface WritePathCaptionProps {
  readonly road: WritePathState;
  readonly us: number;
  readonly members: readonly string[];
}

function WritePathCaption({ road, us, members }: WritePathCaptionProps) {
  const t = useText();
  const { verb, what, from, asked, leader, index, term, disks, answeredAtUs, sentAtUs, revision } = road;
  const safe = disks.filter(({ untilUs }) => untilUs <= us).length;
  const majority = Math.floor(members.length / 2) + 1;
  const isRead = road.stations.wal === 'skipped';
  return (
    <>
      <p className={css.request} data-subject="request">
        <b>{verb}</b> <code>{what}</code>
      </p>
      <ol className={css.stations}>
        <StageCard station="server" icon={Server} road={road}>
          <p>{t('xray.etcd.road.asks', { from, asked })}</p>
        </StageCard>
        <StageCard station="raft" icon={Users} road={road}>
          <p>
            {isRead
              ? t('xray.etcd.road.read')
              : index > 0
                ? t('xray.etcd.road.entry', { index, term })
                : t('xray.etcd.road.handsOn', { leader: leader === '' ? '–' : leader })}
          </p>
          {!isRead && (
            <p data-subject="commit">
              {t(road.isCommitted ? 'xray.etcd.road.committed' : 'xray.etcd.road.needs', {
                safe,
                all: members.length,
                majority,
              })}
            </p>
          )}
        </StageCard>
        <StageCard station="wal" icon={HardDrive} road={road}>
          {isRead ? (
            <p>{t('xray.etcd.road.noRecord')}</p>
          ) : (
            <ul className={css.disks}>
              {members.map((member) => {
                const disk = disks.find((one) => one.member === member);
                return (
                  <li
                    key={member}
                    data-subject={member}
                    data-state={disk === undefined ? 'ahead' : disk.untilUs <= us ? 'done' : 'now'}
                  >
                    <span>{member}</span>
                    {disk === undefined ? (
                      t('xray.etcd.road.notYet')
                    ) : disk.untilUs <= us ? (
                      <>
                        <Check size={14} aria-hidden /> {formatTimeSpan(disk.untilUs - disk.fromUs)}
                      </>
                    ) : (
                      t('xray.etcd.road.writes', { done: formatTimeSpan(us - disk.fromUs) })
                    )}
                  </li>
                );
              })}
            </ul>
          )}
        </StageCard>
        <StageCard station="store" icon={Database} road={road}>
          {answeredAtUs === null ? (
            <p>{t(isRead ? 'xray.etcd.road.willRead' : 'xray.etcd.road.willApply')}</p>
          ) : (
            <>
              <p data-subject="revision">{t('xray.etcd.road.revision', { revision })}</p>
              <p>{t('xray.etcd.road.answered', { span: formatTimeSpan(answeredAtUs - sentAtUs) })}</p>
            </>
          )}
        </StageCard>
      </ol>
    </>
  );
}

interface StationProps {
  readonly station: WritePathStage;
  readonly icon: LucideIcon;
  readonly road: WritePathState;
  readonly children: ReactNode;
}

function StageCard({ station, icon: Icon, road, children }: StationProps) {
  const t = useText();
  const state = road.stations[station];
  return (
    <li
      data-station={station}
      data-subject={station === 'server' ? 'grpc' : station}
      data-state={state}
      aria-current={state === 'now' ? 'step' : undefined}
    >
      {station !== 'server' && <ArrowRight className={css.arrow} size={18} aria-hidden />}
      <h3>
        <Icon size={18} strokeWidth={1.75} aria-hidden />
        {t(`xray.etcd.station.${station}`)}
        {state === 'done' && <Check size={16} aria-label={t('xray.etcd.road.passed')} />}
      </h3>
      {children}
    </li>
  );
}
