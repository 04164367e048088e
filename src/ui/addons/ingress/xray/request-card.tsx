import { UsersRound } from 'lucide-react';
import type { ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { FlowTitle } from '../../../widgets/flow/flow.tsx';
import css from './ingress-xray.module.css';
import { type Routing, routingHeadersOf } from './routing-model.ts';

/** The latest request, its response, and the reason for that response. */
export function RequestCard({ routing }: { readonly routing: Routing }): ReactNode {
  const t = useText();
  const { request, verdict } = routing;
  return (
    <section className={`${css.card} ${css.request}`} data-subject="request">
      <FlowTitle icon={<UsersRound aria-hidden />} title={t('ingress.request')} />
      {request === null || verdict === null ? (
        <p>{t('ingress.request.none')}</p>
      ) : (
        <>
          <div className={css.message}>
            <code data-subject="path">
              {request.method} <b>{request.path}</b>
            </code>
            <code data-subject="host">
              Host: <b>{request.host}</b>
            </code>
            {routingHeadersOf(routing).map(([name, value]) => (
              <code key={`${name} ${value}`}>
                {name}: <b>{value}</b>
              </code>
            ))}
          </div>
          <div className={css.response} data-subject="response">
            <span>{t('ingress.response')}</span>
            {request.code === 0 ? (
              <StatusGlyph status="pending" size={20} word={t('ingress.response.waiting')} />
            ) : (
              <StatusGlyph status={request.code < 400 ? 'ready' : 'failed'} size={20} word={request.code} />
            )}
            <p>{t(`ingress.verdict.${verdict}`, { host: request.host, path: request.path })}</p>
          </div>
        </>
      )}
    </section>
  );
}
