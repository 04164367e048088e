import type { ProcessDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { roundPlayhead, formatTimeSpan } from '../time-format.ts';
import { requestsThrough } from '../node-kernel/connections.ts';
import { ResponseCounts } from './response-counts.tsx';
import { Card } from './card.tsx';
import css from './generic-xray.module.css';

const REQUESTS_SHOWN = 6;

/** A program in a container: where it listens, what it is asked, how it has answered. */
export function Process({ part, detail }: { readonly part: string; readonly detail: ProcessDetail }) {
  const t = useText();
  const session = useSession();
  const [namespace = '', pod = ''] = detail.container.split('/');
  const key = `pods/${namespace}/${pod}`;
  // Ids as text: the same as long as the same requests are the last.
  const ids = useAtPlayhead((trace, us) =>
    requestsThrough(trace, part, us, REQUESTS_SHOWN)
      .map(({ id }) => id)
      .join(),
  );
  const now = useAtPlayhead((_, us) => roundPlayhead(us, 100_000));
  const requests = ids.split(',').flatMap((id) => session.trace.hopById(Number(id)) ?? []);
  return (
    <>
      <div className={css.pair}>
        <Card title={t('xray.process.ports')} count={detail.ports.length} empty={t('xray.process.noPorts')}>
          <ul className={css.list}>
            {detail.ports.map((port) => (
              <li key={port}>
                <span className={css.mono}>
                  {detail.address}:{port}
                </span>
                <em>{t('xray.process.listens')}</em>
              </li>
            ))}
          </ul>
          <p className="t3">{t('xray.process.open', { n: detail.open })}</p>
        </Card>
        <ResponseCounts answers={detail.answers} />
      </div>
      <Card title={t('xray.process.requests')} count={requests.length} empty={t('xray.process.noRequests')}>
        <ul className={css.list}>
          {requests.map((hop) => (
            <li key={hop.id}>
              <button type="button" onClick={() => session.select({ kind: 'hop', id: String(hop.id) })}>
                {hop.verb} {hop.label}
              </button>
              <em>{t('xray.proxy.ago', { ago: formatTimeSpan(now - hop.dueAtUs) })}</em>
            </li>
          ))}
        </ul>
      </Card>
      <Card title="Pod">
        <ul className={css.list}>
          <li>
            <button type="button" onClick={() => session.select({ kind: 'pod', id: key })}>
              {namespace}/{pod}
            </button>
          </li>
        </ul>
      </Card>
    </>
  );
}
