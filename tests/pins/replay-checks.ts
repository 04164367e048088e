/** Everything that is checked for each example replay, from one run. */
import { expect } from 'vitest';
import { auditPictures, problemsOf } from '../audit/held-frames.ts';
import { stepPictures } from '../../scripts/screens/step-pictures.ts';
import { frameProblems, textsOf } from '../../src/ui/diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { SHAPE_IDS, shapeIdsOf, showForm } from '../../src/ui/narration/direction.ts';
import type { StoryStep } from '../../src/ui/narration/story-step.ts';
import { layout } from '../../src/ui/pictures/replay/layout.ts';
import { stillFrameOf } from '../../src/ui/pictures/cluster/still-frame.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { isStageStep, type StageStep } from '../../src/ui/story/stage-step.ts';
import { CASES } from '../../src/ui/scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../src/ui/scene/testing/story-problems.ts';
import { transcriptOf } from '../../src/ui/scene/testing/transcript.ts';
import type { PlayedCase } from './case-player.ts';
import { outlineOf } from './picture-text.ts';
import { expectPin, PINNED, pinnedStepOf, pinOf } from './pin-file.ts';

await loadCatalog('zh-CN');

type CaseName = keyof typeof CASES;

type Claim = (steps: readonly StoryStep[], played: PlayedCase) => void;

/** The first subjects of the steps that are drawn in place of a motion. */
const drawsSubjects =
  (pattern: RegExp): Claim =>
  (steps) => {
    const drawn = steps.filter((step) => !isStageStep(step));
    expect(
      drawn
        .flatMap((step) =>
          step.timeStrip ? SHAPE_IDS.timeStrip(step.timeStrip) : shapeIdsOf(step).slice(0, 1),
        )
        .join(),
    ).toMatch(pattern);
  };

/** For a form that no replay shows. */
function pinForm(played: PlayedCase, name: 'usage' | 'autoscaler' | 'balancer', subject: string): void {
  const run = { ...played, us: played.trace.frontierUs };
  const outline = outlineOf(stillFrameOf(run, showForm(name, subject), PINNED.area, PINNED.t));
  expectPin(`forms/${name}`, pinOf([{ title: `${name}:${subject}`, notes: [], outline }]));
}

/** Further claims about single cases. They hold whatever is written to the pins. */
const CLAIMS: Readonly<Partial<Record<CaseName, Claim>>> = {
  'crash-loop': drawsSubjects(/^time:pods\//),
  'power-off': drawsSubjects(/^$/),
  'oom-kill': drawsSubjects(/^memory:/),
  'init-container': drawsSubjects(/^pod:/),
  policy(steps) {
    expect(steps.at(-1)?.what.code).toBe('replay.stored.traffic.closed.what');
  },
  leader(steps) {
    expect(steps.map(({ what }) => what.code)).toContain('replay.fault.standby.what');
  },
  balancer(steps, played) {
    pinForm(played, 'balancer', 'kube-apiserver');
    expect(steps.map(({ what }) => what.code)).toContain('replay.fault.balanced.what');
  },
  refused(steps) {
    expect(steps.map(({ what }) => what.code)).toEqual(['replay.unanswered.refused.what']);
  },
  create: drawsSubjects(/^$/),
  autoscale(steps, played) {
    expect(steps.map(({ what }) => what.code)).toContain('reason.usage.hold.what');
    pinForm(played, 'usage', 'nodes');
    pinForm(played, 'autoscaler', 'horizontalpodautoscalers.autoscaling/default/web');
  },
  // At rest beside the terminal, each of 12 apps and 8 nodes has its name.
  crowded(steps) {
    const pose = (steps.find(isStageStep) as StageStep).poseBefore();
    const frame = layout(pose, AREAS.beside);
    const names = [...pose.apps, ...pose.nodes].map(({ name }) => name);
    expect(names).toHaveLength(20);
    expect(textsOf(frame)).toEqual(expect.arrayContaining(names));
    expect(frameProblems(frame, AREAS.beside)).toEqual([]);
  },
  // A namespace is removed after everything in it.
  'delete-namespace'(steps) {
    expect(steps.length).toBeGreaterThan(3);
    expect(steps.at(-2)?.lights).toEqual(['namespaces/shop']);
  },
};

/** These need large clusters or minutes of simulated time. */
export const SLOW_CASES: readonly CaseName[] = ['crowded', 'many-nodes', 'power-off'];

export const QUICK_CASES = (Object.keys(CASES) as CaseName[]).filter((name) => !SLOW_CASES.includes(name));

export function checkReplay(name: CaseName, played: PlayedCase): void {
  const { trace, action } = played;
  const stories = [PINNED.t, translatorFor('zh-CN')].map((t) => ({
    t,
    steps: actionStory(trace, action, t),
  }));
  const english = stories[0]?.steps ?? [];
  const line = CASES[name].lines.at(-1) ?? '';
  expectPin(`transcripts/${name}`, stories.map(({ t, steps }) => transcriptOf(line, steps, t)).join('\n'));
  const pictures = stepPictures(played, english, PINNED);
  expectPin(`replays/${name}`, pinOf(pictures.map(pinnedStepOf)));
  expect(problemsOf(auditPictures(trace, pictures))).toEqual([]);
  for (const { t, steps } of stories) {
    expect(storyProblems(steps, t)).toEqual([]);
    expect(steps.filter(isStageStep).length).toBeLessThanOrEqual(10);
  }
  CLAIMS[name]?.(english, played);
}
