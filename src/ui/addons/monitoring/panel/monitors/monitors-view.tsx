import './texts.ts';
import type {
  SelectorChain,
  Gate,
  GateName,
} from '../../../../../protocol/addons/prometheus-operator/chain.ts';
import type { MetricsTarget } from '../../../../../protocol/addons/metrics.ts';
import { useText } from '../../../../kit/i18n.ts';
import { StatusShape } from '../../../../kit/status-glyph.tsx';
import { useThrottledAtPlayhead } from '../../../../session/hooks.ts';
import { selectorChainsAt } from './selector-chains.ts';
import css from './monitors.module.css';

const GATES: readonly GateName[] = ['monitor', 'service', 'pods', 'port'];

interface MonitorsViewProps {
  readonly targets: readonly MetricsTarget[];
  /** No Prometheus runs. */
  readonly isStopped: boolean;
}

/** Four selectors stand between a Prometheus and a target. Each says how many come through; where none does, what it looked for and what there was. */
export function MonitorsView({ targets, isStopped }: MonitorsViewProps) {
  const t = useText();
  const chains = useThrottledAtPlayhead(selectorChainsAt);
  if (chains.length === 0) return <p className={css.none}>{t('monitors.none')}</p>;
  return (
    <ul className={css.chains} aria-label={t('monitors.label')}>
      {chains.map((chain) => (
        <Row
          key={chain.monitor}
          chain={chain}
          isStopped={isStopped}
          scraped={targets.filter(({ job }) => job.startsWith(`serviceMonitor/${chain.monitor}/`)).length}
        />
      ))}
    </ul>
  );
}

interface RowProps {
  readonly chain: SelectorChain;
  readonly scraped: number;
  readonly isStopped: boolean;
}

function Row({ chain, scraped, isStopped }: RowProps) {
  const t = useText();
  const { monitor, gates, targets } = chain;
  const stopped = gates.find(({ count }) => count === 0);
  return (
    <li data-monitor={monitor} data-targets={targets}>
      <b className={css.name}>{monitor}</b>
      <ol className={css.gates}>
        {GATES.map((name) => (
          <Box key={name} name={name} gate={gates.find((gate) => gate.name === name)} />
        ))}
        <li data-state={scraped > 0 ? 'open' : 'later'}>
          <strong>{scraped}</strong>
          <span>{t('monitors.scraped')}</span>
        </li>
      </ol>
      {stopped !== undefined ? (
        <p className={css.why} data-tone="problem">
          <StatusShape status="failed" size={14} />
          {t('monitors.stopped', {
            wanted: stopped.wanted,
            there: stopped.there.join(' | ') || t('monitors.nothing'),
          })}
        </p>
      ) : (
        scraped === 0 && <p className={css.why}>{t(isStopped ? 'metrics.notRunning' : 'monitors.soon')}</p>
      )}
    </li>
  );
}

/** A gate, and what it looks for. Behind one that lets nothing through there is nothing to count. */
function Box({ name, gate }: { readonly name: GateName; readonly gate: Gate | undefined }) {
  const t = useText();
  const state = gate === undefined ? 'later' : gate.count === 0 ? 'shut' : 'open';
  return (
    <li data-state={state} data-gate={name}>
      <strong>{gate?.count ?? '–'}</strong>
      <span>{t(`monitors.gate.${name}`)}</span>
      <code title={gate?.wanted}>{gate?.wanted ?? ''}</code>
    </li>
  );
}
