import type { ViewState, SchedulerDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import { useAtPlayhead, useViewState } from '../../session/hooks.ts';
import { useIsGuided } from '../frame/frame.tsx';
import { InScene } from '../frame/in-scene.tsx';
import { useXrayView, XrayViewSwitch } from '../frame/view-switch.tsx';
import { Cycles } from './cycles.tsx';
import { DecisionTable } from './decision-table.tsx';
import { Queues } from './queues.tsx';
import css from './scheduler-xray.module.css';
import { decisionSoFar, decisionProgressAt } from './story-model.ts';
import { WhyNot } from './why-not.tsx';

export function schedulerDetailOf(viewState: ViewState | undefined): SchedulerDetail | undefined {
  return viewState?.detail.kind === 'kube-scheduler' ? viewState.detail : undefined;
}

const VIEWS = ['placement', 'details'] as const;
const GUIDED_VIEWS = ['queues', 'decision', 'placement'] as const;

/** The scheduler's queues, its two cycles and its last decision. Lessons and Present split these into two views. */
export function SchedulerXray({ part }: { readonly part: string }) {
  const t = useText();
  const detail = schedulerDetailOf(useViewState(part));
  const isGuided = useIsGuided();
  const views = isGuided ? GUIDED_VIEWS : VIEWS;
  const view = useXrayView<(typeof views)[number]>(views);
  if (!detail) return <p className="t3">{t('xray.stopped')}</p>;
  const { decision } = detail;
  return (
    <>
      <XrayViewSwitch<typeof view>
        views={views}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : `xray.scheduler.view.${id}`)}
      />
      <InScene
        pictures={
          view === 'placement' && decision
            ? [showForm('placement', `pods/${decision.pod}`, { flags: ['with:verdicts'] })]
            : []
        }
      >
        {isGuided ? (
          <div className={css.guided}>
            {view === 'queues' ? (
              <>
                <Queues detail={detail} />
                <Cycles part={part} detail={detail} />
              </>
            ) : (
              <LastDecision detail={detail} />
            )}
          </div>
        ) : (
          <div className={css.whole}>
            <Queues detail={detail} />
            <div className={css.main}>
              <Cycles part={part} detail={detail} />
              <LastDecision detail={detail} />
            </div>
          </div>
        )}
      </InScene>
    </>
  );
}

function LastDecision({ detail }: { readonly detail: SchedulerDetail }) {
  const t = useText();
  if (detail.cycle?.isDeciding) return <UnderWay pod={`pods/${detail.cycle.pod}`} />;
  if (!detail.decision) return <p className={css.none}>{t('xray.scheduler.none')}</p>;
  return (
    <>
      <DecisionTable decision={detail.decision} />
      <WhyNot decision={detail.decision} />
    </>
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
