/** All steps as one SVG that plays in a loop. */
import { clamp } from '../diagram/geometry.ts';
import { readingSeconds } from '../narration/story-step.ts';
import type { Figure, FigureStep } from './figure.ts';
import { altTextOf } from './markdown.ts';
import { motionNodes } from './motion-nodes.ts';
import { sheetOf } from './sheet.ts';
import { type Look, svgDocument } from './svg-document.ts';
import { frameNodes, node, type SvgNode } from './svg-node.ts';

const SAMPLES_PER_SECOND = 20;
const HOLD_IN_SECONDS = { min: 1.5, max: 5, last: 3 } as const;
/** `!important` wins over an animation. */
const REDUCED_MOTION_CSS =
  '@media (prefers-reduced-motion:reduce){.kube-orrery .played{display:none}.kube-orrery .still{display:inline!important}}';

/** A step stays until its caption can have been read. */
const secondsOf = ({ what, why, motionInSeconds }: FigureStep): number =>
  motionInSeconds +
  clamp(readingSeconds(`${what} ${why}`) - motionInSeconds, HOLD_IN_SECONDS.min, HOLD_IN_SECONDS.max);

export const loopSecondsOf = ({ steps }: Figure): number =>
  steps.reduce((sum, step) => sum + secondsOf(step), Number(HOLD_IN_SECONDS.last));

/** Every step repeats the same icons, so each is defined once. */
function withSharedIcons(one: SvgNode, symbols: Map<string, SvgNode>): SvgNode {
  const [paths, ...animations] = one.children;
  if (one.tag !== 'svg' || typeof paths !== 'string') {
    const children = one.children.map((child) =>
      typeof child === 'string' ? child : withSharedIcons(child, symbols),
    );
    return { ...one, children };
  }
  const { viewBox = '', 'stroke-width': width = 2, 'stroke-linecap': cap = 'round', ...own } = one.attributes;
  const symbol =
    symbols.get(paths) ??
    node('symbol', { id: `i${symbols.size}`, viewBox, 'stroke-width': width, 'stroke-linecap': cap }, paths);
  symbols.set(paths, symbol);
  return node('use', { href: `#${symbol.attributes['id']}`, ...own }, ...animations);
}

/** Yields after each step, so that a page can respond in between. */
export function* drawAnimation(figure: Figure, look: Look): Generator<void, string> {
  const { steps, locale } = figure;
  const { size, canvas, base, page } = sheetOf(figure, steps, true);
  const last = steps.at(-1) as FigureStep;
  const played: SvgNode[] = [];
  for (const [i, step] of steps.entries()) {
    const { clip, motionInSeconds: seconds } = step;
    const [held, frameAt] = [clip.frameOn(canvas), clip.motionOn?.(canvas)];
    const timing = { begin: `s${i}.begin`, seconds, last: Math.ceil(seconds * SAMPLES_PER_SECOND) };
    const turn = node('set', {
      id: `s${i}`,
      attributeName: 'display',
      to: 'inline',
      begin: i === 0 ? `0s;s${steps.length - 1}.end` : `s${i - 1}.end`,
      dur: `${(secondsOf(step) + (step === last ? HOLD_IN_SECONDS.last : 0)).toFixed(1)}s`,
    });
    const picture = frameAt && timing.last > 0 ? motionNodes(frameAt, held, timing) : frameNodes(held);
    played.push(node('g', { display: 'none' }, turn, ...page(step, picture)));
    yield;
  }
  const still = node(
    'g',
    { class: 'still' },
    node('set', { attributeName: 'display', to: 'none', begin: '0s' }),
    ...page(last, frameNodes(last.clip.frameOn(canvas))),
  );
  const description = steps.map(({ what }, i) => `${i + 1}. ${what}`).join(' ');
  const symbols = new Map<string, SvgNode>();
  const motion = withSharedIcons(node('g', { class: 'played' }, ...played), symbols);
  const nodes = [...symbols.values(), ...base, still, motion];
  return svgDocument(
    { size, locale, title: altTextOf(figure), description, css: REDUCED_MOTION_CSS, nodes },
    look,
  );
}

/** A reader who prefers reduced motion, and a program that plays no SMIL, get the last step. */
export function animatedSvg(figure: Figure, look: Look): string {
  const drawing = drawAnimation(figure, look);
  for (;;) {
    const { done, value } = drawing.next();
    if (done) return value;
  }
}
