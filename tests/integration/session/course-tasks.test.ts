/** Each task of the course says why a typical mistake fails, and then accepts the right answer. */
import { expect, test, vi } from 'vitest';
import { openLesson } from '../../../src/lessons/catalog.ts';
import { hasBlanks } from '../../../src/lessons/format/has-blanks.ts';
import type { LessonMoment } from '../../../src/lessons/format/lesson-moment.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import { textsOf } from '../../../src/ui/diagram/testing/frame-problems.ts';
import { readRecord } from '../../../src/ui/forms/api/manifest/read-record.ts';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { answerStatus } from '../../../src/ui/learn/fill-in/answer-status.ts';
import { runLesson } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { asLessonStep, storyStepAt } from '../../../src/ui/narration/story-step.ts';
import { stillFrameOf } from '../../../src/ui/pictures/cluster/still-frame.ts';
import { AREAS } from '../../../src/ui/scene/testing/story-problems.ts';

type Values = readonly string[];

type Mistake = readonly [values: Values, reason: RegExp];

const TASKS: readonly (readonly [lesson: string, answer: Values, mistakes: readonly Mistake[]])[] = [
  [
    'it-comes-back',
    ['3', 'nginx:1.27'],
    [
      [['3', 'nginx'], /image` is `nginx`/],
      [['3', 'nginx：1.27'], /`：` is a full-width character/],
    ],
  ],
  [
    'how-the-scheduler-chooses',
    ['0.2'],
    [
      [['200'], /cpu` is `200`\. Without `m`, that means whole CPUs/],
      [['200M'], /`200M`\. `M` means million/],
    ],
  ],
  [
    'which-pods-are-mine',
    ['db', 'db'],
    [
      [['db', 'shop'], /^Rejected: `spec.*'selector' does not match template/],
      [['数据库', '数据库'], /`数据库` contains Chinese characters/],
      [['app: db', 'app: db'], /only the value.*`app` is already/],
    ],
  ],
  [
    'service-types',
    ['db', '6379'],
    [
      [['app=db', '6379'], /only the value.*`app` is already/],
      [['db', '80'], /The target does not listen on port `80`/],
    ],
  ],
  [
    'name-of-another-namespace',
    ['db.default.svc.cluster.local'],
    [
      [['db'], /from-bakery.*bad address/],
      [['10.96.83.100'], /is-a-name/],
    ],
  ],
  ['readiness-takes-a-pod-out', ['6379', '5'], [[['6379', '5s'], /periodSeconds` must be a whole number/]]],
  [
    'requests-limits-oomkilled',
    ['64Mi', '128Mi'],
    [
      [['64MiB', '100Mi'], /`requests.memory` must be a number with a suffix/],
      [['64m', '128Mi'], /`64m`\. `m` means thousandths of a byte/],
      [['64M', '128Mi'], /`64M`\. `M` is 1000 × 1000 bytes/],
      [['64MB', '128Mi'], /no space and no `B`/],
    ],
  ],
  ['persistent-volumes', ['db-data'], [[['data'], /no PersistentVolumeClaim `data`/]]],
  ['more-people-more-pods', ['10', '50'], [[['10', '50%'], /`averageUtilization` must be a whole number/]]],
  ['node-unplugged', ['60'], [[['1'], /tolerationSeconds` is `1`/]]],
];

test.each(TASKS)('%s', async (id, right, mistakes) => {
  await loadCatalog('en');
  const t = translatorFor('en');
  const lesson = (await openLesson(id)) as Lesson;
  const until = lesson.steps.find(hasBlanks)?.text ?? '';
  const { session, played } = await runLesson(lesson, 'step', { until });
  session.set({ place: { kind: 'lesson', id, title: { en: id, 'zh-CN': id }, step: 1 } });
  const moments = () => played.reading.progress(session.wholeTrace).moments;
  const moment = moments().at(-1) as LessonMoment;
  const apply = async (values: Values) => {
    for (const [i, value] of values.entries()) played.fillIns.type(moment, i, value);
    await played.fillIns.apply(moment);
    await played.fillIns.showEffects(moment);
    const [answer, { manifest }] = [played.fillIns.store.getState()[until], moment.step];
    if (answer === undefined || manifest === undefined) throw new Error('There is no task.');
    const record = readRecord(session.trace, session.playhead.us, manifest, { ...answer, checks: [] });
    return answerStatus(answer, record, (check) => check, t)
      .map(t.say)
      .join(' ');
  };
  for (const [values, reason] of mistakes) {
    // oxlint-disable-next-line no-await-in-loop -- one learner tries one answer after another
    expect(await apply(values)).toMatch(reason);
    expect(moments().at(-1)?.step.text).toBe(until);
  }
  expect(await apply(right)).toBe('All checks passed.');
  expect(session.state.banners).toEqual([]);
  await session.waitForFrontier(session.playhead.us + 60_000_000);
  await vi.waitFor(() => expect(moments().at(-1)?.step.text).not.toBe(until));
});

test('a stuck rollout is also repaired by another image that works', async () => {
  await loadCatalog('en');
  const lesson = (await openLesson('rolling-update')) as Lesson;
  const { session, played } = await runLesson(lesson, 'step', { until: 'way-out' });
  await session.act({
    kind: 'kubectl',
    session: 't1',
    line: 'kubectl set image deploy/shop shop=nginx:1.29',
  });
  await session.waitForFrontier(session.playhead.us + 60_000_000);
  const { moments } = played.reading.progress(session.wholeTrace);
  expect(moments.find(({ step }) => step.text === 'rolled-back')?.names['image']).toBe('nginx:1.29');
});

test('stepping on from the last step of a lesson shows no banner', async () => {
  const { session } = await runLesson((await openLesson('it-comes-back')) as Lesson, 'step');
  session.playhead.step(1, 'storyStep');
  await vi.waitFor(() => expect(session.state.searching).toBeFalsy(), { timeout: 30_000 });
  expect(session.state.banners).toEqual([]);
});

test('a Pod with a misspelled image says why it fails', async () => {
  await loadCatalog('en');
  const lesson = (await openLesson('it-comes-back')) as Lesson;
  const { session, played } = await runLesson(lesson, 'step', { until: 'write-a-deployment' });
  const moment = played.reading.progress(session.wholeTrace).moments.at(-1) as LessonMoment;
  for (const [i, value] of ['3', 'ngnix:1.27'].entries()) played.fillIns.type(moment, i, value);
  await played.fillIns.apply(moment);
  await played.fillIns.showEffects(moment);
  const { us } = session.playhead;
  const form = asLessonStep(storyStepAt(session.storySteps, us))?.form;
  const run = { trace: session.trace, roster: session.state.roster, us };
  const frame = stillFrameOf(run, { form, subjects: [] }, AREAS.wide, translatorFor('en'));
  expect(textsOf(frame).join()).toMatch(/ErrImagePull|ImagePullBackOff/);
});
