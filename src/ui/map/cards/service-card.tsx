import { Signpost } from 'lucide-react';
import { type CSSProperties, memo, useMemo } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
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
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { foldEndpoints } from '../view/endpoint-rows.ts';
import { useIsRequestTarget } from '../view/request-target.ts';
import {
  type CountedBackend,
  ingressCardAt,
  type IngressRule,
  isProxyPod,
} from '../../scene/cluster/model/ingress-backends.ts';
import { IngressRules } from './ingress-rules.tsx';
import { useSubjectEnds } from './use-subject.ts';
import { subjectAttribute } from '../../kit/subject.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import css from './request-path-card.module.css';
import { useCaptionFocus, useIsHighlighted } from '../../scene/cluster/input/use-part.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { useTrafficDiagnosis } from '../../widgets/diagnosis/use-traffic-diagnosis.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';

const NAME_WITH_KIND_MAX = 14;

/** A long name needs the room, and the icon shows the kind. */
const titleOf = (name: string): string => (name.length > NAME_WITH_KIND_MAX ? name : `Service ${name}`);

/** Letters of a Pod's name for which there is room; beside the words of one that is not ready there is less. */
const NAME_MAX: Readonly<Record<RequestPathForm, { readonly ready: number; readonly not: number }>> = {
  road: { ready: 14, not: 20 },
  'story-road': { ready: 12, not: 8 },
  'small-road': { ready: 0, not: 0 },
};
/** If there are more endpoints than rows, the last row sums up the rest. A phone has room for one less. */
const ROWS_MAX = 4;

/** The Service that external requests go to, with its endpoints and what keeps it from serving them. */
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
      <section className={`${card.card} ${css.road} ${css.nobody}`} data-subject="service">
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
  /** The address that external clients use. */
  readonly url: string;
  readonly form: RequestPathForm;
}

function Asked({ service, url, form }: AskedProps) {
  const t = useText();
  const session = useSession();
  const { key, name } = service;
  const selected = useSessionState((state) => state.selection?.id === key);
  const lit = useIsHighlighted([key]);
  const rows = useThrottledAtPlayhead((trace, us) =>
    endpointsAt(trace, us, service).map((endpoint) => ({
      ...endpoint,
      answers: responseCountOfPod(trace, endpoint.pod, us),
      handsOn: isProxyPod(trace, us, endpoint.pod),
    })),
  );
  const { chain, showDiagnosis } = useTrafficDiagnosis();
  const problem = chain?.links.at(-1)?.claim;
  const isIngress = rows.some((row) => row.handsOn);
  const ingress = useThrottledAtPlayhead((trace, us) =>
    isIngress ? ingressCardAt(trace, us, chain?.affected) : null,
  );
  const names = [
    card.card,
    css.road,
    selected ? card.selected : '',
    lit ? card.lit : '',
    problem ? css.failing : '',
  ];
  const [title, details] =
    ingress === null
      ? [`Service ${name}`, rows.map((row) => endpointWords(t, row))]
      : ['Ingress', ingress.rules.flatMap((rule) => ruleWords(t, rule))];
  const words = [title, ...(problem ? [t.say(problem)] : []), ...details];
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      aria-label={words.join(', ')}
      aria-pressed={selected}
      data-focus={key}
      data-subject={subjectAttribute(key, isIngress ? 'ingress' : 'service')}
      {...pointerHandlers(session, { kind: 'object', id: key }, null)}
      {...(problem && { onClick: showDiagnosis })}
    >
      <Heading service={service} url={url} form={form} isIngress={isIngress} />
      {ingress === null ? (
        <Backends rows={rows} form={form} broken={chain?.affected} />
      ) : (
        <IngressRules {...ingress} broken={chain?.affected} />
      )}
      {problem === undefined ? (
        <span className={`${css.third} ${css.foot}`}>
          {t(isIngress ? 'traffic.ingress.what' : 'traffic.service.what')}
        </span>
      ) : (
        <span className={css.problem} title={chain && t.say(chain.rootCause.text)}>
          <StatusShape status="failed" />
          <span>
            <CodeText text={problem} />
          </span>
        </span>
      )}
    </button>
  );
}

