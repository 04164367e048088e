/** An event's headers and body, and those of its response. */
import type { HopEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { useEventDetail } from '../../../inside/stages/use-event-detail.ts';
import { CopyButton } from '../../../kit/copy-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { formatClock } from '../../../kit/template.ts';
import { verbWithReason } from '../../../narration/event-text.ts';
import { useSession } from '../../../session/hooks.ts';
import { BodyView } from '../body-view.tsx';
import css from '../panel.module.css';
import { secrecyOf } from '../secrets/hidden-values.ts';
import { useHiddenValues } from '../secrets/use-hidden-values.tsx';
import { PropertyList, type PropertyRow } from '../section.tsx';

/** The first line and the caption have these. */
const SHOWN_ABOVE = new Set(['from', 'to', 'wire', 'URI', 'bytes', 'code']);

/** The rows that the engine has for an event. A response repeats its request's headers, so it has none. */
export function useDetailRows(event: TraceEvent): readonly PropertyRow[] {
  const rows = useEventDetail(event.id)?.rows ?? [];
  if (event.kind !== 'hop') return rows.filter(({ name }) => name !== 'part');
  if (isResponse(event)) return [];
  return rows.filter(({ name }) => !SHOWN_ABOVE.has(name));
}

/** What an event carries, without the values of Secrets. */
export function useEventBody(event: TraceEvent) {
  const { trace } = useSession();
  const { sent = '', diff = [] } = useEventDetail(event.id) ?? {};
  return useHiddenValues({ text: sent, diff }, secrecyOf(trace, event));
}

const isResponse = ({ wire, role }: HopEvent): boolean => wire === 'http' && role === 'answer';

const startLineOf = (hop: HopEvent): readonly string[] =>
  isResponse(hop) ? [verbWithReason(hop.verb)] : [hop.verb, hop.label];

function StartLine({ hop }: { readonly hop: HopEvent }) {
  const [verb, target] = startLineOf(hop);
  const tone = Number(hop.verb) >= 400 ? 'bad' : 'good';
  return (
    <p>
      <b className={css.status} data-tone={isResponse(hop) ? tone : undefined}>
        {verb}
      </b>{' '}
      <bdi>
        {target?.split(/(?<=[/?&])/).map((piece, i) => (
          <span key={i} className={css.piece}>
            {piece}
          </span>
        ))}
      </bdi>
    </p>
  );
}

/** Over HTTP an object travels as JSON. The engine prints it as YAML. */
function isPrintedAsYaml({ wire }: HopEvent, rows: readonly PropertyRow[], body: string): boolean {
  const type = rows.find(({ name }) => name === 'Content-Type')?.value;
  if (wire !== 'http' || body === '') return false;
  return typeof type === 'string' ? type.endsWith('json') : /^(?:kind|apiVersion): /m.test(body);
}

/** The start line and the headers. A request's headers are folded, so that its response is in view. */
function Envelope({ hop, body }: { readonly hop: HopEvent; readonly body: string }) {
  const t = useText();
  const rows = useDetailRows(hop);
  const isFolded = hop.wire === 'http' && hop.role === 'request';
  const format = isPrintedAsYaml(hop, rows, body) && <small>{t('evidence.raw.yaml')}</small>;
  const transport = [
    t('evidence.sent', { clock: formatClock(hop.atUs), took: hop.dueAtUs - hop.atUs }),
    hop.wire,
    ...(hop.sizeInBytes > 0 ? [`${hop.sizeInBytes} B`] : []),
  ].join(' · ');
  const headers = (
    <>
      <PropertyList rows={rows} />
      <small>{transport}</small>
    </>
  );
  return (
    <div className={css.envelope} title={transport}>
      <StartLine hop={hop} />
      {isFolded && (
        <details>
          <summary>{t('evidence.raw.headers')}</summary>
          {headers}
        </details>
      )}
      {!isFolded && !isResponse(hop) && <div>{headers}</div>}
      {format}
    </div>
  );
}

/** A reply follows its request, which has named both ends. */
function RawEvent({ event, isReply }: { readonly event: TraceEvent; readonly isReply: boolean }) {
  const t = useText();
  const detail = useEventDetail(event.id);
  const rows = useDetailRows(event);
  const hop = event.kind === 'hop' ? event : undefined;
  const title = hop ? t(`evidence.raw.${hop.role}`) : t.say({ code: `inspector.title.${event.kind}` });
  const where = event.kind === 'hop' ? `${event.from} → ${event.to}` : event.part;
  const { text, diff, toggle } = useEventBody(event);
  const first = hop && startLineOf(hop).join(' ');
  return (
    <section>
      <div className={css.caption}>
        <h3>
          {[title, t('evidence.raw.id', { id: event.id }), !isReply && where].filter(Boolean).join(' · ')}
        </h3>
        <CopyButton text={[first, detail?.sent].filter(Boolean).join('\n\n')} label={t('evidence.copy')} />
      </div>
      <div className={css.raw}>
        {hop ? <Envelope hop={hop} body={text} /> : <PropertyList rows={rows} />}
        {toggle}
        {detail ? <BodyView key={event.id} sent={text} diff={diff} /> : <p>{t('inspector.asking')}</p>}
      </div>
    </section>
  );
}

export function RawView({ event }: { readonly event: TraceEvent }) {
  const { trace } = useSession();
  const isExchange = event.kind === 'hop' && event.role !== 'event';
  const exchange = isExchange ? [trace.hopById(event.exchange), trace.answerOf(event.exchange)] : [];
  const events = exchange.includes(event as HopEvent) ? exchange.filter((hop) => hop !== undefined) : [event];
  return events.map((one, i) => <RawEvent key={one.id} event={one} isReply={i > 0} />);
}
