/** Draws manifests of many kinds and styles, and a task in each of its states. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLessonFile } from '../../../src/lessons/format/lesson-file.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import type { Frame } from '../../../src/ui/diagram/frame.ts';
import { centreOf, type Size } from '../../../src/ui/diagram/geometry.ts';
import { frameProblems, textsOf } from '../../../src/ui/diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { asLessonStep, storyStepAt } from '../../../src/ui/narration/story-step.ts';
import { stillFrameOf } from '../../../src/ui/pictures/cluster/still-frame.ts';
import { AREAS } from '../../../src/ui/scene/testing/story-problems.ts';
import { type PlayedLesson, runLesson, turn } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { oddManifestLesson } from '../../../src/ui/learn/fill-in/testing/odd-manifests.ts';

await loadCatalog('zh-CN');

const EXAMPLE = readFileSync('src/ui/learn/fill-in/testing/write-a-service.lesson', 'utf8');

function lessonOf(content: string): Lesson {
  const { lesson, problems } = readLessonFile('own', 'own.lesson', content);
  expect(problems).toEqual([]);
  return lesson;
}

function frameOf({ session }: PlayedLesson, area: Size = AREAS.wide, locale: 'en' | 'zh-CN' = 'en'): Frame {
  const { us } = session.playhead;
  const { form, standUs = us } = asLessonStep(storyStepAt(session.storySteps, us)) ?? {};
  const run = { trace: session.trace, roster: session.state.roster, us: Math.max(us, standUs) };
  return stillFrameOf(run, { form, subjects: [] }, area, translatorFor(locale));
}

const problemsOf = (run: PlayedLesson): readonly string[] =>
  Object.entries(AREAS).flatMap(([size, area]) =>
    (['en', 'zh-CN'] as const).flatMap((locale) => {
      const frame = frameOf(run, area, locale);
      const raw = textsOf(frame).filter((text) => /undefined|NaN|object Object|^manifest-step\./.test(text));
      return [...frameProblems(frame, area), ...raw].map((problem) => `${size}, ${locale}: ${problem}`);
    }),
  );

async function until(holds: () => boolean): Promise<void> {
  await expect.poll(async () => (await turn(), holds()), { timeout: 60_000, interval: 10 }).toBe(true);
}

test('any manifest fits three sizes, with each field level with its line', async () => {
  const lesson = lessonOf(oddManifestLesson());
  const [texts, problems] = [new Map<string, readonly string[]>(), [] as string[]];
  await runLesson(lesson, 'step', {
    onStep(run, index) {
      const { text = '', manifest } = lesson.steps[index] ?? {};
      if (manifest === undefined) return;
      const frame = frameOf(run);
      texts.set(text, textsOf(frame));
      problems.push(...problemsOf(run).map((problem) => `${text}, ${problem}`));
      const yOf = (id: string) =>
        frame.items.flatMap((item) => (item.id === id ? centreOf(item.rect).y : []));
      for (const i of manifest.fields.keys()) {
        const row = manifest.rows.findIndex(({ field, isContinued }) => field === i && !isContinued);
        expect(yOf(`manifest:field:${i}`)[0]).toBeCloseTo(yOf(`manifest:${manifest.file}:${row}`)[0] ?? 0);
      }
    },
  });
  expect(problems).toEqual([]);
  const expected = {
    'two-documents': ['ConfigMap', 'log.level', 'debug', 'node-1'],
    'flow-style': ['…/name=web,tier=frontend', 'created 12 Pods', '+3 more'],
    'cron-job': ['* * * * *', 'Pod template', 'created 1 Pod'],
    autoscaler: ['averageUtilization', '50'],
    claim: ['ReadWriteOnce', '1Gi', 'Pending'],
    json: ['b3BlbiBzZXNhbWU='],
    'pending-pod': ['gpu=true', 'No node yet'],
    policy: ['matches no Pod', 'nearest', 'tier=frontend'],
    'cluster-scoped': ['1000'],
  };
  for (const [step, wanted] of Object.entries(expected)) {
    expect(texts.get(step), step).toEqual(expect.arrayContaining(wanted));
    expect(texts.get(step), step).not.toContain('Not stored');
  }
});

async function openTask(content: string, id: string) {
  const run = await runLesson(lessonOf(content), 'step', { until: id });
  const { session, played } = run;
  const moments = () => played.reading.progress(session.wholeTrace).moments;
  const moment = moments().find(({ step }) => step.text === id);
  if (moment === undefined) throw new Error(`The lesson did not reach ${id}.`);
  const answer = () => played.fillIns.store.getState()[id];
  return {
    run,
    answer,
    lastStep: () => moments().findLast(({ atUs }) => atUs <= session.playhead.us)?.step.text,
    async type(...values: readonly string[]) {
      for (const [i, value] of values.entries()) played.fillIns.type(moment, i, value);
      await until(() => answer()?.dryRun?.values.join() === values.join());
    },
    async apply() {
      await played.fillIns.apply(moment);
      for (let i = 0; i < 500; i += 1) await turn();
    },
  };
}

test('a task fits three sizes in each state, and an empty blank gives nothing away', async () => {
  const { run, type, apply } = await openTask(EXAMPLE, 'write-a-service');
  const shown = () => [problemsOf(run), textsOf(frameOf(run))];
  const showing = (...texts: readonly string[]) => [[], expect.arrayContaining([...texts])];
  expect(shown()).toEqual(showing('Preview', 'app=?', 'not checked'));
  await type('', '80');
  expect(textsOf(frameOf(run)).join()).not.toContain('would select');
  await type('shops', '');
  expect(shown()).toEqual(showing('matches no Pod', 'nearest'));
  await type('x'.repeat(80), '[');
  expect(shown()).toEqual(showing('Rejected'));
  await type('shop', '9000');
  expect(shown()).toEqual(showing('would select 3 Pods', 'not assigned yet'));
  await apply();
  expect(shown()).toEqual(showing('Applied', 'selects 3 Pods', 'passed', 'failed'));
});

test('typing the command without its file does not end the task', async () => {
  const { session, played } = (await openTask(EXAMPLE, 'write-a-service')).run;
  await session.kubectl('kubectl apply -f service.yaml');
  await session.waitForFrontier(session.playhead.us + 5_000_000);
  expect(played.reading.progress(session.wholeTrace).next).toMatchObject([
    { line: 'kubectl apply -f service.yaml # solution' },
  ]);
});

const CLAIM_TASK = EXAMPLE.replace(
  / {2}- try: write-a-service.*?(?= {2}- break:)/s,
  `  - try: write-a-service
    hints: 1
    manifest: { file: pvc.yaml, blanks: [spec.accessModes.0] }
    solution:
      kubectl: apply -f pvc.yaml
      files:
        pvc.yaml: "{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { accessModes: [ReadWriteMany], resources: { requests: { storage: 1Gi } } } }"
    checks:
      - { text: selects, object: persistentvolumeclaims/default/data }
      - { text: answers, object: persistentvolumeclaims/default/data, has: { spec.accessModes.0: "*Many" } }
  - say: it-works
    until: { object: persistentvolumeclaims/default/data }
`,
);

test.each([
  ['another right answer', 'ReadOnlyMany'],
  ['Next', 'ReadWriteMany'],
])('%s replaces wrong answers in an immutable field', async (way, mode) => {
  const { run, type, apply, answer, lastStep } = await openTask(CLAIM_TASK, 'write-a-service');
  const { trace, playhead } = run.session;
  const stored = () => trace.objectAt('persistentvolumeclaims/default/data', playhead.us)?.object;
  for (const wrong of ['ReadWriteOnce', 'ReadWriteOncePod']) {
    await type(wrong);
    await apply();
    expect(stored()).toMatchObject({ spec: { accessModes: [wrong] } });
    expect(answer()?.results?.map(({ passed }) => passed)).toEqual([true, false]);
    expect(lastStep()).toBe('write-a-service');
  }
  if (way === 'Next') playhead.step(1, 'storyStep');
  else await type(mode).then(apply);
  await until(() => lastStep() === 'it-works');
  expect(stored()).toMatchObject({ spec: { accessModes: [mode] } });
});
