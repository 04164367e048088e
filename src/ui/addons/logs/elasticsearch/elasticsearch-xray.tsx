import { useCallback } from 'react';
import type { ElasticsearchDetail, ElasticsearchIndexRow } from '../../../../protocol/view-state.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useRoster, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { roundPlayhead, formatTimeSpan } from '../../../inside/time-format.ts';
import css from './elasticsearch-xray.module.css';
import { healthStatus } from './health-status.ts';
import { MemberHeader } from './member-header.tsx';
import '../texts.ts';

/** Ids of the members that run, as one text: the same for as long as they are the same. */
function useMembers(): string {
  const roster = useRoster();
  return roster
    .filter(({ kind }) => kind === 'elasticsearch')
    .map(({ id }) => id)
    .join('\n');
}

interface Seen {
  readonly id: string;
  readonly machine: string;
  readonly detail: ElasticsearchDetail;
}

/** The cluster's health, its master, and which member has which copy of each shard. */
export function ElasticsearchXray({ part }: { readonly part: string }) {
  const t = useText();
  const ids = useMembers();
  const read = useCallback(
    (trace: TraceWindow, us: number) =>
      ids.split('\n').flatMap((id): Seen[] => {
        const viewState = trace.viewStateAt(id, us);
        return viewState?.detail.kind === 'elasticsearch'
          ? [{ id, machine: viewState.place, detail: viewState.detail }]
          : [];
      }),
    [ids],
  );
  const seen = useThrottledAtPlayhead(read);
  const own = seen.find(({ id }) => id === part)?.detail;
  // A member without a master may have an outdated cluster state.
  const reporter = own?.master
    ? own
    : (seen.find(({ detail }) => detail.master !== '')?.detail ?? own ?? seen[0]?.detail);
  if (reporter === undefined) return <p className="t3">{t('xray.stopped')}</p>;
  const members = seen
    .filter(({ detail }) => detail.cluster === reporter.cluster)
    .sort((a, b) => (a.detail.name < b.detail.name ? -1 : 1));
  const hasMaster = reporter.master !== '';
  return (
    <div className={css.whole}>
      <p className={css.health}>
        <StatusGlyph
          status={hasMaster ? healthStatus(reporter.health) : 'failed'}
          word={<b>{t(hasMaster ? `discover.health.${reporter.health}` : 'discover.noMaster')}</b>}
        />
        <span>{t(hasMaster ? `discover.health.${reporter.health}.why` : 'discover.noMaster.why')}</span>
      </p>
      <table className={css.table}>
        <thead>
          <tr>
            <th scope="col">{t('discover.index')}</th>
            {members.map(({ id, machine, detail }) => (
              <MemberHeader
                key={id}
                id={id}
                machine={machine}
                detail={detail}
                isMaster={detail.name === reporter.master}
              />
            ))}
            <th scope="col">{t('discover.nowhere')}</th>
          </tr>
        </thead>
        <tbody>
          {reporter.indices.map((index) => (
            <IndexRow key={index.name} index={index} members={members} />
          ))}
        </tbody>
      </table>
      {hasMaster && reporter.indexCount === 0 && <p className="t3">{t('discover.noIndex')}</p>}
      {reporter.indexCount > reporter.indices.length && (
        <p className="t3">
          {t('xray.showing', { shown: reporter.indices.length, all: reporter.indexCount })}
        </p>
      )}
    </div>
  );
}

interface IndexRowProps {
  readonly index: ElasticsearchIndexRow;
  readonly members: readonly Seen[];
}

function IndexRow({ index: { name, health, copies }, members }: IndexRowProps) {
  const t = useText();
  const lost = copies.filter(({ state }) => state === 'UNASSIGNED');
  return (
    <tr>
      <th scope="row">
        <StatusGlyph status={healthStatus(health)} word={name} size={14} />
      </th>
      {members.map(({ id, detail }) => (
        <td key={id}>
          {copies
            .filter(({ member, state }) => member === detail.name && state !== 'UNASSIGNED')
            .map(({ shard, isPrimary, state }) => (
              <Shard
                key={`${shard} ${isPrimary}`}
                number={shard}
                isPrimary={isPrimary}
                isComing={state === 'INITIALIZING'}
                docs={detail.shards.find((own) => own.index === name && own.shard === shard)?.docs}
              />
            ))}
        </td>
      ))}
      <td>
        {lost.map(({ shard, isPrimary, member, keptUntilUs }, i) => (
          <span key={`${shard} ${i}`} className={css.shard} data-state="lost">
            {t(isPrimary ? 'discover.primary' : 'discover.replica', { n: shard })}
            <Kept member={member} untilUs={keptUntilUs} />
          </span>
        ))}
      </td>
    </tr>
  );
}

interface ShardProps {
  readonly number: number;
  readonly isPrimary: boolean;
  /** It is still getting its documents. */
  readonly isComing: boolean;
  readonly docs: number | undefined;
}

function Shard({ number, isPrimary, isComing, docs }: ShardProps) {
  const t = useText();
  return (
    <span className={css.shard} data-state={isComing ? 'coming' : isPrimary ? 'primary' : 'replica'}>
      {t(isPrimary ? 'discover.primary' : 'discover.replica', { n: number })}
      <small>
        {isComing ? t('discover.coming') : docs === undefined ? '' : t('discover.documents', { n: docs })}
      </small>
    </span>
  );
}

/** A copy's place is kept for its member for a minute: it may only be starting anew. */
function Kept({ member, untilUs }: { readonly member: string; readonly untilUs: number }) {
  const t = useText();
  const leftUs = useThrottledAtPlayhead(
    useCallback((_: TraceWindow, us: number) => roundPlayhead(untilUs - us, 1_000_000), [untilUs]),
  );
  if (leftUs > 0) return <small>{t('discover.kept', { member, left: formatTimeSpan(leftUs) })}</small>;
  return member === '' ? null : <small>{t('discover.was', { member })}</small>;
}
