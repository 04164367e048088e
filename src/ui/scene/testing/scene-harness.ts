/** Runs an example on the real engine, and draws its scene without a browser. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Rect } from '../../diagram/geometry.ts';
import { type Locale, translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import { type Frame, frameOf } from '../frame.ts';
import { NodeReader } from '../model/node-reader.ts';
import { Picture } from '../picture.tsx';
import { cameraAt } from '../shots.ts';
import type { Motion } from '../story/motion.ts';
import { PodStory } from '../story/pod-story.ts';
import { Timeline } from '../timeline.ts';
import { LATER_IN_US, type SceneExample } from './examples.ts';

export interface PlayedScene {
  readonly trace: TraceWindow;
  readonly story: PodStory;
  readonly motions: readonly Motion[];
  readonly frameAt: (us: number, locale?: Locale) => Frame;
}

export function playScene(
  { preset, setup, files, line, fault, later }: SceneExample,
  seed = 1,
  spanInUs = 10_000_000,
): PlayedScene {
  const { trace, act, runTo } = openStoryHarness(seed, preset);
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
  const story = new PodStory([...keys].at(-1) ?? '');
  const motions = story.motions(trace);
  const reader = new NodeReader();
  const frameAt = (us: number, locale: Locale = 'en'): Frame => {
    const timeline = new Timeline(motions, us);
    const nodes = reader.read(trace, timeline, us);
    const input = {
      timeline,
      nodes,
      t: translatorFor(locale),
      colours: appColoursOf(trace),
      alternative: null,
    };
    const frame = frameOf({ ...input, runtimeOf: () => 'containerd' });
    if (frame === undefined) throw new Error(`No Pod was created by "${line}".`);
    return frame;
  };
  return { trace, story, motions, frameAt };
}

const cameraOf = ({ timeline, ownNode }: Frame): Rect => cameraAt(timeline, ownNode?.box);

const markupOf = (frame: Frame): string =>
  renderToStaticMarkup(
    createElement('svg', null, createElement(Picture, { frame, visible: cameraOf(frame) })),
  );

/** The elements that a frame draws, with rounded numbers and without empty groups. */
export function shapesOf(frame: Frame): readonly string[] {
  const emptyGroup = /<g[^>]*><\/g>/g;
  let markup = markupOf(frame).replaceAll(/-?\d+\.\d+(?:e-\d+)?/g, (number) =>
    String(Math.round(Number(number) * 100) / 100),
  );
  while (markup.search(emptyGroup) >= 0) markup = markup.replaceAll(emptyGroup, '');
  return markup.split('<');
}

/** The texts that a frame draws. */
export const textsOf = (frame: Frame): readonly string[] =>
  [...markupOf(frame).matchAll(/<text[^>]*>(.*?)<\/text>/g)].map(([, text = '']) =>
    text.replaceAll(/<[^>]*>/g, ''),
  );
