import { expect, test } from 'vitest';
import SECOND from '../../../docs/examples/second-scheduler.yaml?raw';
import type { Pod } from '../../kube/types/pod.ts';
import { PACKING_SCHEDULER } from '../../protocol/scheduler-names.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import { explainPod } from '../../scheduling/explain.ts';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { schedulingClusterAt } from '../widgets/scheduling/cluster-at.ts';
import { app, example, pod } from '../scene/testing/examples.ts';
import { CANVASES, playScene } from '../scene/testing/scene-harness.ts';
import { layout } from '../pictures/replay/layout.ts';
import { storyProblems } from '../scene/testing/story-problems.ts';
import { transcriptOf } from '../scene/testing/transcript.ts';
import { actionStory } from './action-story.ts';

const t = translatorFor('en');

function play(schedulerName: string, setup = '') {
  const web = pod('web', { cpu: 1 }, { schedulerName });
  const scene = example([app('db', 2, 2, 4)], web, setup);
  const files = { ...scene.files, 'second.yaml': SECOND };
  // The second scheduler's image has to be pulled first.
  const later = { kind: 'kubectl', session: 't1', line: scene.line, files } as const;
  const { trace, stepsIn } = playScene({ ...scene, files, line: 'true', later });
  const action = trace.notes.findLast(({ code }) => code === 'root.action') as NoteEvent;
  const steps = stepsIn(t);
  expect(storyProblems(steps, t)).toEqual([]);
  const explainAt = (us: number) => explainPod(schedulingClusterAt(trace, us), web as unknown as Pod);
  expect(explainAt(action.atUs)).toMatchObject({ held: null, best: ['node-2'] });
  return { steps, explainAt, captions: transcriptOf('', [...steps, ...actionStory(trace, action, t)], t) };
}

test('under MostAllocated, the scene says that the fuller node wins', () => {
  const { steps, captions } = play(PACKING_SCHEDULER);
  expect(captions).toContain('It is fuller than the runner-up');
  expect(captions).not.toMatch(/free capacity|more free/);
  const scoring = steps.filter(({ motion }) => motion.kind === 'score');
  expect(scoring.flatMap((step) => textsOf(layout(step.pose(), CANVASES.laptop)))).toContain('Fuller node');
});

test('a second scheduler is credited with its Pod', () => {
  const { captions, explainAt } = play('packer', 'kubectl apply -f second.yaml');
  expect(captions).toMatch(/packer\S+ binds Pod/);
  expect(captions).not.toMatch(/kube-scheduler|\[scheduler:/);
  expect(explainAt(4_000_000).held).toBe('no-scheduler');
});
