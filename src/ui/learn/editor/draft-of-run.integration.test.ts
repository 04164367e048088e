import * as v from 'valibot';
import { expect, test } from 'vitest';
import { measureSchema } from '../../../lessons/format/condition-schema.ts';
import { evaluateMeasure } from '../../../lessons/format/measure.ts';
import { writeDraft } from '../../../lessons/format/lesson-draft.ts';
import { followLesson } from '../../../lessons/format/follow-lesson.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import { fieldAtPath } from '../../../lessons/format/pattern.ts';
import type { Action } from '../../../protocol/action.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { lessonOf } from '../../session/place.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { withUserBookmark } from '../../storage/user-bookmark-list.ts';
import { currentMomentRecord } from '../../session/current-moment.ts';
import { encodeShareCode } from '../../storage/link/share-code.ts';
import { Session } from '../../session/session.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { runActionAt } from '../../session/run-action-at.ts';
import { openSharedState } from '../../../app/share/open-state.ts';
import { sampleAppsManifest } from '../../../app/first-page/sample-apps.ts';
import { SAMPLE_APPS_FILE } from '../../session/sample-apps-file.ts';
import { loadStoryReader } from '../../replay/story-reader.ts';
import { provideStoryReader } from '../../session/player/load-chapter.ts';
import { recordedRunOf } from './recorded-run.ts';
import { draftOfRun } from './draft-of-run.ts';
import { importLessonFile } from './open-lesson.ts';

provideStoryReader(loadStoryReader);

const kubectl = (line: string): Action => ({ kind: 'kubectl', session: 't1', line });
const turn = () => new Promise((done) => setTimeout(done));

async function openSession(): Promise<Session> {
  const frames = { nowInMs: () => 0, request: () => () => undefined };
  const settings = { reducedMotion: true } as const;
  const options = {
    port: realEngine(),
    frames,
    journal: memoryJournal(),
    seed: 1,
    preset: 'standard',
    settings,
  };
  const session = new Session(options);
  await session.start();
  while (session.state.engine !== 'ready') await turn();
  return session;
}

/** Does something and looks at what comes of it, as a teacher would. */
async function show(session: Session, action: Action, seconds = 10): Promise<void> {
  const atUs = Math.floor(session.playhead.us);
  await runActionAt(session, atUs, action);
  await session.waitForFrontier(atUs + seconds * 1_000_000);
  session.playhead.seek(atUs + seconds * 1_000_000);
}

function hashAt(session: Session, atUs: number): Promise<string> {
  return new Promise((done) => {
    session.ask({ kind: 'state-hash', atUs }, (update) => {
      if (update.kind === 'state-hash') done(update.stateHash);
      return update.kind === 'state-hash';
    });
  });
}

const branches = ({ state }: Session) =>
  state.branches.map(({ name, journal }) => `${name} ${journal.length}`);

test('what was done becomes a lesson that plays to its end, and a state that others open beside their own', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27 --replicas=2'));
  const pod = session.trace.objectsAt(session.playhead.us, 'pods/')[0]?.key.replace('pods/default/', '');
  await show(session, kubectl(`kubectl delete pod ${pod} --wait=false`));
  await show(session, { kind: 'fault', fault: { kind: 'stop', part: 'kube-scheduler/cp-1' } });
  const { us } = session.playhead;
  const hash = await hashAt(session, us);

  const { draft, leftOut } = draftOfRun(recordedRunOf(session, translatorFor('en')));
  expect(leftOut).toEqual([]);
  const { steps } = draft.plan;
  expect(steps.map((step) => Object.entries(step)[0]?.join(' '))).toEqual([
    'question question',
    'predict predict',
    'say create-deployment-shop',
    'say delete-pod-shop',
    'break stop-kube-scheduler-cp-1.you',
    'say stop-kube-scheduler-cp-1',
    'check check',
    'end end',
  ]);
  // The Pod has another name in every run: the lesson calls it by its own.
  expect(steps[3]?.['do']).toEqual({ kubectl: 'delete pod {pod} --wait=false' });

  const typed = encodeShareCode(await currentMomentRecord(session));
  await openSharedState(session, typed);
  expect(branches(session)).toEqual(['main 3', 'Shared state 3']);
  expect(session.playhead.us).toBe(us);
  expect(await hashAt(session, us)).toBe(hash);

  const end = { what: 'That was all.', why: '' };
  const said = { ...draft.texts.en?.said, end };
  const texts = { en: { title: 'Who counts?', line: 'a try', said } };
  expect(importLessonFile(session, 'mine.lesson', writeDraft({ ...draft, texts }))?.id).toBe('~mine');
  await openSharedState(session, `mine@${steps.length}`);
  expect(branches(session)).toEqual(['main 3', 'Shared state 3', 'Who counts? 3']);
  expect(lessonOf(session.state)).toBe('~mine');
  await openSharedState(session, 'https://example.org/#first-pod');
  expect(session.state.place).toMatchObject({ kind: 'lesson', id: 'first-pod' });
  await expect(openSharedState(session, '#constructor')).rejects.toMatchObject({
    text: { code: 'state.bad.none' },
  });
  await expect(openSharedState(session, 'mine@9')).rejects.toMatchObject({ text: { params: { most: 8 } } });
});

