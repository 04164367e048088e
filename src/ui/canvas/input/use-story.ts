/** Plays the captioned steps as motions while the scene is on the page. */
import { useEffect, useMemo } from 'react';
import { useSession } from '../../session/hooks.ts';
import { hasCaption } from '../../cluster-model/steps/caption-focus.ts';
import { type StoryFrame, storyReader } from '../../cluster-model/steps/story-frame.ts';
import type { Topology } from '../../cluster-model/components/topology.ts';

const MOTION_IN_SECONDS = 1.6;

/** The frame at the playhead. Undefined where no step is shown, or where steps pass too quickly to follow. */
export type Story = () => StoryFrame | undefined;

export function useStory(topology: Topology): Story {
  const session = useSession();
  useEffect(() => session.playhead.playMotions(MOTION_IN_SECONDS), [session]);
  return useMemo(() => {
    const read = storyReader({ trace: session.trace, topology });
    return () => {
      const { state, playhead } = session;
      const isFollowed = hasCaption(state) && state.compare === null && !playhead.isLive;
      return isFollowed ? read(session.storySteps, playhead.us) : undefined;
    };
  }, [session, topology]);
}
