import { Camera, Check, Zap } from 'lucide-react';
import { useState } from 'react';
import type { EtcdDetail } from '../../../../protocol/view-state.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { insideAboutOf } from '../../../session/canvas.ts';
import {
  useAtPlayhead,
  useViewState,
  useFaults,
  useSession,
  useSessionState,
} from '../../../session/hooks.ts';
import { roundPlayhead, formatTimeSpan } from '../../time-format.ts';
import { MemberRecovery } from './member-recovery.tsx';
import css from './write-path.module.css';

/** What one member has on its disk: a whole snapshot and the log since, which is all it needs to begin again. */
export function MemberDisk({ members }: { readonly members: readonly string[] }) {
  const t = useText();
  const [chosen, choose] = useState('');
  const about = useSessionState(insideAboutOf);
  const member = [chosen, about].find((id) => members.includes(id)) ?? members[0] ?? '';
  const viewState = useViewState(member);
  const detail = viewState?.detail.kind === 'etcd' ? viewState.detail : undefined;
  return (
    <section className={css.disk} aria-label={t('xray.etcd.disk')}>
      <header>
        <h3>{t('xray.etcd.disk')}</h3>
        <SegmentedControl
          small
          label={t('xray.etcd.members')}
          options={members.map((id) => ({ id, label: id }))}
          value={member}
          onChange={choose}
        />
        <CrashButton member={member} />
      </header>
      {detail === undefined ? (
        <p>{t('xray.etcd.stoppedWhy')}</p>
      ) : (
        <div className={css.halves}>
          <Records detail={detail} />
          <div className={css.saved}>
            <Snapshot detail={detail} />
            <MemberRecovery recovery={detail.recovery} />
          </div>
        </div>
      )}
    </section>
  );
}

/** The shortest way to a recovery. */
function CrashButton({ member }: { readonly member: string }) {
  const t = useText();
  const session = useSession();
  const crashed = useFaults().find(
    ({ fault }) => (fault.kind === 'crash' || fault.kind === 'stop') && fault.part === member,
  );
  return crashed === undefined ? (
    <Button
      size="small"
      icon={Zap}
      onClick={() => void session.act({ kind: 'fault', fault: { kind: 'crash', part: member } })}
    >
      {t('xray.etcd.crash', { member })}
    </Button>
  ) : (
    <Button size="small" onClick={() => void session.act({ kind: 'heal', fault: crashed.id })}>
      {t('xray.etcd.startAgain', { member })}
    </Button>
  );
}

/** `put /registry/pods/default/web` → what it does, and to what. */
function split(about: string): readonly [string, string] {
  const at = about.indexOf(' ');
  return at < 0 ? [about, ''] : [about.slice(0, at), about.slice(at + 1)];
}

/** The newest records of the write-ahead log, the last one first. */
function Records({ detail }: { readonly detail: EtcdDetail }) {
  const t = useText();
  return (
    <table className={css.records}>
      <caption>{t('xray.etcd.records')}</caption>
      <thead>
        <tr>
          {(['index', 'term', 'kind', 'what', 'safe'] as const).map((column) => (
            <th key={column} scope="col">
              {t(`xray.etcd.record.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {detail.log.toReversed().map(({ index, term, about, onDisk }) => {
          const [kind, what] = split(about);
          return (
            <tr key={index} data-safe={onDisk}>
              <td>{index}</td>
              <td>{term}</td>
              <td>{kind}</td>
              <td title={what}>{what.replace(/^\/registry/, '')}</td>
              <td>
                {onDisk ? (
                  <Check size={14} aria-label={t('xray.etcd.record.isSafe')} />
                ) : (
                  t('xray.etcd.record.writes')
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** Full and incremental: everything up to one index, and what came since. */
function Snapshot({ detail }: { readonly detail: EtcdDetail }) {
  const t = useText();
  const { snapshotIndex, snapshotAtUs, snapshotFrom, snapshotEvery, onDiskIndex, firstIndex } = detail;
  const age = useAtPlayhead((_, us) => formatTimeSpan(roundPlayhead(us - snapshotAtUs, 1_000_000)));
  const since = Math.max(0, onDiskIndex - snapshotIndex);
  return (
    <div className={css.snapshot}>
      <h4>{t('xray.etcd.fullAndLog')}</h4>
      <div className={css.parts}>
        <span data-part="full">
          <Camera size={16} strokeWidth={1.75} aria-hidden /> {t('xray.etcd.full', { index: snapshotIndex })}
        </span>
        <span data-part="log">
          <i style={{ width: `${Math.min(100, (since / snapshotEvery) * 100)}%` }} />
          <span>{t('xray.etcd.since', { count: since, every: snapshotEvery })}</span>
        </span>
      </div>
      <p>
        {t(snapshotAtUs === 0 ? 'xray.etcd.taken.first' : `xray.etcd.taken.${snapshotFrom}`, { age })}{' '}
        {t('xray.etcd.keeps', { first: firstIndex })}
      </p>
    </div>
  );
}