const draftOf = (session: Session) => draftOfRun(recordedRunOf(session, translatorFor('en')));

test('no step waits for a name that the cluster made up, and a new object has time to take effect', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27'));
  await show(session, kubectl('kubectl expose deployment shop --port=80'));
  await show(session, kubectl('kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date'));
  await session.waitForFrontier(120_000_000);
  session.playhead.seek(120_000_000);

  const { draft, offers } = draftOf(session);
  const conditionsOf = (id: string) => offers[id]?.effects.map(({ until }) => until['object']);
  expect(conditionsOf('expose-deployment-shop')).toEqual(['services/default/shop']);
  expect(conditionsOf('create-cronjob-tick-date')).toEqual([
    'pods/default/tick-*',
    'cronjobs.batch/default/tick',
  ]);
  expect(draft.plan.steps.find(({ say }) => say === 'expose-deployment-shop')).toMatchObject({ wait: '1s' });
});

test('a bookmark comes before the action that follows it at the same instant', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl get nodes'));
  session.set({ bookmarks: withUserBookmark(session.state, session.playhead.us, 'No Pods yet') });
  await show(session, kubectl('kubectl run web --image=nginx:1.27'));

  const { plan, texts } = draftOf(session).draft;
  const steps = plan.steps.filter((step) => 'say' in step);
  expect(steps.map(({ say }) => say)).toEqual(['get-nodes', 'no-pods-yet', 'run-web']);
  expect(steps.at(-1)).toHaveProperty('until.object', 'pods/default/web');
  expect(texts.en?.said['no-pods-yet']).toEqual({ what: 'No Pods yet', why: '' });
});

/** Plays the session's draft to its end, and returns the moment of each step. */
async function playDraft(session: Session) {
  const { draft } = draftOf(session);
  const said = { ...draft.texts.en?.said, end: { what: 'That was all.', why: '' } };
  const file = writeDraft({ ...draft, texts: { en: { title: 'Played', line: 'a try', said } } });
  const lesson = importLessonFile(session, 'played.lesson', file) as Lesson;
  await openSharedState(session, `played@${draft.plan.steps.length}`);
  const trace = session.wholeTrace;
  const { moments } = followLesson(lesson, 0)(trace);
  const momentOf = (id: string) => moments.find(({ step }) => step.text === id) as LessonMoment;
  const podsAt = (id: string) => trace.objectsAt(momentOf(id).atUs, 'pods/default/');
  const phasesAt = (id: string) => podsAt(id).map(({ object }) => fieldAtPath(object, 'status.phase'));
  return { draft, momentOf, podsAt, phasesAt };
}

test('a Pod that is deleted after a rollout exists in the lesson too, and is replaced before its caption', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27 --replicas=3'));
  await show(session, kubectl('kubectl set image deploy/shop nginx=nginx:1.28'), 4);
  await show(session, kubectl('kubectl rollout status deploy/shop'), 20);
  const pod = session.trace.objectsAt(session.playhead.us, 'pods/')[0]?.key.replace('pods/default/', '');
  await show(session, kubectl(`kubectl delete pod ${pod}`));

  const { draft, momentOf, podsAt, phasesAt } = await playDraft(session);
  expect(writeDraft(draft)).not.toContain(pod);
  const deleted = `pods/default/${momentOf('delete-pod-shop').names['pod']}`;
  expect(phasesAt('rollout-status-deploy-shop')).toEqual(['Running', 'Running', 'Running']);
  expect(podsAt('delete-pod-shop.you').map(({ key }) => key)).toContain(deleted);
  expect(podsAt('delete-pod-shop').map(({ key }) => key)).not.toContain(deleted);
  expect(draft.texts.en?.said['delete-pod-shop']?.what).toBe('Deployment shop has all 3 Pods again.');
  expect(phasesAt('delete-pod-shop')).toEqual(['Running', 'Running', 'Running']);
});

