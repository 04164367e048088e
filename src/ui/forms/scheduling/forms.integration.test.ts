import { expect, test } from 'vitest';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { parseSubjects } from '../../lesson-state/parse-subjects.ts';
import { stillFrameOf } from '../../pictures/cluster/still-frame.ts';
import { playCase } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';

const HUGE =
  '{"spec":{"containers":[{"name":"a","image":"nginx:1.27","resources":{"requests":{"cpu":"64"}}}]}}';

const CROWDED = [
  'kubectl create deployment a-storefront-with-a-long-name --image=nginx:1.27 --replicas=45',
  'kubectl create poddisruptionbudget most --selector=app=a-storefront-with-a-long-name --max-unavailable=10%',
  'kubectl create poddisruptionbudget unused --selector=app=absent --min-available=2',
  'kubectl taint node node-2 example.com/dedicated-to-a-team=payments:NoSchedule',
];

const RUNS = {
  crowded: playCase({ lines: CROWDED }),
  oversized: playCase({
    lines: [
      'kubectl run small --image=nginx:1.27',
      `kubectl run huge --image=nginx:1.27 --overrides='${HUGE}'`,
    ],
  }),
};

test.each([
  ['crowded', 'placement:nodes', 'too-big'],
  ['crowded', 'placement:nodes/node-2', 'taints'],
  ['crowded', 'placement:deployments.apps/default/a-storefront-with-a-long-name', '45'],
  ['crowded', 'placement:pods/default/absent', 'node-1'],
  ['crowded', 'budget:poddisruptionbudgets.policy/default/most', 'at least 40'],
  ['crowded', 'budget:poddisruptionbudgets.policy/default/unused', '0 ready'],
  ['oversized', 'placement:pods/default/huge', 'Insufficient cpu'],
  ['oversized', 'placement:pods/default/small', 'small'],
] as const)('in the %s cluster, %s fits and shows "%s"', (name, subject, text) => {
  const { trace, roster } = RUNS[name];
  const [wide, phone] = [AREAS.wide, AREAS.phone].map((area) => {
    const frame = stillFrameOf(
      { trace, roster, us: trace.frontierUs },
      parseSubjects([subject]),
      area,
      translatorFor('en'),
    );
    return { texts: textsOf(frame), problems: frameProblems(frame, area) };
  });
  expect([wide?.problems, phone?.problems]).toEqual([[], []]);
  expect(wide?.texts).toContain(text);
});