function Heading({ service, url, form, isIngress }: AskedProps & { readonly isIngress: boolean }) {
  const { host, port } = hostAndPort(url);
  const size = form === 'story-road' ? 20 : 16;
  return (
    <>
      <span className={css.title}>
        {isIngress ? (
          <Signpost size={size} strokeWidth={1.75} aria-hidden />
        ) : (
          <PartIcon kind="service" size={size} />
        )}
        <strong className={card.clip}>{isIngress ? 'Ingress' : titleOf(service.name)}</strong>
      </span>
      {form !== 'story-road' && !isIngress && (
        <span className={`${css.doors} mono`}>
          {form === 'road' && `${host}:${port} → `}
          {service.clusterIP}:{service.ports[0]?.port}
        </span>
      )}
    </>
  );
}

const ruleWords = (
  t: Translate,
  { host, path, backends }: IngressRule<CountedBackend>,
): readonly string[] => [
  host + path,
  ...backends.map(({ name, weight, answers }) =>
    t('traffic.endpoint', { name: weight === undefined ? name : `${name} ${weight}%`, n: answers }),
  ),
];

type Row = EndpointView & { readonly answers: number; readonly handsOn: boolean };

interface BackendsProps {
  readonly rows: readonly Row[];
  readonly form: RequestPathForm;
  /** The subjects that a problem affects, if there is one. */
  readonly broken: readonly string[] | undefined;
}

function Backends({ rows, form, broken }: BackendsProps) {
  const t = useText();
  const isBroken = (subject: string) => broken?.includes(subject) === true;
  // The description of a problem needs the room of some rows.
  const rowCount = ROWS_MAX - Number(useIsPhone()) - Number(broken !== undefined);
  const total = rows.reduce((sum, { answers }) => sum + answers, 0);
  const pods = rows.map(({ pod }) => pod);
  const subject = useSubjectEnds().find((key) => pods.includes(key));
  const { shown, rest } = foldEndpoints(rows, rowCount, useCaptionFocus(pods) || (subject ?? ''));
  return (
    <span className={css.endpoints}>
      {rows.length === 0 && <span className={css.none}>{t('traffic.noEndpoints')}</span>}
      {shown.map((row) => (
        <Endpoint
          key={row.address}
          row={row}
          form={form}
          isBroken={isBroken(row.pod)}
          share={rows.length > 1 && total > 0 ? row.answers / total : 0}
        />
      ))}
      {rest.length > 0 && <Rest rows={rest} />}
    </span>
  );
}

interface EndpointProps {
  readonly row: Row;
  readonly form: RequestPathForm;
  readonly isBroken: boolean;
  /** Of all responses, from 0 to 1. */
  readonly share: number;
}

function Endpoint({ row, form, isBroken, share }: EndpointProps) {
  const t = useText();
  const lit = useIsHighlighted([row.pod]);
  const asked = useIsRequestTarget(row.pod);
  const names = [
    css.endpoint,
    row.isReady ? css.backend : css.notReady,
    lit ? css.litRow : '',
    asked ? css.chosen : '',
  ];
  return (
    <span
      className={names.filter(Boolean).join(' ')}
      style={{ '--weight': `${Math.round(share * 100)}%` } as CSSProperties}
      title={endpointWords(t, row)}
      data-broken={isBroken}
    >
      {form !== 'small-road' && (
        <span>{shortName(row.name, NAME_MAX[form][row.isReady ? 'ready' : 'not'])}</span>
      )}
      {(form === 'small-road' || (form === 'road' && row.isReady)) && (
        <span className={`${css.third} mono`}>{row.address}</span>
      )}
      {row.isReady ? (
        <span className="mono">{row.answers.toLocaleString('en')}</span>
      ) : (
        <span>{t('traffic.notReady')}</span>
      )}
    </span>
  );
}

/** One row for the endpoints that do not fit. */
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