test('a command that is typed while Pods start changes neither the prediction nor the caption before it', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27 --replicas=3'), 1.5);
  await show(session, kubectl('kubectl expose deployment shop --port=80'));
  await show(session, kubectl('kubectl get pods'));

  const { draft, podsAt, phasesAt } = await playDraft(session);
  expect(draft.plan.steps[1]).toMatchObject({ choose: [2, 3, 4], answer: { at: 'expose-deployment-shop' } });
  // The last command only reads, so the learner runs the one before it.
  expect(draft.plan.steps.flatMap((step) => step['break'] ?? [])).toEqual(['expose-deployment-shop.you']);
  expect(phasesAt('expose-deployment-shop')).toEqual(['Running', 'Running', 'Running']);
  expect(draft.texts.en?.said['create-deployment-shop']?.what).toMatch(/pulls the image/);
  const nodes = podsAt('create-deployment-shop').map(({ object }) => fieldAtPath(object, 'spec.nodeName'));
  expect(nodes).toEqual([expect.any(String), expect.any(String), expect.any(String)]);
});

test('a second bookmark waits for what happened since the first', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27'), 1);
  const { us } = session.playhead;
  session.set({ bookmarks: withUserBookmark(session.state, us, 'Starting') });
  await session.waitForFrontier(us + 10_000_000);
  session.playhead.seek(us + 10_000_000);
  session.set({ bookmarks: withUserBookmark(session.state, session.playhead.us, 'Started') });

  const { phasesAt } = await playDraft(session);
  expect([phasesAt('starting'), phasesAt('started')]).toEqual([['Pending'], ['Running']]);
});

test('a step lasts until its command has taken effect, also if no Pod count or phase changes', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27 --replicas=3'));
  await show(session, kubectl('kubectl expose deployment shop --port=80'));
  await show(session, kubectl('kubectl set selector service shop app=typo'));
  await show(session, kubectl('kubectl set image deploy/shop nginx=nginx:9.99'));
  await show(session, kubectl('kubectl rollout undo deploy/shop'));
  await show(session, kubectl('kubectl run t --rm -i --restart=Never --image=busybox -- date'));
  await show(session, kubectl('kubectl drain node-1 --ignore-daemonsets'), 20);

  const { draft, momentOf, podsAt, phasesAt } = await playDraft(session);
  const { atUs } = momentOf('set-selector-service-shop-app-ty');
  const [slice] = session.wholeTrace.objectsAt(atUs, 'endpointslices.discovery.k8s.io/default/shop');
  expect(fieldAtPath(slice?.object, 'endpoints.0')).toBeUndefined();
  for (const id of ['rollout-undo-deploy-shop', 'run-t-date', 'drain-node-1'])
    expect(phasesAt(id), id).toEqual(['Running', 'Running', 'Running']);
  const nodes = podsAt('drain-node-1').map(({ object }) => fieldAtPath(object, 'spec.nodeName'));
  expect(nodes).not.toContain('node-1');
  expect(draft.texts.en?.said['drain-node-1']?.what).not.toBe('You run a command.');
});

test('the question about a creator asks for the Pod that its answer is about', async () => {
  const session = await openSession();
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27'));
  await show(session, kubectl('kubectl run web --image=nginx:1.27'));

  const question = draftOf(session).offers['end']?.askables.find(({ id }) => id === 'creator');
  const measure = v.parse(measureSchema, question?.fields['answer']);
  const answer = evaluateMeasure(session.wholeTrace, [], session.playhead.us, { measure, names: {} });
  expect(answer.value).toBe('kube-controller-manager');
  expect(question && translatorFor('en').say(question.ask)).toContain('the first Pod in namespace default');
});

test('the sample apps become the setup, and a command that only reads shows its output', async () => {
  const session = await openSession();
  const files = { [SAMPLE_APPS_FILE]: sampleAppsManifest() };
  await show(session, {
    kind: 'kubectl',
    session: 't1',
    line: `kubectl apply -f ${SAMPLE_APPS_FILE}`,
    files,
  });
  await show(session, kubectl('kubectl create deployment shop --image=nginx:1.27'));
  await show(session, kubectl('kubectl get pods'));

  const { draft, phasesAt } = await playDraft(session);
  expect(draft.texts.en?.said['question']?.what).toContain('create deployment shop');
  expect(draft.texts.en?.said['predict']?.what).toBe('How many shop Pods will be running?');
  expect(phasesAt('question')).toEqual(Array.from({ length: 5 }, () => 'Running'));
  const showing = draft.plan.steps.filter((step) => 'show' in step);
  expect(showing).toMatchObject([{ say: 'get-pods', show: { output: 'kubectl get' } }]);
});
