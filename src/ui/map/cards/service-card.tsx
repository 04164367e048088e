import { memo, useMemo } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useObjects, useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { responseCountOfPod, clientsAt } from '../../trace/traffic/responses.ts';
import {
  serviceForAddress,
  type EndpointView,
  endpointsAt,
  hostAndPort,
  type ServiceView,
  serviceView,
} from '../../trace/traffic/services.ts';
import { isRequestPathForm, type RequestPathForm } from '../graph/request-path-graph.ts';
import { pointerHandlers } from '../pointer-handlers.ts';
import { foldEndpoints } from '../view/endpoint-rows.ts';
import { useIsRequestTarget } from '../view/request-target.ts';
import { ingressBackendViews, isProxyPod } from '../view/ingress-backends.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import css from './request-path-card.module.css';
import { useCaptionFocus, useIsHighlighted } from './use-part.ts';

/** Letters of a Pod's name for which there is room; beside the words of one that is not ready there is less. */
const NAME_MAX: Readonly<Record<RequestPathForm, { readonly ready: number; readonly not: number }>> = {
  road: { ready: 14, not: 20 },
  'story-road': { ready: 12, not: 8 },
  'small-road': { ready: 0, not: 0 },
};
/** So many have a row; where there are more, the last row is for the rest. */
const ROWS_MAX: Readonly<Record<RequestPathForm, number>> = { road: 4, 'story-road': 3, 'small-road': 4 };

/** The Service that is asked: a rule in every kernel, and those to whom it leads. */
export const ServiceCard = memo(function ServiceCard({ data }: CardProps) {
  const t = useText();
  const url = useThrottledAtPlayhead((trace, us) => clientsAt(trace, us)?.url ?? '');
  const stored = useObjects('services/');
  const service = useMemo(
    () =>
      serviceForAddress(
        stored.map(({ key, object }) => serviceView(key, object)),
        url,
      ),
    [stored, url],
  );
  if (service === undefined)
    return (
      <section className={`${card.card} ${css.road} ${css.nobody}`}>
        <span className={css.title}>
          <PartIcon kind="service" size={data.form === 'story-road' ? 20 : 16} />
          <strong>{t('traffic.noService')}</strong>
        </span>
        <span className={css.third}>{t('traffic.noService.why', { port: hostAndPort(url).port })}</span>
      </section>
    );
  return <Asked service={service} url={url} form={isRequestPathForm(data.form) ? data.form : 'road'} />;
});

interface AskedProps {
  readonly service: ServiceView;
  /** What people outside ask. */
  readonly url: string;
  readonly form: RequestPathForm;
}

function Asked({ service, url, form }: AskedProps) {
  const t = useText();
  const session = useSession();
  const { key, name, clusterIP, ports } = service;
  const { host, port } = hostAndPort(url);
  const selected = useSessionState((state) => state.selection?.id === key);
  const lit = useIsHighlighted([key]);
  const rows = useThrottledAtPlayhead((trace, us) =>
    endpointsAt(trace, us, service).map((endpoint) => ({
      ...endpoint,
      answers: responseCountOfPod(trace, endpoint.pod, us),
      handsOn: isProxyPod(trace, us, endpoint.pod),
    })),
  );
  const isIngress = rows.some((row) => row.handsOn);
  const further = useThrottledAtPlayhead((trace, us) => (isIngress ? ingressBackendViews(trace, us) : []));
  const { shown, rest } = foldEndpoints(rows, ROWS_MAX[form], useCaptionFocus(rows.map(({ pod }) => pod)));
  const names = [card.card, css.road, selected ? card.selected : '', lit ? card.lit : ''];
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      aria-label={[`Service ${name}`, ...rows.map((row) => endpointWords(t, row))].join(', ')}
      aria-pressed={selected}
      data-focus={key}
      {...pointerHandlers(session, { kind: 'object', id: key }, null)}
    >
      <span className={css.title}>
        <PartIcon kind="service" size={form === 'story-road' ? 20 : 16} />
        <strong className={card.clip}>{`Service ${name}`}</strong>
      </span>
      {form !== 'story-road' && (
        <span className={`${css.doors} mono`}>
          {form === 'road' && `${host}:${port} → `}
          {clusterIP}:{ports[0]?.port}
        </span>
      )}
      <span className={css.endpoints}>
        {rows.length === 0 && <span className={css.none}>{t('traffic.noEndpoints')}</span>}
        {shown.map((row) => (
          <Endpoint key={row.address} row={row} form={form} />
        ))}
        {rest.length > 0 && <Rest rows={rest} />}
        {further.slice(0, ROWS_MAX[form] - shown.length).map((next) => (
          <span key={next.key} className={`${css.endpoint} ${css.further}`}>
            <span>→ {next.name}</span>
            <span className="mono">{next.answers.toLocaleString('en')}</span>
          </span>
        ))}
      </span>
      <span className={`${css.third} ${css.foot}`}>{t('traffic.service.what')}</span>
    </button>
  );
}

type Row = EndpointView & { readonly answers: number; readonly handsOn: boolean };

function Endpoint({ row, form }: { readonly row: Row; readonly form: AskedProps['form'] }) {
  const t = useText();
  const lit = useIsHighlighted([row.pod]);
  const asked = useIsRequestTarget(row.pod);
  const names = [
    css.endpoint,
    row.isReady ? '' : css.notReady,
    lit ? css.litRow : '',
    asked ? css.chosen : '',
  ];
  return (
    <span className={names.filter(Boolean).join(' ')} title={endpointWords(t, row)}>
      {form !== 'small-road' && (
        <span>{shortName(row.name, NAME_MAX[form][row.isReady && !row.handsOn ? 'ready' : 'not'])}</span>
      )}
      {(form === 'small-road' || (form === 'road' && row.isReady && !row.handsOn)) && (
        <span className={`${css.third} mono`}>{row.address}</span>
      )}
      {row.isReady && !row.handsOn ? (
        <span className="mono">{row.answers.toLocaleString('en')}</span>
      ) : (
        <span>{t(row.isReady ? 'traffic.handsOn' : 'traffic.notReady')}</span>
      )}
    </span>
  );
}

/** Those for whom there is no row, together. */
function Rest({ rows }: { readonly rows: readonly Row[] }) {
  const t = useText();
  const answers = rows.reduce((sum, row) => sum + row.answers, 0);
  const unready = rows.filter(({ isReady }) => !isReady).length;
  return (
    <span className={`${css.endpoint} ${css.rest}`}>
      <span>
        {t('traffic.moreEndpoints', { n: rows.length })}
        {unready > 0 && `, ${t('traffic.unready', { n: unready })}`}
      </span>
      <span className="mono">{answers.toLocaleString('en')}</span>
    </span>
  );
}

const endpointWords = (t: Translate, { name, isReady, answers }: Row): string =>
  isReady ? t('traffic.endpoint', { name, n: answers }) : `${name}: ${t('traffic.notReady')}`;
