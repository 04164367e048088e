import type { Decision, ViewState, SchedulerDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { showForm } from '../../narration/direction.ts';
import { useThrottledAtPlayhead, useViewState } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { useIsPresenting } from '../frame/frame.tsx';
import { InScene } from '../frame/in-scene.tsx';
import { useXrayView, XrayViewSwitch } from '../frame/view-switch.tsx';
import { ownPodsAt } from '../own-objects.ts';
import { Cycles } from './cycles.tsx';
import { DecisionTable } from './decision-table.tsx';
import { Queues } from './queues.tsx';
import css from './scheduler-xray.module.css';
import { WhyNot } from './why-not.tsx';
import { waitingTextOf } from '../waiting-text.ts';

function schedulerDetailOf(viewState: ViewState | undefined): SchedulerDetail | undefined {
  return viewState?.detail.kind === 'kube-scheduler' ? viewState.detail : undefined;
}

/** The latest decision about the newest of the user's Pods that has one. */
function ownDecisionAt(trace: TraceWindow, us: number): Decision | null {
  for (const pod of ownPodsAt(trace, us)) {
    const cycle = schedulingCyclesOf(trace, pod).findLast(({ decision }) => decision.startedAtUs <= us);
    if (cycle !== undefined) return cycle.decision;
  }
  return null;
}

const VIEWS = ['placement', 'details'] as const;
const PRESENTED_VIEWS = ['queues', 'decision', 'placement'] as const;

/** The scheduler's queues, its two cycles and its last decision. Present splits these into two views. */
export function SchedulerXray({ part }: { readonly part: string }) {
  const t = useText();
  const viewState = useViewState(part);
  const detail = schedulerDetailOf(viewState);
  const own = useThrottledAtPlayhead(ownDecisionAt);
  const isPresenting = useIsPresenting();
  const views = isPresenting ? PRESENTED_VIEWS : VIEWS;
  const view = useXrayView<(typeof views)[number]>(views);
  const waiting = viewState && waitingTextOf(viewState);
  const status = waiting ? t.say(waiting) : t(detail ? 'xray.works' : 'xray.stopped');
  if (!detail) return <p className="t3">{status}</p>;
  const decision = own ?? detail.decision;
  return (
    <>
      <XrayViewSwitch<typeof view>
        views={views}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : `xray.scheduler.view.${id}`)}
      />
      <InScene
        pictures={
          view === 'placement' && decision
            ? [showForm('placement', `pods/${decision.pod}`, { flags: ['with:verdicts', 'with:state'] })]
            : []
        }
      >
        {isPresenting ? (
          <div className={css.presented}>
            {view === 'queues' ? (
              <>
                <Queues detail={detail} status={status} />
                <Cycles part={part} detail={detail} />
              </>
            ) : (
              <LastDecision decision={decision} />
            )}
          </div>
        ) : (
          <div className={css.whole}>
            <Queues detail={detail} status={status} />
            <div className={css.main}>
              <Cycles part={part} detail={detail} />
              <LastDecision decision={decision} />
            </div>
          </div>
        )}
      </InScene>
    </>
  );
}

function LastDecision({ decision }: Pick<SchedulerDetail, 'decision'>) {
  const t = useText();
  if (!decision) return <p className={css.none}>{t('xray.scheduler.none')}</p>;
  return (
    <>
      <DecisionTable decision={decision} />
      <WhyNot decision={decision} />
    </>
  );
}
