import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useViewState, useRoster, useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { highlightHandlers } from '../../session/highlight.ts';
import { endpointsAt, serviceView } from '../../trace/traffic/services.ts';
import { useRelations } from '../../widgets/objects/use-relations.ts';
import { OpenInBrowser } from '../browser/open-button.tsx';
import css from './inspector.module.css';
import own from './service-facts.module.css';
import { Section } from './section.tsx';
import { SendRequests } from './send-requests.tsx';
import { type ServiceAddress, serviceAddressesOf, formatServiceSelector } from './service-addresses.ts';

/** The result of a ping to the cluster IP depends on kube-proxy's mode. */
const PINGS = { ipvs: 'pingIpvs', nftables: 'pingNftables' } as const;

/** A Service's endpoints, and its addresses and ports from the outside in. */
export function ServiceFacts({ id, service }: { readonly id: string; readonly service: unknown }) {
  const t = useText();
  const view = serviceView(id, service);
  const endpoints = useThrottledAtPlayhead((trace, us) => endpointsAt(trace, us, view));
  const proxy = useRoster().find(({ kind }) => kind === 'kube-proxy')?.id ?? '';
  const mode = useViewState(proxy)?.rows.find(({ name }) => name === 'mode')?.value ?? '';
  const ping = (PINGS as Readonly<Record<string, (typeof PINGS)[keyof typeof PINGS]>>)[mode] ?? 'ping';
  const selector = formatServiceSelector(service);
  const addresses = serviceAddressesOf(service);
  const edges = useRelations().relations.filter(({ type, from }) => type === 'selects' && from === id);
  const closedPorts = new Map(
    edges.flatMap(({ to, broken }) => (broken?.reason === 'no-port' ? [[to, broken] as const] : [])),
  );
  const [closed] = closedPorts.values();
  const ready = endpoints.filter(({ isReady }) => isReady).length;
  const path = (
    <ol className={own.requestPath}>
      {addresses.map((entry, i) => (
        <AddressLine key={entry.kind} entry={entry} number={i + 1} isLast={i === addresses.length - 1} />
      ))}
    </ol>
  );
  if (view.type === 'ExternalName')
    return (
      <Section title={t('inspector.service.addresses')}>
        {path}
        <p className={css.note}>{t('inspector.service.alias')}</p>
      </Section>
    );
  return (
    <>
      <Section title={t('inspector.service.endpoints', { n: ready })}>
        {selector !== '' && (
          <p className={css.note}>
            {t('inspector.service.selector')} <code>{selector}</code>
          </p>
        )}
        {selector !== '' && !edges.some(({ to }) => to.startsWith('pods/')) && (
          <p className={css.note}>{t('inspector.service.noMatch')}</p>
        )}
        {closed !== undefined && (
          <p className={css.line}>
            <StatusGlyph
              tiny
              status="failed"
              word={t('inspector.service.closedPort', {
                port: closed.port,
                available: closed.available.length === 0 ? t('inspector.none') : closed.available.join(', '),
              })}
            />
          </p>
        )}
        {endpoints.map(({ address, pod, name, isReady }) => (
          <Endpoint
            key={address}
            pod={pod}
            name={name}
            isReady={isReady}
            closedPort={closedPorts.get(pod)?.port}
          />
        ))}
      </Section>
      <Section title={t('inspector.service.addresses')} end={<SendRequests />}>
        {path}
        {view.clusterIP !== '' && (
          <p className={css.note}>{t(`inspector.service.${ping}`, { ip: view.clusterIP })}</p>
        )}
        <OpenInBrowser id={id} service={view} />
      </Section>
    </>
  );
}

function AddressLine({
  entry,
  number,
  isLast,
}: {
  readonly entry: ServiceAddress;
  readonly number: number;
  readonly isLast: boolean;
}) {
  const t = useText();
  const { kind, address, why } = entry;
  return (
    <li data-later={why !== null} data-last={isLast}>
      <span className={own.number}>{number}</span>
      <b>{t(`inspector.service.address.${kind}`)}</b>
      <span />
      <span className={own.what}>
        {why === null ? <span className="mono">{address}</span> : t(`inspector.service.address.${why}`)}
      </span>
    </li>
  );
}

function Endpoint({
  pod,
  name,
  isReady,
  closedPort,
}: {
  /** The target port, if the Pod does not listen on it. */
  readonly closedPort: string | undefined;
  readonly pod: string;
  readonly name: string;
  readonly isReady: boolean;
}) {
  const t = useText();
  const session = useSession();
  return (
    <div className={css.line}>
      {closedPort === undefined ? (
        <StatusGlyph
          tiny
          status={isReady ? 'ready' : 'pending'}
          word={t(isReady ? 'inspector.service.ready' : 'inspector.service.notReady')}
        />
      ) : (
        <StatusGlyph tiny status="failed" word={t('inspector.service.refuses', { port: closedPort })} />
      )}
      <button
        type="button"
        className={css.link}
        disabled={pod === ''}
        onClick={() => session.select({ kind: 'pod', id: pod })}
        {...highlightHandlers(session, [pod])}
      >
        <bdi>{name}</bdi>
      </button>
    </div>
  );
}
