/** The steps of a replay that the narrator supplies, with the titles of their chapters. */
import { evidenceAt } from '../../trace/evidence-at.ts';
import { type Caption, citedText, factsOf } from '../../../protocol/cited-text.ts';
import { allOf, observed } from '../../../protocol/evidence.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { commandSteps } from '../replay-steps.ts';
import type { Chapter, NarratedStep, ReplayStep, StoryStep } from '../story-step.ts';
import { helmSteps } from './helm.ts';
import { outlineText } from './texts.ts';

const TITLES_BY_NAME: readonly (readonly [RegExp, string])[] = [
  [/^webhook/, 'webhook'],
  [/^packet-(?:dns|lookup|no-name)/, 'dns'],
  [/^packet-(?:send|dnat)/, 'service'],
  [/^packet-(?:route|bridge)/, 'delivery'],
  [/^packet-reply/, 'reply'],
  [/^packet-/, 'packet'],
];
const TITLES: Readonly<Record<Chapter, string>> = {
  ask: 'request',
  store: 'write',
  control: 'controller',
  choose: 'scheduling',
  start: 'start',
  end: 'result',
};

/** `captions.story.make-pod.what` → `make-pod`. */
const nameOf = ({ what }: StoryStep): string => what.code.split('.')[2] ?? '';

/** The narrator reads a caption's values from one event, and from the object that the step is about. */
export function narratedCaptionOf(trace: TraceWindow, step: NarratedStep): Caption {
  const { what, why, root, event, subject, standUs } = step;
  const evidence = allOf(observed(root, event), ...(subject ? [evidenceAt(trace, subject, standUs)] : []));
  const cite = ({ code, params }: Text) => {
    const text = citedText(code, factsOf(params, evidence));
    return { ...text, sources: { ...text.sources, ...step.sources } };
  };
  return { what: cite(what), why: cite(why) };
}

export function withTitle(trace: TraceWindow, step: NarratedStep): ReplayStep {
  const title =
    TITLES_BY_NAME.find(([pattern]) => pattern.test(nameOf(step)))?.[1] ??
    TITLES[step.ending ? 'end' : step.chapter];
  return {
    ...step,
    kind: 'replay',
    ...narratedCaptionOf(trace, step),
    title: outlineText(`short.${title}`),
  };
}

export const narratedSteps = (trace: TraceWindow, root: EventId): readonly ReplayStep[] =>
  commandSteps(trace, 1, root)
    .steps.filter((step) => nameOf(step) !== 'discovery')
    .map((step) => withTitle(trace, step));

/** The steps that have a picture of their own: Helm's rendering, webhook calls and packets. */
export const formSteps = (trace: TraceWindow, root: EventId): readonly ReplayStep[] => [
  ...helmSteps(trace, root),
  ...narratedSteps(trace, root).filter(({ subjects }) => subjects !== undefined),
];
