import { ArrowRight, Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { subjectAttribute } from '../../kit/subject.ts';
import type { DataPath, Entries } from './model/volumes.ts';
import css from './volumes-view.module.css';

/** One row for each volume or variable: its source, what the kubelet makes of it, and what a container sees. */
export function VolumesView({ paths }: { readonly paths: readonly DataPath[] }): ReactNode {
  const t = useText();
  return (
    <section className={css.volumes} aria-label={t('xray.kubelet.view.volumes')} data-subject="volumes">
      <div className={css.columns}>
        <h3>{t('xray.kubelet.data.source')}</h3>
        <h3>{t('xray.kubelet.data.node')}</h3>
        <h3>{t('xray.kubelet.data.container')}</h3>
      </div>
      {paths.length === 0 && <p className="t2">{t('xray.kubelet.data.none')}</p>}
      {paths.map((path, i) => (
        <Path key={`${path.subject} ${i}`} path={path} />
      ))}
    </section>
  );
}

function Path({ path }: { readonly path: DataPath }) {
  const t = useText();
  const { source, onNode, kind, targets } = path;
  const isReady = onNode !== undefined;
  return (
    <div className={css.path} data-subject={path.subject}>
      <div className={css.card} data-subject={subjectAttribute(source.key)} data-missing={source.isMissing}>
        <p>
          <b>{source.kind}</b> <code>{source.name}</code>
        </p>
        {source.isMissing && <span className={css.missing}>{t('xray.kubelet.data.missing')}</span>}
        <Values entries={source.entries} current={[]} />
      </div>
      <ArrowRight aria-hidden />
      <div className={css.card} data-ahead={!isReady} data-passing={kind === 'env'}>
        {kind !== 'env' && (
          <p>
            <b>{t('xray.kubelet.data.volume')}</b> <code>{path.volume}</code>
          </p>
        )}
        <Values entries={onNode ?? []} current={source.entries} />
        <small>
          {t(isReady || kind === 'env' ? `xray.kubelet.data.${kind}` : 'xray.kubelet.data.unmounted')}
        </small>
      </div>
      <ArrowRight aria-hidden />
      <div className={css.card} data-ahead={!isReady}>
        {targets.length === 0 && <small>{t('xray.kubelet.data.unused')}</small>}
        {targets.map(({ container, place, entries, isFrozen }) => (
          <div key={`${container} ${place}`}>
            <p>
              <b>{container}</b> <code>{place}</code>{' '}
              {isFrozen && kind !== 'env' && (
                <small>
                  <Lock size="0.9em" aria-hidden /> {t('xray.kubelet.data.subPath')}
                </small>
              )}
            </p>
            <Values entries={entries} current={source.entries} isNameless={place.startsWith('$')} />
          </div>
        ))}
      </div>
    </div>
  );
}

interface ValuesProps {
  readonly entries: Entries;
  /** What the source holds now. Values that differ from it are marked. */
  readonly current: Entries;
  readonly isNameless?: boolean;
}

function Values({ entries, current, isNameless = false }: ValuesProps) {
  const t = useText();
  return entries.map(([key, value]) => {
    const isStale = current.some(([name, now]) => name === key && now !== value);
    return (
      <p key={key} className={css.value} data-stale={isStale}>
        <code title={value}>
          {isNameless ? '' : `${key}: `}
          <b>{value}</b>
        </code>
        {isStale && <span>{t('xray.kubelet.data.stale')}</span>}
      </p>
    );
  });
}
