/** Runs an example on the real engine, and reads its Pod's path. */

import type { Size } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { openStoryHarness, type StoryHarness } from '../../narration/story/testing/story-harness.ts';
import { type PodStep, PodStory } from '../../story/pod-story.ts';
import { LATER_IN_US, type SceneExample } from './examples.ts';

/** What the top bar and the player leave of each screen. */
export const CANVASES = {
  laptop: { width: 1280, height: 530 },
  phone: { width: 390, height: 594 },
  smallPhone: { width: 360, height: 390 },
  sidewaysPhone: { width: 544, height: 338 },
  tablet: { width: 768, height: 815 },
} as const satisfies Readonly<Record<string, Size>>;

export interface PlayedScene extends Pick<StoryHarness, 'trace' | 'roster'> {
  readonly stepsIn: (t: Translate) => readonly PodStep[];
}

export function playScene(
  { preset, setup, files, line, fault, later }: SceneExample,
  spanInUs = 10_000_000,
): PlayedScene {
  const { trace, roster, act, runTo } = openStoryHarness(1, preset);
  act({ kind: 'kubectl', session: 't1', line: setup, files });
  runTo(trace.frontierUs + 8_000_000);
  if (fault !== undefined) act({ kind: 'fault', fault });
  act({ kind: 'kubectl', session: 't1', line, files });
  if (later !== undefined) {
    runTo(trace.frontierUs + LATER_IN_US);
    act(later);
  }
  runTo(trace.frontierUs + spanInUs);
  const keys = new Set(
    trace.objectWrites.map(({ key }) => key).filter((key) => key.startsWith('pods/default/web')),
  );
  return { trace, roster, stepsIn: (t) => new PodStory([...keys].at(-1) ?? '', t).storySteps(trace) };
}
