/** Shows how many log lines match, and whether the Elasticsearch cluster has all of them. */
import type { LogsAnswer } from '../../../../protocol/addons/logs.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { healthStatus } from '../elasticsearch/health-status.ts';
import css from './logs.module.css';

/** How many lines fit, and whether the cluster that was asked has all of them. */
export function ResultSummary({ answer }: { readonly answer: LogsAnswer }) {
  const t = useText();
  const { total, health, missing } = answer;
  return (
    <p className={css.note}>
      <b>{t('discover.total', { n: total })}</b>
      <StatusGlyph status={healthStatus(health)} word={t(`discover.health.${health}`)} size={14} />
      {missing.length > 0 && <span role="status">{t('discover.lost', { names: missing.join(', ') })}</span>}
    </p>
  );
}
