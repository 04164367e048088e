/** One Pod's containers, from OCI bundle to process, on the node's one kernel. */
import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { insideAboutOf } from '../../session/canvas.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { Card } from '../generic/card.tsx';
import { Table } from '../generic/table.tsx';
import { nameOfKey } from '../stages/names.ts';
import { useEventDetail } from '../stages/use-event-detail.ts';
import { type Bundle, bundleConfigOf, podBundlesAt } from './bundles.ts';
import type { RuntimeChain } from './runtime-chains.ts';

const COLUMNS = ['title', 'command', 'own', 'joined', 'limits', 'process'] as const;

export function BundleView({ chains }: { readonly chains: readonly RuntimeChain[] }): ReactNode {
  const t = useText();
  const followed = useSessionState(insideAboutOf);
  const about = followed.startsWith('pods/') ? followed : '';
  const model = useThrottledAtPlayhead((trace, us) => podBundlesAt(trace, chains, about, us));
  if (model === null || model.bundles.length === 0) return <p className="t3">{t('xray.roads.empty')}</p>;
  const { pod, node, tool, bundles } = model;
  return (
    <Card title={t('xray.bundle.pod', { pod: nameOfKey(pod), node })}>
      <Table columns={COLUMNS.map((column) => t(`xray.bundle.${column}`))}>
        {bundles.map((bundle) => (
          <Row key={bundle.create} bundle={bundle} tool={tool} />
        ))}
        <tr>
          <td colSpan={COLUMNS.length}>
            <b>{t('xray.bundle.kernel', { node })}</b>
            <small>{t('xray.bundle.kernel.about')}</small>
          </td>
        </tr>
      </Table>
    </Card>
  );
}

function Row({ bundle, tool }: { readonly bundle: Bundle; readonly tool: string }): ReactNode {
  const t = useText();
  const { name, image, state } = bundle;
  const json = useEventDetail(bundle.create)?.sent;
  const pid = useEventDetail(bundle.answer)?.rows.find((row) => row.name === 'PID')?.value;
  const config = json ? bundleConfigOf(json) : undefined;
  const facts = [
    ['command', config ? [config.command] : []],
    ['own', config?.ownNamespaces ?? []],
    ['joined', config?.joinedNamespaces ?? []],
    ['limits', config?.limits ?? []],
  ] as const;
  return (
    <tr aria-busy={json === undefined}>
      <th scope="row">
        <b>{name}</b>
        <small>rootfs/: {t('xray.bundle.rootfs', { image: nameOfKey(image) })}</small>
      </th>
      {facts.map(([fact, values]) => (
        <td key={fact}>{values.join(', ') || (config && t('xray.bundle.none'))}</td>
      ))}
      <td>
        <b>{t(`xray.bundle.state.${state}`)}</b>
        {state !== 'creating' && pid !== undefined && <small>PID {pid}</small>}
        <small>
          {state === 'creating' || state === 'created' ? `${tool} create` : `${tool} create, ${tool} start`}
        </small>
      </td>
    </tr>
  );
}
