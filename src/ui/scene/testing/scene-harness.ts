/** Runs an example on the real engine, and draws its scene without a browser. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { type Viewport, viewportFor } from '../../diagram/camera.ts';
import type { Size } from '../../diagram/geometry.ts';
import { monoWidth, textWidth } from '../../diagram/text-width.ts';
import { type Locale, translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import { cameraOf } from '../close-ups.ts';
import { type Frame, frameOf } from '../frame.ts';
import { NodeReader } from '../model/node-reader.ts';
import { Picture } from '../picture.tsx';
import type { Motion } from '../story/motion.ts';
import { PodStory } from '../story/pod-story.ts';
import { Timeline } from '../timeline.ts';
import { LATER_IN_US, type SceneExample } from './examples.ts';

/** What the top bar and the player leave of each screen. */
export const CANVASES = {
  laptop: { width: 1280, height: 530 },
  phone: { width: 390, height: 594 },
  smallPhone: { width: 360, height: 390 },
  sidewaysPhone: { width: 544, height: 338 },
  tablet: { width: 768, height: 815 },
} as const satisfies Readonly<Record<string, Size>>;

export interface PlayedScene {
  readonly trace: TraceWindow;
  readonly story: PodStory;
  readonly motions: readonly Motion[];
  readonly frameAt: (us: number, locale?: Locale, canvas?: Size) => Frame;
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
  const frameAt = (us: number, locale: Locale = 'en', canvas: Size = CANVASES.laptop): Frame => {
    const timeline = new Timeline(motions, us);
    const nodes = reader.read(trace, timeline, us);
    const input = {
      timeline,
      canvas,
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

/** `textWidth` errs on the wide side by about this factor. */
const WIDTH_ERROR = 1.1;

/** The texts that lie wholly on the canvas, at this font size or larger. */
export function legibleTextsOf(frame: Frame, sizeMinInPx: number): readonly string[] {
  const { canvas } = frame;
  const viewports = [viewportFor(cameraOf(frame), canvas)];
  const texts: string[] = [];
  for (const [tag, content] of markupOf(frame).matchAll(/<\/g>|<g\b[^>]*>|<text[^>]*>(.*?)<\/text>/g)) {
    const { x, y, zoom } = viewports.at(-1) as Viewport;
    if (tag === '</g>') viewports.pop();
    else if (content === undefined) {
      const [, dx = 0, dy = 0, scale = 1] =
        /translate\((\S+) (\S+)\) scale\((\S+)\)/.exec(tag)?.map(Number) ?? [];
      viewports.push({ x: x + dx * zoom, y: y + dy * zoom, zoom: zoom * scale });
    } else {
      const scaled = (name: string) => Number(new RegExp(` ${name}="(.*?)"`).exec(tag)?.[1]) * zoom;
      const [text, size, baseline] = [
        content.replaceAll(/<[^>]*>/g, ''),
        scaled('font-size'),
        y + scaled('y'),
      ];
      const width = tag.includes('mono') ? monoWidth(text, size) : textWidth(text, size) / WIDTH_ERROR;
      const left = x + scaled('x') - width * (tag.includes('"middle"') ? 0.5 : Number(tag.includes('"end"')));
      const isInside =
        left >= 0 && left + width <= canvas.width && baseline >= size * 0.75 && baseline <= canvas.height;
      if (isInside && size > sizeMinInPx - 0.01) texts.push(text);
    }
  }
  return texts;
}
