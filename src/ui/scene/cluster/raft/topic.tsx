/** The topic `raft`: etcd opens in place into its members, their layers or its history. */
import { useMemo } from 'react';
import { ease, ramp } from '../../../diagram/easing.ts';
import { bottomOf, boundsOf, inflate, rect } from '../../../diagram/geometry.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { Box, Fade, Icon, Label } from '../../shapes/basics.tsx';
import type { Topic, TopicProps } from '../model/topic.ts';
import { APISERVER, ETCD, type Topology } from '../model/topology.ts';
import { HistoryBars } from './layers/history.tsx';
import { Links } from './layers/links.tsx';
import { Logs } from './layers/logs.tsx';
import { MemberLayers } from './layers/member-layers.tsx';
import { Members, Quorum } from './layers/members.tsx';
import { Rejection } from './layers/rejection.tsx';
import { Votes } from './layers/votes.tsx';
import { AVATAR_X, NARROW_AXIS_END, narrowAreasOf, panelOf, PORT_X, rowsOf, WIRE_LENGTH } from './layout.ts';
import { historyAt } from './model/history.ts';
import { motionOf, poseAt } from './model/motion.ts';
import { raftStepOf } from './model/raft-step.ts';
import './texts.ts';

/** The share of a step after which the motion begins, when etcd first has to open, change its form, or neither. */
const START = { opening: 0.45, form: 0.15, same: 0.03 } as const;

const membersOf = ({ components }: Topology) => components.find(({ id }) => id === ETCD)?.parts ?? [];

const planOf: Topic['planOf'] = (storyStep, { topology, isNarrow }) => {
  const step = raftStepOf(storyStep);
  if (step === undefined) return undefined;
  const panel = panelOf(rowsOf(membersOf(topology).length));
  if (isNarrow) return { cards: [ETCD], side: 'none', ...narrowAreasOf(panel, step) };
  // Beside the histories, the card may list its replicas.
  const height = step.parts.includes('v2') ? 84 : 56;
  const apiserver = rect(PORT_X - 300, bottomOf(panel) + WIRE_LENGTH, 400, height);
  return {
    cards: [ETCD],
    side: 'right',
    area: inflate(boundsOf([panel, apiserver]), 2),
    opens: { [ETCD]: panel },
    slots: { [APISERVER]: apiserver },
  };
};

function useContent(storyStep: StoryStep | undefined, { topology, isNarrow }: TopicProps) {
  const axisEnd = isNarrow ? NARROW_AXIS_END : undefined;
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

function View(props: TopicProps) {
  const [current, previous] = [useContent(props.step, props), useContent(props.previous, props)];
  const panel = panelOf(rowsOf(membersOf(props.topology).length));
  return (
    <>
      <g data-subject={ETCD}>
        <Box box={panel} radius={14} fill="var(--s2)" stroke="var(--line2)" strokeWidth={1.5} />
      </g>
      <path d={`M${PORT_X} ${panel.height}v${WIRE_LENGTH}`} stroke="var(--line2)" strokeWidth={2} />
      <Icon icon={iconOf('etcd')} x={AVATAR_X} y={30} size={24} />
      <Label x={AVATAR_X + 22} y={30} size={25} weight={600}>
        etcd
      </Label>
      <Transition {...{ current, previous }} progress={props.progress} />
    </>
  );
}

export const RAFT_TOPIC: Topic = { planOf, View };
