import type { MetricsAnswer, MetricsTarget } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { formatDuration } from '../../../kit/template.ts';
import css from './metrics.module.css';
import { Notice } from '../../../widgets/server-query/query-panel.tsx';

const STATUS = { up: 'ready', down: 'failed', unknown: 'unknown' } as const;

/** Whom Prometheus asks for metrics, and who has answered last. */
export function TargetsView({ targets, targetCount, atUs }: MetricsAnswer) {
  const t = useText();
  const ago = ({ scrapedAtUs }: MetricsTarget) =>
    scrapedAtUs < 0 ? '–' : t('metrics.ago', { time: formatDuration(Math.max(0, atUs - scrapedAtUs)) });
  if (targets.length === 0) return <Notice>{t('metrics.noTargets')}</Notice>;
  return (
    <table className={css.table}>
      <thead>
        <tr>
          <th scope="col">{t('metrics.target')}</th>
          <th scope="col">{t('metrics.state')}</th>
          <th scope="col">{t('metrics.scraped')}</th>
          <th scope="col">{t('metrics.problem')}</th>
        </tr>
      </thead>
      <tbody>
        {targets.map((target) => (
          <tr key={`${target.job} ${target.url}`}>
            <th scope="row" title={target.url}>
              <b className={css.whole}>{target.job}</b>{' '}
              <bdi className={css.whole}>{target.labels['pod'] ?? target.labels['instance']}</bdi>
            </th>
            <td>
              <StatusGlyph status={STATUS[target.health]} word={target.health} />
            </td>
            <td>{ago(target)}</td>
            <td className={css.long}>{target.error}</td>
          </tr>
        ))}
      </tbody>
      {targetCount > targets.length && (
        <caption>{t('query.more', { n: targetCount - targets.length })}</caption>
      )}
    </table>
  );
}
