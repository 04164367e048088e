/** Checks that the steps of a story are legible, without a browser. The audit checks that they are true. */
import type { Size } from '../../diagram/geometry.ts';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { markedCode } from '../../kit/catalog.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { replayFrameOf } from '../../pictures/replay/layout.ts';
import { flatten } from '../../shapes/poses/pose.ts';
import { type DrawnStep, isDrawnStep, isStageStep, type StageStep } from '../../story/stage-step.ts';
import { recordId } from '../../shapes/things/record.ts';

/** The canvas in a 1280×720 window, beside the terminal, and on a phone. */
export const AREAS = {
  wide: { width: 1280, height: 514 },
  beside: { width: 750, height: 560 },
  phone: { width: 390, height: 560 },
} as const satisfies Record<string, Size>;

/** An elided text shows both ends of a name. */
function shows(text: string, name: string): boolean {
  const [start = '', end] = text.split('…');
  return (
    name.split('…').every((part) => text.includes(part)) ||
    (end !== undefined && name.endsWith(end) && (name.startsWith(start) || start.endsWith('-')))
  );
}

const nameProblems = ({ what }: StoryStep, texts: readonly string[], t: Translate): readonly string[] =>
  t
    .say({ ...what, code: markedCode(what.code) })
    .split('`')
    .filter((name, i) => i % 2 === 1 && !texts.some((text) => shows(text, name)))
    .map((name) => `${name} is not drawn`);

const drawingProblems = (step: DrawnStep, t: Translate): readonly string[] =>
  Object.entries(AREAS).flatMap(([name, area]) => {
    const frame = drawingFrameOf(step.draw, area, true);
    const texts = textsOf(frame);
    return [
      ...frameProblems(frame, area),
      ...texts.filter((text) => /^replay\.|\{\w+\}$|^undefined$|NaN/.test(text)),
      ...(name === 'wide' ? nameProblems(step, texts, t) : []),
    ].map((problem) => `${name}: ${problem}`);
  });

function captionProblems(step: StageStep, t: Translate): readonly string[] {
  const [frame, before] = [
    replayFrameOf(step.pose(), AREAS.wide),
    replayFrameOf(step.poseBefore(), AREAS.wide),
  ];
  const texts = textsOf(frame);
  const actor = String(step.what.params?.['actor'] ?? '')
    .replace(/^The /, '')
    .trim()
    .toLowerCase();
  const isActorDrawn =
    !t.say(step.what).toLowerCase().includes(actor) || texts.some((text) => shows(text.toLowerCase(), actor));
  const earlier = [...textsOf(before)];
  const hasNews = texts.some(
    (text) => !earlier.includes(text) || earlier.splice(earlier.indexOf(text), 1).length === 0,
  );
  return [
    ...nameProblems(step, texts, t),
    ...(isActorDrawn ? [] : [`${actor} is not drawn`]),
    ...(hasNews || step.pose() === step.poseBefore() || step.pose().trails.length > 0 || step.ending
      ? []
      : ['nothing new is drawn']),
  ];
}

function layoutProblems(step: StageStep): readonly string[] {
  const pose = step.pose();
  const subjects = flatten([...pose.records, ...(pose.boundary ? [pose.boundary] : [])])
    .filter(({ role }) => role === 'subject')
    .map(({ key }) => recordId(key));
  return Object.entries(AREAS).flatMap(([name, area]) => {
    const frame = replayFrameOf(pose, area);
    const hasSubject =
      step.lights.length === 0 ||
      textsOf(frame).some(
        (text) =>
          pose.closeUp && (shows(text, pose.closeUp.pod.fullName) || shows(text, pose.closeUp.pod.app)),
      ) ||
      frame.items.some(({ parent, paint }) => paint?.kind === 'text' && subjects.includes(parent));
    return [...frameProblems(frame, area), ...(hasSubject ? [] : ['no subject has its name'])].map(
      (problem) => `${name}: ${problem}`,
    );
  });
}

export function storyProblems(steps: readonly StoryStep[], t: Translate): readonly string[] {
  return steps.flatMap((step, i) => {
    const problems: string[] = [];
    if (step.atUs <= (steps[i - 1]?.standUs ?? 0)) problems.push('it overlaps the previous step');
    if (
      /(?:stage|scene|outline|captions|replay|reason)\.\w|\{\w+\}|undefined/.test(
        t.say(step.what) + t.say(step.why),
      )
    )
      problems.push('a text is missing');
    if (isDrawnStep(step)) problems.push(...drawingProblems(step, t));
    if (isStageStep(step)) problems.push(...captionProblems(step, t), ...layoutProblems(step));
    return problems.map((problem) => `${t.say(step.what)} ${problem}`);
  });
}
