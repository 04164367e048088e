/** The topic `packet`: the nodes open, and a request is followed through their kernels. */
import { useMemo } from 'react';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useSession } from '../../../session/hooks.ts';
import type { Topic, TopicProps } from '../model/topic.ts';
import { cardOfNode } from '../model/topology.ts';
import { narrowShotOf } from './model/narrow-shot.ts';
import { isMode, packetStepOf } from './model/packet-step.ts';
import { areaOf, boxOf, stageOf, lookupBoxOf } from './model/stage.ts';
import { PacketScene } from './packet-scene.tsx';
import './texts.ts';

const planOf: Topic['planOf'] = (storyStep, { trace, topology, isNarrow }) => {
  const step = packetStepOf(trace, storyStep.recalled ?? storyStep);
  if (step === undefined || topology.machines.length === 0) return undefined;
  const stage = stageOf(step, topology, isNarrow);
  const area = areaOf(step, stage);
  if (isNarrow) return { cards: [], side: 'none', ...narrowShotOf(step, stage, area) };
  return {
    cards: [],
    side: 'left',
    area,
    opens: Object.fromEntries(
      stage.rows.map((row) => [cardOfNode(row.node), isMode(step.part) ? lookupBoxOf(stage) : boxOf(row)]),
    ),
  };
};

function usePacketStep(storyStep: StoryStep | undefined) {
  const { trace } = useSession();
  return useMemo(() => storyStep && packetStepOf(trace, storyStep.recalled ?? storyStep), [trace, storyStep]);
}

function View(props: TopicProps) {
  const [step, previous] = [usePacketStep(props.step), usePacketStep(props.previous)];
  return (
    step && <PacketScene {...props} {...{ step, previous }} storyStep={props.step.recalled ?? props.step} />
  );
}

export const PACKET_TOPIC: Topic = { planOf, View };
