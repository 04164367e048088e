/** The topic `raft`: etcd opens in place into its members, their layers or its history. */
import './texts.ts';
import { useMemo } from 'react';
import { ease, ramp } from '../../../diagram/easing.ts';
import { lerpRect, type Rect } from '../../../diagram/geometry.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { Box, Fade, Icon, Label, Place } from '../../shapes/basics.tsx';
import type { Story } from '../input/use-story.ts';
import type { Places } from '../model/anchors.ts';
import { type StoryFrame, visibilityOf } from '../model/story-frame.ts';
import type { ShotOf } from '../model/topic.ts';
import { ETCD, KUBECTL, type Topology } from '../model/topology.ts';
import { HistoryBars } from './layers/history.tsx';
import { Links } from './layers/links.tsx';
import { Logs } from './layers/logs.tsx';
import { MemberLayers } from './layers/member-layers.tsx';
import { Members, Quorum } from './layers/members.tsx';
import { Rejection } from './layers/rejection.tsx';
import { Votes } from './layers/votes.tsx';
import { areasOf, AVATAR_X, NARROW_AXIS_END, panelOf, rowsOf, SCALE } from './layout.ts';
import { historyAt } from './model/history.ts';
import { motionOf, poseAt } from './model/motion.ts';
import { raftStepOf } from './model/raft-step.ts';

const ZOOM_MAX = 3.6;
/** The share of a step after which the motion begins, when etcd first has to open, change its form, or neither. */
const START = { opening: 0.45, form: 0.15, same: 0.03 } as const;

const membersOf = ({ components }: Topology) => components.find(({ id }) => id === ETCD)?.parts ?? [];

const shotOf: ShotOf = (storyStep, { layout, topology }) => {
  const step = raftStepOf(storyStep);
  const panel = step && panelOf(layout, rowsOf(membersOf(topology).length));
  const covered = layout.arrangement === 'wide' ? [ETCD] : [ETCD, KUBECTL];
  return panel && { cards: [ETCD], covered, ...areasOf(panel, step, layout), zoomMax: ZOOM_MAX };
};

function opennessOf({ current, previous, progress }: StoryFrame): number {
  const wasOpen = previous !== undefined && raftStepOf(previous.step) !== undefined;
  if (raftStepOf(current.step)) return wasOpen ? 1 : ease(progress, 0, START.opening);
  return wasOpen ? 1 - ease(progress, 0, 0.2) : 0;
}

function useContent(storyStep: StoryStep | undefined, { topology, layout }: Places) {
  const axisEnd = layout.arrangement === 'wide' ? undefined : NARROW_AXIS_END;
  const { trace } = useSession();
  // A step can begin before the engine has computed its hold.
  const standUs = useAtPlayhead(({ frontierUs }) => Math.min(frontierUs, storyStep?.standUs ?? 0));
  return useMemo(() => {
    const step = storyStep && raftStepOf(storyStep);
    if (!storyStep || !step) return undefined;
    const [ids, { atUs }] = [membersOf(topology), storyStep];
    if (step.form !== 'history') return { step, motion: motionOf(trace, ids, { atUs, standUs }, step) };
    return {
      step,
      axisEnd,
      history: [historyAt(trace, ids, Math.floor(atUs)), historyAt(trace, ids, standUs)] as const,
    };
  }, [trace, storyStep, standUs, topology, axisEnd]);
}

type StepContent = ReturnType<typeof useContent>;

interface ContentProps {
  readonly content: NonNullable<StepContent>;
  readonly progress: number;
}

function Content({ content: { step, motion, history, axisEnd }, progress }: ContentProps) {
  if (history) return <HistoryBars {...{ history, progress, axisEnd }} hasV2={step.parts.includes('v2')} />;
  const pose = poseAt(motion, progress);
  const hasQuorum = step.parts.includes('quorum');
  return (
    <>
      <Links pose={pose} named={step.links} />
      <Members pose={pose} showsTimers={step.parts.includes('timers')} />
      {step.form === 'logs' ? <Logs pose={pose} object={step.object} isShort={hasQuorum} /> : null}
      {step.form === 'layers' ? <MemberLayers pose={pose} object={step.object} /> : null}
      <Votes pose={pose} hasTally={!hasQuorum} />
      <Rejection pose={pose} />
      {hasQuorum && <Quorum pose={pose} />}
    </>
  );
}

interface TransitionProps {
  readonly current: StepContent;
  readonly previous: StepContent;
  readonly progress: number;
}

/** The previous step fades out over this step's first frames. In the same form, only its trails differ. */
function Transition({ current, previous, progress }: TransitionProps) {
  if (!current) return previous && <Content content={previous} progress={1} />;
  const isSame = previous?.step.form === current.step.form;
  const start = !previous ? START.opening : isSame ? START.same : START.form;
  const swap = previous ? ease(progress, 0, START.form) : 1;
  return (
    <>
      {previous && (
        <Fade opacity={1 - ramp(swap, isSame ? 0.5 : 0, 1)}>
          <Content content={previous} progress={1} />
        </Fade>
      )}
      <Fade opacity={ramp(swap, 0, isSame ? 0.5 : 1)}>
        <Content content={current} progress={ramp(progress, start, 1)} />
      </Fade>
    </>
  );
}

function Layer({ story, places }: { readonly story: Story; readonly places: Places }) {
  const { layout, topology } = places;
  // Other steps do not render this layer in every frame.
  const frame = useAtPlayhead(() => {
    const now = story();
    return now?.current.area || now?.previous?.area ? now : undefined;
  });
  const current = useContent(frame?.current.step, places);
  const previous = useContent(frame?.previous?.step, places);
  const panel = panelOf(layout, rowsOf(membersOf(topology).length));
  if (!frame || !panel || !(current ?? previous)) return null;
  const openness = opennessOf(frame);
  return (
    <Fade opacity={1 - visibilityOf(frame, ETCD)}>
      <g pointerEvents="all" data-subject={ETCD}>
        <Box
          box={lerpRect(layout.cards.get(ETCD) as Rect, panel, openness)}
          radius={10}
          fill="var(--s2)"
          stroke="var(--line2)"
          strokeWidth={0.7}
        />
      </g>
      <Fade opacity={ramp(openness, 0.4, 1)}>
        <Place at={panel} scale={SCALE}>
          <Icon icon={iconOf('etcd')} x={AVATAR_X} y={30} size={24} />
          <Label x={AVATAR_X + 22} y={30} size={25} weight={600}>
            etcd
          </Label>
          <Transition {...{ current, previous }} progress={frame.progress} />
        </Place>
      </Fade>
    </Fade>
  );
}

export const RAFT_TOPIC = { shotOf, Layer };
