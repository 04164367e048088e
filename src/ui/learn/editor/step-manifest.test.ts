import { expect, test } from 'vitest';
import { type LessonDraft, readDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';
import { readLessonFile } from '../../../lessons/format/lesson-file.ts';
import { blanksOf } from '../../../protocol/step-manifest.ts';
import CONTENT from '../fill-in/testing/write-a-service.lesson?raw';
import { withStep, withStepText } from './edit-draft.ts';
import { checkTextsOf, offeredFilesOf, withManifestFile, withManifestPaths } from './step-manifest.ts';
import { withSubjects, withView } from './step-view.ts';

const draft = readDraft('a.lesson', CONTENT).draft as LessonDraft;
const [SERVICE, TASK] = [2, 3];
const [service = {}, task = {}] = [draft.plan.steps[SERVICE], draft.plan.steps[TASK]];

function stepsOf(content: string) {
  const { lesson, problems } = readLessonFile('a', 'a.lesson', content);
  expect(problems).toEqual([]);
  return lesson.steps.map(({ manifest, checks }) => ({ manifest, checks }));
}

test('manifests and checks are kept through opening, editing and saving', () => {
  const viewed = withStep(draft, TASK, withSubjects(withView(task, 'cluster'), []));
  const saved = stepsOf(writeDraft(withStepText(viewed, 'en', 'write-a-service', { what: 'Write it.' })));
  expect(saved[TASK]?.checks).toHaveLength(2);
  expect(saved).toEqual(stepsOf(CONTENT));
});

test('a task offers its solution’s file, its blanks and the labels of its checks', () => {
  expect(offeredFilesOf(task)).toEqual(['service.yaml']);
  expect(checkTextsOf(task)).toEqual(['selects', 'answers']);
  const edited = withManifestPaths(task, 'blanks', ' spec.ports.0.targetPort, ');
  const { manifest, checks } = stepsOf(writeDraft(withStep(draft, TASK, edited)))[TASK] ?? {};
  expect(manifest && blanksOf(manifest).map(({ written }) => written)).toEqual(['80']);
  expect(checks).toHaveLength(2);
});

test('a step can lose its manifest and get one again', () => {
  const plain = withManifestFile(service, '');
  expect(stepsOf(writeDraft(withStep(draft, SERVICE, plain)))[SERVICE]?.manifest).toBeUndefined();
  const paths = 'spec.selector.app, spec.ports.0.port spec.ports.0.targetPort';
  const shown = withManifestPaths(withManifestFile(plain, 'cart.yaml'), 'fields', paths);
  expect(stepsOf(writeDraft(withStep(draft, SERVICE, shown)))).toEqual(stepsOf(CONTENT));
});
