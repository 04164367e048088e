/** kube-apiserver: its gates, the hub where all requests meet, and its replicas. */
import { IdCard, KeyRound, ListChecks } from 'lucide-react';
import { memo } from 'react';
import type { PartId } from '../../../../protocol/ids.ts';
import { point, rect, rectAround } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { clientsAt, isSending } from '../../../trace/traffic/responses.ts';
import { GATE_XS } from '../../layout.ts';
import { Box, Icon, Label, mix } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { usePartFault, useShownPart } from '../input/use-part.ts';
import type { Story } from '../input/use-story.ts';
import { type ClusterLayout, onRail } from '../layout.ts';
import { withoutRepeats } from '../model/anchors.ts';
import { type Detail, isClose } from '../model/detail.ts';
import { pointAtInstant, railRequest } from '../model/stage-view.ts';
import { hopOf } from '../model/story-frame.ts';
import { viewStateDetailOf } from '../model/view-state-detail.ts';
import { Chip, type Note } from './card.tsx';
import { ComponentCard, type ComponentProps, Replicas, useShowsReplicas } from './component.tsx';
import { PartTarget } from './target.tsx';

const GATES = [
  { name: 'authentication', icon: IdCard, stages: ['authentication'] },
  { name: 'authorization', icon: KeyRound, stages: ['authorization'] },
  {
    name: 'admission',
    icon: ListChecks,
    stages: ['mutating-admission', 'validation', 'validating-admission'],
  },
] as const;

const GATES_PASSED: Readonly<Record<string, number>> = {
  audit: 1,
  'priority-and-fairness': 1,
  authorization: 1,
  'decode-and-default': 2,
  'mutating-admission': 2,
  validation: 2,
  'validating-admission': 2,
  registry: 3,
  etcd: 3,
};

/** The stage of the selected request, or of the oldest one that is not background traffic. */
function stageAt(trace: TraceWindow, us: number, part: PartId, selectedHop: number): string {
  const requests = viewStateDetailOf(trace.viewStateAt(part, us), 'kube-apiserver')?.requests ?? [];
  const request = railRequest(
    requests,
    trace.hopById(selectedHop)?.exchange ?? 0,
    (id) => trace.hopById(id)?.background ?? true,
  );
  return pointAtInstant(request?.stages ?? [], us);
}

const isPacketSubject = (key: string): boolean => key.startsWith('packet:');

/** While users send requests, the count shows that none of them passes the control plane. */
function useUserRequestsNote(story: Story): Note | undefined {
  const t = useText();
  const { sent, here } = useThrottledAtPlayhead(userRequestsAt);
  // A packet's path shows only the card's edge, and names the card there.
  const isCropped = useAtPlayhead(() => story()?.current.step.subjects?.some(isPacketSubject) === true);
  return sent === 0 || isCropped
    ? undefined
    : { text: t('traffic.hereShort', { n: here, of: sent }), colour: 'var(--t3)' };
}

function userRequestsAt(trace: TraceWindow, us: number) {
  const clients = clientsAt(trace, us);
  const sent = isSending(clients) ? clients.sent : 0;
  return { sent, here: sent === 0 ? 0 : trace.traffic.strayCount(trace.traffic.sinceUs(us), us) };
}

/** Offsets from the hub. The compact card is smaller, and has room for the name of only one gate. */
const OFFSETS = {
  wide: { balancer: point(20, 34), stageY: 58, gateY: 41, namesGates: true },
  compact: { balancer: point(2, 14), stageY: 37, gateY: 37, namesGates: false },
} as const;

const offsetsOf = ({ arrangement }: ClusterLayout) => OFFSETS[arrangement === 'compact' ? 'compact' : 'wide'];

const namesGatesAt = (layout: ClusterLayout, detail: Detail, isLive: boolean): boolean =>
  (detail.isOpen || !isLive) && isClose(detail) && offsetsOf(layout).namesGates;

interface ApiserverProps extends ComponentProps {
  readonly layout: ClusterLayout;
  readonly balancer: PartId | undefined;
  readonly story: Story;
}

