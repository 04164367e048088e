import { memo } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useThrottledAtPlayhead } from '../../session/hooks.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import { Card } from './card.tsx';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import { isFailedOutcome } from '../../../protocol/request-outcome.ts';
import { useTrafficDiagnosis } from '../../widgets/diagnosis/use-traffic-diagnosis.ts';
import css from './request-path-card.module.css';

/** The most frequent codes get a row each. */
const CODES_MAX = 4;

/** The external clients: their request rate, whether requests succeed, and the responses by code. */
export const ClientsCard = memo(function ClientsCard({ data }: CardProps) {
  const t = useText();
  const detail = useThrottledAtPlayhead(clientsAt);
  const answers = [...(detail?.answers ?? [])].sort((one, two) => two.count - one.count).slice(0, CODES_MAX);
  const most = answers[0]?.count ?? 1;
  const rate = t('traffic.rate', { n: detail?.perSecond ?? 0 });
  const { health, isFailing, showDiagnosis } = useTrafficDiagnosis();
  const status = t(`traffic.health.${health}`);
  const said = answers.map(({ code, count }) => `${codeWord(t, code)} ${count}`);
  return (
    <Card
      parts={data.node.parts}
      shown={CLIENTS}
      label={[t('traffic.clients'), rate, status, ...said].join(', ')}
      className={`${css.road} ${isFailing ? css.failing : ''}`}
      {...(isFailing && { onClickCapture: showDiagnosis })}
    >
      <span className={css.title}>
        <PartIcon kind="clients" size={data.machineForm === 'story' ? 20 : 16} />
        <strong>{t('traffic.clients')}</strong>
      </span>
      <span className={css.third}>{t('traffic.clients.where')}</span>
      <span className={`${css.rate} numbers`}>{rate}</span>
      <span className={css.second} data-health={health}>
        {status} {isFailing && <span className={css.why}>{t('traffic.why')}</span>}
      </span>
      <span className={css.answers}>
        <span className={css.third}>{t('traffic.answers')}</span>
        {answers.map(({ code, count }) => (
          <span key={code} className={css.answer} data-failed={isFailedOutcome(code)}>
            <span className={/^\d/.test(code) ? 'mono' : card.clip}>{codeWord(t, code)}</span>
            <span className={css.bar} aria-hidden>
              <span style={{ width: `${(count / most) * 100}%` }} />
            </span>
            <span className="mono">{count.toLocaleString('en')}</span>
          </span>
        ))}
      </span>
    </Card>
  );
});

const ERRORS = { ECONNREFUSED: 'refused', ECONNRESET: 'reset', ETIMEDOUT: 'timedOut' } as const;

/** A status code as it is, or a socket error in plain words. */
function codeWord(t: Translate, code: string): string {
  const error = ERRORS[code as keyof typeof ERRORS] as (typeof ERRORS)[keyof typeof ERRORS] | undefined;
  return error === undefined ? code : t(`traffic.error.${error}`);
}
