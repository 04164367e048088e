/** Hands the pictures of a story to the audit, as plain data. */
import { type CitedText, citedText, factsOf } from '../../src/protocol/cited-text.ts';
import { type StepPicture, stepPictures } from '../../scripts/screens/step-pictures.ts';
import { type Evidence, observed } from '../../src/protocol/evidence.ts';
import type { NoteEvent } from '../../src/protocol/trace.ts';
import type { Frame } from '../../src/ui/diagram/frame.ts';
import type { TracedRun } from '../../src/ui/figure/step-scene.ts';
import { TRANSLATED_WORDS } from './translated-words.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { asLessonStep, type StoryStep } from '../../src/ui/narration/story-step.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { AREAS } from '../../src/ui/scene/testing/story-problems.ts';
import type { TraceWindow } from '../../src/ui/trace/trace-window.ts';
import { overlayShapesOf } from '../pins/overlay-shapes.ts';
import { audit, type Finding, type Report } from './checks/audit.ts';
import { sourcesOf } from './checks/history.ts';
import type { HeldFrame } from './checks/input.ts';

export const AUDITED = { t: translatorFor('en'), area: AREAS.wide, shares: [1] };

type Moment = Omit<HeldFrame, 'items' | 'wires' | 'captions'>;

/** Leaves out a variable that the sentence does not show, and one that is itself a translated word. */
function withShownVariables({ code, params = {}, sources }: CitedText): CitedText {
  const sayWith = (name: string, value: string | number) =>
    AUDITED.t.say({ code, params: { ...params, [name]: value } });
  // The two other values are plurals, so that a number that only chooses a sentence makes no difference.
  const isShown = (name: string, value: string | number) =>
    typeof value === 'number'
      ? sayWith(name, 5e6) !== sayWith(name, 7e6)
      : !TRANSLATED_WORDS.has(value) && sayWith(name, `${value}§`).includes(`${value}§`);
  return {
    code,
    sources,
    params: Object.fromEntries(Object.entries(params).filter(([name, value]) => isShown(name, value))),
  };
}

export function heldFrameOf(
  { frame, overlays }: Pick<StepPicture, 'frame' | 'overlays'>,
  moment: Moment,
  texts: readonly CitedText[] = [],
): HeldFrame {
  const above = overlayShapesOf(overlays);
  return {
    ...moment,
    items: [...frame.items, ...frame.labels, ...above.items],
    wires: [...frame.wires, ...above.wires],
    captions: texts.map(withShownVariables),
  };
}

export const auditFrames = (trace: TraceWindow, frames: readonly HeldFrame[]): Report =>
  audit(
    {
      events: trace.events,
      objectWrites: trace.objectWrites,
      viewStateAt: (part, us) => trace.viewStateAt(part, us),
      faultsAt: (us) => trace.faultsAt(us),
    },
    frames,
  );

/** A picture without a story may look back as far as the messages and the states that it cites. */
export function earliestUsOf({ items, labels, wires }: Frame, trace: TraceWindow, us: number): number {
  const instantsOf = (source: Evidence): readonly number[] => {
    if (source.kind === 'observed') return source.events.flatMap((id) => trace.eventById(id)?.atUs ?? []);
    return source.kind === 'state' ? [source.atUs ?? us] : [];
  };
  const sources = [...items, ...labels, ...wires].flatMap(({ evidence }) => sourcesOf(evidence));
  return sources.flatMap(instantsOf).reduce((a, b) => Math.min(a, b), us);
}

function momentOf({ step, frame }: StepPicture, first: StoryStep, trace: TraceWindow): Moment {
  const atUs = step.standUs;
  if (step.kind === 'replay') {
    const sinceUs = trace.eventById(step.root)?.atUs ?? 0;
    return { atUs, sinceUs, action: step.root };
  }
  if (step.kind === 'motion') return { atUs, sinceUs: first.atUs };
  const shown = asLessonStep(step)?.recalled ?? step;
  return { atUs: shown.standUs, sinceUs: earliestUsOf(frame, trace, shown.atUs) };
}

/** A name that a lesson itself gives is part of its author's text. */
const withoutGivenNames = (text: CitedText): CitedText => ({
  ...text,
  params: Object.fromEntries(Object.entries(text.params ?? {}).filter(([name]) => name in text.sources)),
});

function captionsOf(step: StoryStep): readonly CitedText[] {
  if (step.kind === 'lesson') return [step.what, step.why].map(withoutGivenNames);
  if (step.kind === 'replay' || step.kind === 'motion') return [step.what, step.why];
  // The narrator speaks of one event.
  return [step.what, step.why].map(({ code, params }) =>
    citedText(code, factsOf(params, observed(step.event))),
  );
}

export const heldFramesOf = (trace: TraceWindow, pictures: readonly StepPicture[]): readonly HeldFrame[] =>
  pictures.map((picture) =>
    heldFrameOf(
      picture,
      momentOf(picture, pictures[0]?.step ?? picture.step, trace),
      captionsOf(picture.step),
    ),
  );

export const auditPictures = (trace: TraceWindow, pictures: readonly StepPicture[]): Report =>
  auditFrames(trace, heldFramesOf(trace, pictures));

export const storyPicturesOf = (run: TracedRun, action: NoteEvent): readonly StepPicture[] =>
  stepPictures(run, actionStory(run.trace, action, AUDITED.t), AUDITED);

/** A story that cannot be drawn is a finding too, so that a long run goes on. */
export function auditStory(run: TracedRun, action: NoteEvent): Report {
  try {
    return auditPictures(run.trace, storyPicturesOf(run, action));
  } catch (error) {
    const message = error instanceof Error ? String(error.stack).split('\n', 3).join(' ') : String(error);
    const findings = [{ check: 'citations', step: 0, caption: '', id: 'exception', message }] as const;
    return { ...auditFrames(run.trace, []), findings };
  }
}

export const findingText = ({ check, step, caption, id, message }: Finding): string =>
  `${check}: step ${step} (${caption}), ${id}: ${message}`;

export const problemsOf = ({ findings }: Report): readonly string[] => findings.map(findingText);