export const Apiserver = memo(function Apiserver({ layout, balancer, story, ...props }: ApiserverProps) {
  const { component, detail } = props;
  const { hub, links } = layout;
  const offsets = offsetsOf(layout);
  const t = useText();
  const part = useShownPart(component.parts);
  const isLive = useSessionState((state) => state.pace === 'live');
  const selectedHop = useSessionState(({ selection }) =>
    selection?.kind === 'hop' ? Number(selection.id) : 0,
  );
  const stage = useAtPlayhead((trace, us) => {
    // While a step is about something else, another request's stage would distract from it.
    const { step, cards } = story()?.current ?? {};
    const isElsewhere =
      step !== undefined &&
      cards?.size !== 0 &&
      (hopOf(trace, step) !== undefined || !cards?.has(component.id));
    return isLive || (isElsewhere && selectedHop === 0) ? '' : stageAt(trace, us, part, selectedHop);
  });
  const showsReplicas = useShowsReplicas(props);
  const requestsNote = useUserRequestsNote(story);
  const balancerFault = usePartFault(balancer ?? '');
  const balancerText = balancerFault
    ? t('canvas.api.balancerFault', { fault: t(`canvas.fault.${balancerFault}`) })
    : t('canvas.api.balancer');
  const balancerBox = rect(hub.x + offsets.balancer.x, hub.y + offsets.balancer.y, 30, 28);
  const rails = new Set([...links.values()].map(({ rail }) => routeThrough(withoutRepeats(rail)).pathTo(1)));
  const stageCode = `canvas.stage.${stage}`;
  const stageName = t.has(stageCode) ? t.say({ code: stageCode }) : stage;
  const namesGates = namesGatesAt(layout, detail, isLive);
  const isAtGate = GATES.some(({ stages }) => stages.some((one) => one === stage));
  return (
    <>
      <ComponentCard
        {...props}
        showsReplicas={showsReplicas}
        note={
          balancerFault ? { text: balancerText, colour: FAILED } : showsReplicas ? undefined : requestsNote
        }
        description={stageName}
      >
        <path d={[...rails].join('')} stroke="var(--line2)" strokeWidth={1.5} />
        <circle cx={hub.x} cy={hub.y} r={5} fill="var(--s2)" stroke="var(--line3)" strokeWidth={1.5} />
        {stage !== '' && !isAtGate && (
          <Label
            x={onRail(layout, GATE_XS[1]).x}
            y={hub.y + offsets.stageY}
            size={isClose(detail) ? 13 : 15}
            anchor="middle"
            fill="var(--now)"
          >
            {stageName}
          </Label>
        )}
        {GATES.map(({ name, icon, stages }, i) => {
          const at = onRail(layout, GATE_XS[i] ?? 0);
          const isBusy = stages.some((one) => one === stage);
          const isPassed = i < (GATES_PASSED[stage] ?? 0);
          const colour = isBusy ? 'var(--now)' : isPassed ? 'var(--st-ready)' : 'var(--t2)';
          return (
            <g key={name}>
              <Box
                box={rectAround(at, 38, 50)}
                radius={6}
                fill={mix('var(--s3)', colour, isBusy ? 0.2 : 0)}
                stroke={isBusy || isPassed ? colour : 'var(--line3)'}
                strokeWidth={1.4}
              />
              <Icon icon={icon} {...at} size={20} colour={colour} />
              {(isBusy || namesGates) && !balancerFault && (
                <Label
                  x={at.x}
                  y={at.y + offsets.gateY}
                  size={isBusy && !isClose(detail) ? 15 : 13}
                  anchor="middle"
                  fill={colour}
                >
                  {t(`scene.gate.${name}`)}
                </Label>
              )}
            </g>
          );
        })}
      </ComponentCard>
      {showsReplicas && <Replicas {...props} />}
      {balancer && showsReplicas && !balancerFault && (
        <PartTarget part={balancer} box={balancerBox} label={balancerText}>
          <Chip box={balancerBox} kind="load-balancer" text="" />
        </PartTarget>
      )}
    </>
  );
});
