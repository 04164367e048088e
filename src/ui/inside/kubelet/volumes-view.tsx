import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { Card } from '../generic/card.tsx';
import { Table } from '../generic/table.tsx';
import type { DataPath, Entries } from './model/volumes.ts';

const LETTERS_MAX = 60;

/** One row for each volume or variable: its source, what the kubelet makes of it, and what a container sees. */
export function VolumesView({ paths }: { readonly paths: readonly DataPath[] }): ReactNode {
  const t = useText();
  return (
    <Card title={t('xray.kubelet.view.volumes')} count={paths.length} empty={t('xray.kubelet.data.none')}>
      <Table
        columns={[
          t('xray.kubelet.data.source'),
          t('xray.kubelet.data.node'),
          t('xray.kubelet.data.container'),
        ]}
      >
        {paths.map((path, i) => (
          <Path key={`${path.subject} ${i}`} path={path} />
        ))}
      </Table>
    </Card>
  );
}

function Path({ path }: { readonly path: DataPath }) {
  const t = useText();
  const { source, onNode, kind, targets } = path;
  const isReady = onNode !== undefined;
  return (
    <tr>
      <td>
        <b>{source.kind}</b> <code>{source.name}</code>
        {source.isMissing && <small data-problem>{t('xray.kubelet.data.missing')}</small>}
        <Values entries={source.entries} current={[]} />
      </td>
      <td>
        {kind !== 'env' && <code>{path.volume}</code>}
        <Values entries={onNode ?? []} current={source.entries} />
        <small>
          {t(isReady || kind === 'env' ? `xray.kubelet.data.${kind}` : 'xray.kubelet.data.unmounted')}
        </small>
      </td>
      <td>
        {targets.length === 0 && <small>{t('xray.kubelet.data.unused')}</small>}
        {targets.map(({ container, place, entries, isFrozen }) => (
          <div key={`${container} ${place}`}>
            <b>{container}</b> <code>{place}</code>
            {isFrozen && kind !== 'env' && <small>{t('xray.kubelet.data.subPath')}</small>}
            <Values entries={entries} current={source.entries} isNameless={place.startsWith('$')} />
          </div>
        ))}
      </td>
    </tr>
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
      <div key={key}>
        <code title={value}>
          {isNameless ? '' : `${key}: `}
          {value.length > LETTERS_MAX ? `${value.slice(0, LETTERS_MAX)}…` : value}
        </code>{' '}
        {isStale && <span data-problem>{t('xray.kubelet.data.stale')}</span>}
      </div>
    );
  });
}
