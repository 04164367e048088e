/** The topic `packet`: the nodes open, and a request is followed through their kernels. */
import './texts.ts';
import { useMemo } from 'react';
import { ease } from '../../../diagram/easing.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import type { Story } from '../input/use-story.ts';
import type { Places } from '../model/anchors.ts';
import type { StepCards } from '../model/story-frame.ts';
import type { ShotOf } from '../model/topic.ts';
import { APISERVER, cardOfNode } from '../model/topology.ts';
import { narrowShotOf } from './model/narrow-shot.ts';
import { packetStepOf, partOf } from './model/packet-step.ts';
import { areaOf, stageOf } from './model/stage.ts';
import { OPENING, PacketScene } from './packet-scene.tsx';

const shotOf: ShotOf = (storyStep, { trace, layout, topology }) => {
  const step = packetStepOf(trace, storyStep);
  if (step === undefined || topology.machines.length === 0) return undefined;
  const stage = stageOf(step, layout, topology);
  const watched = step.part === 'rules' || step.part === 'policy' ? [APISERVER] : [];
  const area = areaOf(step, stage, layout);
  return {
    cards: [...watched, ...stage.rows.map(({ node }) => cardOfNode(node))],
    ...(stage.isNarrow ? narrowShotOf(step, stage, area) : { area }),
  };
};

const isOpenIn = (cards: StepCards | undefined): boolean =>
  cards?.area !== undefined && partOf(cards.step) !== undefined;

function usePacketStep(storyStep: StoryStep | undefined) {
  const { trace } = useSession();
  return useMemo(() => storyStep && packetStepOf(trace, storyStep), [trace, storyStep]);
}

function Layer({ story, places }: { readonly story: Story; readonly places: Places }) {
  // Other steps do not render this layer in every frame.
  const frame = useAtPlayhead(() => {
    const now = story();
    return isOpenIn(now?.current) || isOpenIn(now?.previous) ? now : undefined;
  });
  const [step, previous] = [usePacketStep(frame?.current.step), usePacketStep(frame?.previous?.step)];
  if (frame === undefined) return null;
  const opening = ease(frame.progress, 0, OPENING);
  if (step !== undefined)
    return (
      <PacketScene
        {...{ step, previous, places }}
        storyStep={frame.current.step}
        progress={frame.progress}
        openness={previous ? 1 : opening}
      />
    );
  if (previous === undefined || frame.previous === undefined || opening === 1) return null;
  return (
    <PacketScene
      step={previous}
      {...{ previous, places }}
      storyStep={frame.previous.step}
      progress={1}
      openness={1 - opening}
    />
  );
}

/** True while the opened nodes stand in for the closed ones. */
export function useHasOpenNodes(story: Story): boolean {
  return useAtPlayhead(() => {
    const frame = story();
    return isOpenIn(frame?.current) && (isOpenIn(frame?.previous) || (frame?.progress ?? 0) > OPENING / 2);
  });
}

export const PACKET_TOPIC = { shotOf, Layer };
