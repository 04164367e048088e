import { expect, test } from 'vitest';
import { translatorFor } from '../../kit/i18n.ts';
import { subjectMistakes } from '../../lesson-state/subject-mistakes.ts';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import { playCase } from '../../scene/testing/cases.ts';
import { offeredForms } from './offered-forms.ts';

test('the editor offers valid forms, and none for a generated name', () => {
  const { trace, roster } = playCase({
    lines: [
      'kubectl run web --image=nginx:1.27 --port=80 --expose',
      'kubectl create deployment shop --image=nginx:1.27 --replicas=2',
    ],
  });
  const context = { trace, t: translatorFor('en'), topology: topologyOf(roster, []), us: trace.frontierUs };
  const parts = roster.map(({ id }) => id);
  const subjects = offeredForms(context, parts).map(({ name, key }) => `${name}:${key}`);
  expect(subjects).toEqual(
    expect.arrayContaining([
      'rollout:deployments.apps/default/shop',
      'placement:deployments.apps/default/shop',
      'pod:pods/default/web',
      'endpoints:services/default/web',
      'memory:nodes/node-1',
      'raft:logs',
    ]),
  );
  expect(subjects.filter((subject) => /pods\/default\/shop|^quota/.test(subject))).toEqual([]);
  expect(subjects.flatMap((subject) => subjectMistakes([subject]))).toEqual([]);
});
