/** Shows the changes of this run in etcd's v2 and v3 stores, side by side. */
import { Check, X } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { formatTimeSpan } from '../../time-format.ts';
import { type WatchCatchUp, compareStores, type Comparison, type KeyRow } from './compare.ts';
import { Replay } from './replay.ts';
import { SnapshotText } from './snapshot-text.tsx';
import css from './store-comparison.module.css';
import { Tree } from './tree.tsx';

type FactName = 'history' | 'keys' | 'watches' | 'disk';

interface StoresProps {
  readonly members: readonly string[];
  readonly view: 'v2' | 'stores' | 'v3';
  /** How long the watch was away that comes back now. */
  readonly awayInUs: number;
}

/** The very changes of this run, as etcd's old store would have kept them, and as the new one does. */
export function StoreComparison({ members, view, awayInUs }: StoresProps) {
  const t = useText();
  const { trace } = useSession();
  const replay = useMemo(() => new Replay(trace), [trace]);
  const told = useThrottledAtPlayhead((_, us) => {
    const comparison = compareStores(replay, trace, members, us, awayInUs);
    return comparison && { comparison, us };
  });
  if (told === null) return null;
  const { comparison, us } = told;
  const card = { us, awayInUs: Math.min(us, awayInUs), rows: comparison.rows };
  return (
    <section className={css.cards} data-view={view} aria-label={t('xray.etcd.view.stores')}>
      {view !== 'v3' && (
        <V2Store {...card} v2={comparison.v2} watches={comparison.v3.watches}>
          <SnapshotText replay={replay} />
        </V2Store>
      )}
      {view !== 'v2' && <V3Store {...card} v3={comparison.v3} />}
    </section>
  );
}

interface CardProps {
  readonly us: number;
  readonly awayInUs: number;
  readonly rows: readonly KeyRow[];
}

interface OldProps extends CardProps {
  readonly v2: Comparison['v2'];
  readonly watches: number;
  readonly children: ReactNode;
}

function V2Store({ us, awayInUs, rows, v2, watches, children }: OldProps) {
  const t = useText();
  return (
    <article className={css.card} aria-label="etcd v2">
      <h3>
        etcd v2 <small>{t('xray.etcd.v2.when')}</small>
      </h3>
      <Fact name="history">
        <Reach us={us} sinceUs={v2.sinceUs} awayInUs={awayInUs} />
        <p>
          {t('xray.etcd.v2.history', {
            oldest: v2.oldest,
            index: v2.index,
            span: formatTimeSpan(us - v2.sinceUs),
          })}
        </p>
        <Answer caught={v2.caught} code="xray.etcd.v2.caught" />
      </Fact>
      <Fact name="keys">
        <p>{t('xray.etcd.v2.keys', { keys: v2.keys })}</p>
        <Tree rows={rows} />
      </Fact>
      <Fact name="watches">
        <p>{t('xray.etcd.v2.watches', { count: watches })}</p>
      </Fact>
      <Fact name="disk">
        <p>{t('xray.etcd.v2.disk', { size: Math.round(v2.sizeInBytes / 1024) })}</p>
        {children}
      </Fact>
    </article>
  );
}

function V3Store({ us, awayInUs, rows, v3 }: CardProps & { readonly v3: Comparison['v3'] }) {
  const t = useText();
  return (
    <article className={css.card} aria-label="etcd v3">
      <h3>
        etcd v3 <small>{t('xray.etcd.v3.when')}</small>
      </h3>
      <Fact name="history">
        <Reach us={us} sinceUs={v3.sinceUs} awayInUs={awayInUs} />
        <p>
          {v3.compacted > 0
            ? t('xray.etcd.v3.history', { compacted: v3.compacted, span: formatTimeSpan(us - v3.sinceUs) })
            : t('xray.etcd.v3.whole')}
        </p>
        <Answer caught={v3.caught} code="xray.etcd.v3.caught" />
        {'refusal' in v3.caught && (
          <p className={css.gone}>
            <b>410 Gone</b> {t('xray.etcd.v3.gone')}
          </p>
        )}
      </Fact>
      <Fact name="keys">
        <p>{t('xray.etcd.v3.keys', { keys: v3.keys })}</p>
        <Versions rows={rows} />
      </Fact>
      <Fact name="watches">
        <p>{t('xray.etcd.v3.watches', { count: v3.watches })}</p>
      </Fact>
      <Fact name="disk">
        <p>{t('xray.etcd.v3.disk')}</p>
      </Fact>
    </article>
  );
}

function Fact({ name, children }: { readonly name: FactName; readonly children: ReactNode }) {
  const t = useText();
  return (
    <section data-fact={name}>
      <h4>{t(`xray.etcd.keep.${name}`)}</h4>
      <div>{children}</div>
    </section>
  );
}

/** The run on a time axis. Discarded history is hatched, and a marker shows where the watch resumes. */
function Reach({
  us,
  sinceUs,
  awayInUs,
}: {
  readonly us: number;
  readonly sinceUs: number;
  readonly awayInUs: number;
}) {
  const shareOf = (atUs: number) => `${(atUs / Math.max(1, us)) * 100}%`;
  return (
    <div className={css.reach} aria-hidden>
      <i style={{ left: shareOf(sinceUs) }} />
      <b style={{ left: shareOf(us - awayInUs) }} />
    </div>
  );
}

/** What the watch is told that comes back. */
function Answer({ caught, code }: { readonly caught: WatchCatchUp; readonly code: string }) {
  const t = useText();
  const isRefused = 'refusal' in caught;
  const Mark = isRefused ? X : Check;
  return (
    <p className={css.answer} data-refused={isRefused}>
      <Mark size={16} aria-hidden />
      <span>{isRefused ? caught.refusal : t.say({ code, params: { count: caught.changes } })}</span>
    </p>
  );
}

/** Every version that can still be read, and the tombstone of what was deleted. */
function Versions({ rows }: { readonly rows: readonly KeyRow[] }) {
  const t = useText();
  return (
    <ul className={css.versions}>
      {rows.map(({ key, versions }) => (
        <li key={key}>
          <code title={key}>{key}</code>
          <span>
            {versions.map(({ revision, isDeleted }) => (
              <b
                key={revision}
                data-gone={isDeleted}
                title={isDeleted ? t('xray.etcd.tombstone') : undefined}
              >
                {isDeleted ? `✕ ${revision}` : revision}
              </b>
            ))}
          </span>
        </li>
      ))}
    </ul>
  );
}
