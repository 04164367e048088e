/** Plays lesson 1, which is the app's first page and has no lesson file. */
import { FIRST_STEPS, FIRST_WORLD, STORY_END_US } from '../../../../src/app/first-page/first-moment.ts';
import { cachedHost } from '../../../../src/host/testing/cached-host.ts';
import type { Pod } from '../../../../src/kube/types/pod.ts';
import { figureStepsOf } from '../../../../src/ui/figure/figure.ts';
import { type HeadlessRun, openHeadlessRun } from '../../../../src/ui/figure/headless-run.ts';
import { type Locale, translatorFor } from '../../../../src/ui/kit/i18n.ts';
import { FIRST_POD, FIRST_POD_KEY } from '../../../../src/ui/scene/first-pod.ts';
import { PodStory } from '../../../../src/ui/story/pod-story.ts';
import type { PageStep, PlayedSteps, Row, Turn } from './page-step.ts';
import { pictureOf } from './picture.ts';

const applied = (name: keyof typeof FIRST_POD.files, line: string): readonly Row[] => [
  { kind: 'file', name, text: FIRST_POD.files[name], change: undefined },
  { kind: 'command', line, output: [] },
];

/** The first caption asks for a guess. */
function guessOf({ trace }: HeadlessRun): Turn {
  const node = (trace.objectAt(FIRST_POD_KEY, STORY_END_US)?.object as Pod | undefined)?.spec.nodeName ?? '';
  const choices = trace.objectsAt(STORY_END_US, 'nodes/node-').map(({ key }) => ({
    label: key.slice('nodes/'.length),
    isRight: key === `nodes/${node}`,
    feedback: { what: { code: 'site.guess', params: { node } } },
  }));
  return { kind: 'question', choices };
}

function stepsIn(run: HeadlessRun, locale: Locale): readonly PageStep[] {
  const t = translatorFor(locale);
  // What if is a set of controls, and tells nothing by itself.
  const story = new PodStory(FIRST_POD_KEY, t)
    .storySteps(run.trace)
    .filter(({ motion }) => motion.kind !== 'whatIf');
  const figures = figureStepsOf(run, story, t);
  return story.map(({ what, why }, i) => ({
    id: `step-${i + 1}`,
    place: i === 0 ? '#intro' : `#intro/${i + 1}`,
    what,
    why,
    picture: figures[i] && pictureOf(figures[i].clip.frameOn),
    ...(i === 0 && { setup: applied('apps.yaml', FIRST_POD.setup), turn: guessOf(run) }),
    ...(i === 1 && { actions: applied('web.yaml', FIRST_POD.line) }),
  }));
}

export function playFirstPage(): PlayedSteps {
  const run = openHeadlessRun(cachedHost, FIRST_WORLD.preset, FIRST_WORLD.seed);
  for (const { atUs, action } of FIRST_STEPS) {
    run.runTo(atUs);
    run.act(action, atUs);
  }
  run.runTo(STORY_END_US);
  const steps = { en: stepsIn(run, 'en'), 'zh-CN': stepsIn(run, 'zh-CN') };
  return { steps, keyFrame: steps.en.at(-1)?.picture?.wide };
}
