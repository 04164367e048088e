import type { MetricsAlert, MetricsRule } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { formatClock, formatDuration } from '../../../kit/template.ts';
import { useSession } from '../../../session/hooks.ts';
import css from './metrics.module.css';
import { seriesText } from './series-names.ts';
import { Notice } from '../../../widgets/server-query/query-panel.tsx';

const STATUS = { inactive: 'ready', pending: 'pending', firing: 'failed' } as const;

interface RulesViewProps {
  readonly rules: readonly MetricsRule[];
  /** Shows an expression as a graph. */
  readonly onQuery: (query: string) => void;
}

/** Rules with what they watch, and the alerts that are pending or firing. */
export function RulesView({ rules, onQuery }: RulesViewProps) {
  const t = useText();
  if (rules.length === 0) return <Notice>{t('metrics.noRules')}</Notice>;
  return (
    <ul className={css.rules}>
      {rules.map((rule) => (
        <li key={`${rule.group} ${rule.name} ${rule.expression}`}>
          <div className={css.rule}>
            <b>{rule.name}</b>
            <StatusGlyph status={STATUS[rule.state]} word={rule.state} />
            {rule.holdInUs > 0 && <small>{t('metrics.hold', { time: formatDuration(rule.holdInUs) })}</small>}
          </div>
          <button
            type="button"
            className={css.expression}
            title={t('metrics.showGraph')}
            onClick={() => onQuery(rule.expression)}
          >
            {rule.expression}
          </button>
          {rule.error !== '' && <p className={css.error}>{rule.error}</p>}
          {rule.alerts.map((alert) => (
            <Alert key={seriesText(alert.labels)} alert={alert} />
          ))}
        </li>
      ))}
    </ul>
  );
}

function Alert({ alert: { state, labels, annotations, activeAtUs } }: { readonly alert: MetricsAlert }) {
  const t = useText();
  const session = useSession();
  const goThere = () => {
    session.playhead.pause();
    session.playhead.seek(activeAtUs);
  };
  return (
    <div className={css.alert} data-state={state}>
      <StatusGlyph status={STATUS[state]} word={state} />
      <span title={seriesText(labels)}>{annotations['summary'] ?? seriesText(labels)}</span>
      <button type="button" className={css.link} onClick={goThere}>
        {t('metrics.since', { clock: formatClock(activeAtUs) })}
      </button>
    </div>
  );
}
