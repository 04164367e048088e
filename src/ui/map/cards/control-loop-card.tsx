/** The card for kube-scheduler and kube-controller-manager. */
import { memo } from 'react';
import type { ControllerManagerDetail, ViewState, SchedulerDetail } from '../../../protocol/view-state.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { iconOf, PartIcon } from '../../kit/part-icon.tsx';
import { useAtPlayhead, useViewState } from '../../session/hooks.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { pointAtInstant } from '../../scene/cluster/model/stage-view.ts';
import { Card, FaultMark } from './card.tsx';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import css from './control-loop-card.module.css';
import { shortWaitLabel } from './wait-label.ts';
import { viewStateDetailOf } from '../../scene/cluster/model/view-state-detail.ts';
import { usePartFault, useShownPart } from '../../scene/cluster/input/use-part.ts';

/** scheduler and controller-manager: what is queued, what is worked on, what they wait for. */
export const ControlLoopCard = memo(function LoopCard({ data }: CardProps) {
  const t = useText();
  const shown = useShownPart(data.node.parts);
  const viewState = useViewState(shown);
  const fault = usePartFault(shown);
  const scheduler = viewStateDetailOf(viewState, 'kube-scheduler');
  const manager = viewStateDetailOf(viewState, 'kube-controller-manager');
  const point = useAtPlayhead((_, us) =>
    scheduler?.cycle ? pointAtInstant(scheduler.cycle.points, us) : '',
  );
  const says = scheduler
    ? schedulerSummary(t, scheduler, viewState, point)
    : managerSummary(t, manager, viewState);
  const leads = (scheduler ?? manager)?.leader ?? false;
  const compact = data.form === 'compact';
  return (
    <Card
      parts={data.node.parts}
      shown={shown}
      label={`${data.node.title}, ${says.join(', ')}`}
      className={css.loop}
    >
      <div className={card.title}>
        <PartIcon kind={data.node.kind} />
        <span className="type-card">{data.node.title}</span>
        <span className={card.end}>
          {fault ? <FaultMark fault={fault} /> : leads && !compact && <Lease />}
        </span>
      </div>
      <div className={`${css.says} ${card.clip}`}>{(compact ? says.slice(-1) : says).join(' · ')}</div>
    </Card>
  );
});

function Lease() {
  const t = useText();
  const Key = iconOf('lease');
  return (
    <span className={css.lease}>
      <Key size={13} strokeWidth={1.75} aria-hidden />
      {t('canvas.loop.lease')}
    </span>
  );
}

function schedulerSummary(
  t: Translate,
  detail: SchedulerDetail,
  viewState: ViewState | undefined,
  point: string,
): readonly string[] {
  const counts = [
    t('canvas.loop.active', { n: detail.active.length }),
    t('canvas.loop.backoff', { n: detail.backoff.length }),
  ];
  if (detail.unschedulable.length > 0)
    counts.push(t('canvas.loop.unschedulable', { n: detail.unschedulable.length }));
  if (detail.cycle)
    return [...counts.slice(0, 1), t('canvas.loop.cycle', { pod: nameOf(detail.cycle.pod), point })];
  const binding = detail.binding[0];
  if (binding)
    return [
      ...counts.slice(0, 1),
      t('canvas.loop.binding', { pod: nameOf(binding.pod), node: binding.node }),
    ];
  const waits = shortWaitLabel(t, viewState?.waitingFor);
  return waits === '' ? counts : [...counts, waits];
}

function managerSummary(
  t: Translate,
  detail: ControllerManagerDetail | undefined,
  viewState: ViewState | undefined,
): readonly string[] {
  if (!detail) return [shortWaitLabel(t, viewState?.waitingFor)];
  const loops = t('canvas.loop.loops', { n: detail.controllers.length });
  const working = detail.controllers.find((controller) => controller.working !== '');
  if (working)
    return [loops, t('canvas.loop.working', { controller: working.name, key: nameOf(working.working) })];
  const queued = detail.controllers.reduce((sum, controller) => sum + controller.queue.length, 0);
  if (queued > 0) return [loops, t('canvas.loop.queued', { n: queued })];
  return [loops, detail.leader ? t('canvas.loop.quiet') : shortWaitLabel(t, viewState?.waitingFor)];
}

const NAME_MAX = 13;

/** A Pod's name without its namespace. */
const nameOf = (key: string): string => shortName(key.split('/').at(-1) ?? key, NAME_MAX);
