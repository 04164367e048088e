import type { ViewState, SchedulerDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useViewState } from '../../session/hooks.ts';
import { Cycles } from './cycles.tsx';
import { DecisionTable } from './decision-table.tsx';
import { Queues } from './queues.tsx';
import css from './scheduler-xray.module.css';
import { decisionSoFar, decisionProgressAt } from './story-model.ts';
import { WhyNot } from './why-not.tsx';

export function schedulerDetailOf(viewState: ViewState | undefined): SchedulerDetail | undefined {
  return viewState?.detail.kind === 'kube-scheduler' ? viewState.detail : undefined;
}

/** The scheduler from inside: its three queues, the two cycles with their extension points, and the last decision, node by plugin. */
export function SchedulerXray({ part }: { readonly part: string }) {
  const t = useText();
  const detail = schedulerDetailOf(useViewState(part));
  if (!detail) return <p className="t3">{t('xray.stopped')}</p>;
  return (
    <div className={css.whole}>
      <Queues detail={detail} />
      <div className={css.main}>
        <Cycles part={part} detail={detail} />
        {detail.cycle?.isDeciding ? (
          <UnderWay pod={`pods/${detail.cycle.pod}`} />
        ) : detail.decision ? (
          <>
            <DecisionTable decision={detail.decision} />
            <WhyNot decision={detail.decision} />
          </>
        ) : (
          <p className={css.none}>{t('xray.scheduler.none')}</p>
        )}
      </div>
    </div>
  );
}

/** A decision that is being made: what the playhead has reached of it. */
function UnderWay({ pod }: { readonly pod: string }) {
  const decision = useAtPlayhead((trace, us) => {
    const shown = decisionProgressAt(trace, pod, us);
    return shown && decisionSoFar(shown);
  });
  return decision ? <DecisionTable decision={decision} /> : null;
}
