import { Play, Square, Terminal } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { Commands } from '../../widgets/kubectl/command-button.tsx';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { Selection } from '../../session/state.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { nodeEntryPointsAt } from '../../trace/traffic/services.ts';
import { ResponseCounts } from './response-counts.tsx';
import { startTraffic, type ConnectionMode, type RequestRate, REQUEST_RATES, stopTraffic } from './send.ts';
import css from './traffic.module.css';
import {
  entryPointFor,
  type ExternalAccess,
  externalAccessTo,
  trafficTargetsAt,
} from '../../cluster-model/traffic/external-access.ts';
import { TrafficVerdict } from './traffic-verdict.tsx';

/** Chooses the target and rate of external requests, and shows the responses. */
export function TrafficPanel() {
  const t = useText();
  const selection = useSessionState((state) => state.selection);
  const [picked, setPicked] = useState('');
  const targets = useThrottledAtPlayhead(trafficTargetsAt);
  const wanted: Selection | null = targets.some(({ id }) => id === picked)
    ? { kind: 'object', id: picked }
    : selection;
  const way = useThrottledAtPlayhead((trace, us) => externalAccessTo(trace, us, wanted));
  const shown = wanted?.id === picked ? picked : way.kind === 'nothing' ? '' : (way.target ?? '');
  return (
    <div className={css.panel}>
      <h2 className="type-title">{t('traffic.title')}</h2>
      <TrafficVerdict />
      {targets.length > 1 && (
        <div className={css.row}>
          <label htmlFor="traffic-target">{t('traffic.target')}</label>
          <select id="traffic-target" value={shown} onChange={(event) => setPicked(event.target.value)}>
            {!targets.some(({ id }) => id === shown) && (
              <option value={shown}>{t('traffic.target.selection')}</option>
            )}
            {targets.map(({ id, label }) => (
              <option key={id} value={id}>
                {label}
              </option>
            ))}
          </select>
        </div>
      )}
      {way.kind === 'nothing' && <p>{t('traffic.nothing')}</p>}
      {way.kind === 'dns-only' && <p>{t('traffic.dnsOnly', { name: way.name })}</p>}
      {way.kind === 'closed' && <Closed name={way.name} remedy={way.remedy} />}
      {way.kind === 'open' && <Open way={way} />}
      <ResponseCounts />
    </div>
  );
}

function Closed({ name, remedy }: { readonly name: string; readonly remedy: string }) {
  const t = useText();
  const session = useSession();
  return (
    <>
      <p>{t('traffic.closed', { name })}</p>
      <Button icon={Terminal} onClick={() => void session.kubectl(remedy)}>
        {t('traffic.open')}
      </Button>
      <Commands commands={[{ line: remedy }]} />
    </>
  );
}

/** The load balancer's value in the list of nodes. */
const BALANCER = 'balancer';
const isNode = (selection: Selection | null): boolean => selection?.id.startsWith('nodes/') === true;

function Open({ way }: { readonly way: Extract<ExternalAccess, { kind: 'open' }> }) {
  const t = useText();
  const session = useSession();
  const selection = useSessionState((state) => state.selection);
  const entryPoints = useThrottledAtPlayhead(nodeEntryPointsAt);
  const sending = useThrottledAtPlayhead((trace, us) => clientsAt(trace, us)?.perSecond ?? 0);
  const current = useThrottledAtPlayhead(
    (trace, us) => `${clientsAt(trace, us)?.host} ${clientsAt(trace, us)?.url}`,
  );
  const [node, setNode] = useState('');
  const [rate, setRate] = useState<RequestRate>('10');
  const [connections, setConnections] = useState<ConnectionMode>('new');
  const { service, nodePort, host, path } = way;
  const [balancer] = service.balancers;
  const isBalanced = balancer !== undefined && (node === BALANCER || (node === '' && !isNode(selection)));
  const entryPoint = entryPoints.find((one) => one.node === node) ?? entryPointFor(entryPoints, selection);
  if (entryPoint === undefined) return <p>{t('traffic.nothing')}</p>;
  const port = service.ports[0]?.port ?? 80;
  const url = isBalanced
    ? `http://${balancer}:${port}${path}`
    : `http://${entryPoint.address}:${nodePort}${path}`;
  const begin = (change: { readonly rate?: RequestRate; readonly connections?: ConnectionMode }) =>
    startTraffic(session, { url, host, rate, connections, ...change });
  return (
    <>
      <p>
        {host === ''
          ? t(isBalanced ? 'traffic.toBalancer' : 'traffic.to', { service: service.name })
          : t('traffic.toHost', { host })}{' '}
        <span className="mono">{url}</span>
      </p>
      <div className={css.row}>
        <label htmlFor="traffic-node">{t('traffic.through')}</label>
        <select
          id="traffic-node"
          value={isBalanced ? BALANCER : entryPoint.node}
          onChange={(event) => setNode(event.target.value)}
        >
          {balancer !== undefined && <option value={BALANCER}>{t('traffic.balancer')}</option>}
          {entryPoints.map((one) => (
            <option key={one.node}>{one.node}</option>
          ))}
        </select>
      </div>
      <div className={css.row}>
        {t('traffic.perSecond')}
        <SegmentedControl
          small
          label={t('traffic.perSecond')}
          value={rate}
          options={REQUEST_RATES.map((id) => ({ id, label: id }))}
          onChange={(next) => {
            setRate(next);
            if (sending > 0) begin({ rate: next });
          }}
        />
      </div>
      <div className={css.row}>
        {t('traffic.connections')}
        <SegmentedControl
          small
          label={t('traffic.connections')}
          value={connections}
          options={[
            { id: 'new', label: t('traffic.connections.new') },
            { id: 'kept', label: t('traffic.connections.kept') },
          ]}
          onChange={(next) => {
            setConnections(next);
            if (sending > 0) begin({ connections: next });
          }}
        />
      </div>
      {sending > 0 && current === `${host} ${url}` ? (
        <Button icon={Square} onClick={() => stopTraffic(session)}>
          {t('traffic.stop')}
        </Button>
      ) : (
        <Button icon={Play} look="fill" onClick={() => begin({})}>
          {t(sending > 0 ? 'traffic.switch' : 'traffic.send')}
        </Button>
      )}
    </>
  );
}
