import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { testSize } from '../../base/testing/test-size.ts';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { progressAt, storyStepAt } from '../../ui/narration/story-step.ts';
import { decisionPodOf, withView } from '../../ui/session/canvas.ts';
import { currentMomentRecord } from '../../ui/session/current-moment.ts';
import type { Session } from '../../ui/session/session.ts';
import { TimedSession } from '../../ui/session/testing/timed-session.ts';
import { compareRuns } from '../../ui/session/open-moment.ts';
import type { MomentRecord } from '../../ui/storage/link/moment-record.ts';
import {
  decodeMomentFile,
  decodeMomentHash,
  encodeMomentFile,
  encodeMomentHash,
} from '../../ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { resolveEmbedContent } from '../embed/embed-content.ts';
import { embedSteps } from '../steps/embed-steps.ts';
import { goToStep } from '../steps/go-to-step.ts';
import { openEmbedContent } from '../embed/open-embed-content.ts';
import { openAsBranch, openMoment } from './open-moment.ts';

/** `REPLAY_LINKS=40 npx vitest run replay-links` shares more of them. */
const SEEDS = Array.from({ length: testSize('REPLAY_LINKS', 2, 8) }, (_, i) => i + 1);
const t = translatorFor('en');

const OPENERS = {
  link: async (session: Session, record: MomentRecord) => {
    const moment = (await decodeMomentHash(await encodeMomentHash(record))) as SharedMoment;
    await openMoment(session, moment);
  },
  file: (session: Session, record: MomentRecord) =>
    openAsBranch(session, decodeMomentFile(encodeMomentFile(record))),
  embed: async (session: Session, record: MomentRecord) => {
    const content = await resolveEmbedContent(await encodeMomentHash(record));
    await session.start(content.moment);
    await compareRuns(session, content.moment as SharedMoment);
    await openEmbedContent(session, content);
  },
};

async function opened(form: keyof typeof OPENERS, record: MomentRecord): Promise<Session> {
  const { session } = await TimedSession.open();
  await OPENERS[form](session, record);
  return session;
}

function screenOf({ state, storySteps, playhead }: Session) {
  const step = storyStepAt(storySteps, playhead.us);
  return {
    prompt: state.replay?.prompt,
    inside: decisionPodOf(state),
    captions: storySteps.map(({ what, why }) => `${t.say(what)} ${t.say(why)}`),
    position: step && [storySteps.indexOf(step), progressAt(step, playhead.us)],
    isPlaying: playhead.playing,
  };
}

test.each(SEEDS)(
  'random place %i in a replay opens the same from a link, a file and an embed',
  async (seed) => {
    const random = new WordStream(new Int32Array(streamSeed(seed, 'replay-links')), 0);
    const pick = <T>(items: readonly T[]) => items[random.between(0, 10_000) % items.length] as T;
    const page = await TimedSession.open();
    const { session } = page;
    // The first two begin at the same instant.
    const commands = [
      await page.type('kubectl create deployment shop --image=nginx:1.27 --replicas=2'),
      await page.type('kubectl run db --image=redis:7', 't2'),
    ];
    await page.wait(10, 500);
    commands.push(
      await page.type(pick(['kubectl expose deployment shop --port=80', 'kubectl delete pod db'])),
    );
    await page.wait(3, 500);
    if (seed % 4 === 3) await session.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } });
    await page.wait(1, 500);
    const prompt =
      commands[seed % 4] ?? pick(session.trace.notes.filter(({ code }) => code === 'root.fault'));
    session.set({
      canvas: withView(session.state.canvas, pick(['cluster', 'objects'] as const)),
    });
    await session.player.play([prompt]);
    session.playhead.pause();
    const { atUs, standUs } = pick(session.storySteps.slice(0, -1));
    session.playhead.seek(Math.ceil(atUs + (standUs - atUs) * pick([0.3, 0.7, 1])));
    const shown = screenOf(session);
    expect(shown.prompt).toBe(prompt);
    const record = await currentMomentRecord(session);
    for (const form of ['link', 'file'] as const)
      expect(screenOf(await opened(form, record)), form).toEqual(shown);
    // An embed finishes the step's motion.
    expect(screenOf(await opened('embed', record))).toEqual({ ...shown, position: [shown.position?.[0], 1] });
  },
);

async function recordOfReplay(): Promise<MomentRecord> {
  const page = await TimedSession.open();
  const prompt = await page.type('kubectl run web --image=nginx:1.27');
  await page.wait(10, 500);
  await page.session.player.play([prompt]);
  return currentMomentRecord(page.session);
}

test('an embedded replay stops at both ends', async () => {
  const session = await opened('embed', await recordOfReplay());
  const steps = embedSteps(session);
  await goToStep(session, 1000);
  session.player.step(1);
  session.playhead.finishMotion();
  expect(storyStepAt(session.storySteps, session.playhead.us)).toBe(steps.at(-1));
  session.playhead.seek(0);
  expect(storyStepAt(session.storySteps, session.playhead.us)).toBe(steps[0]);
});

test('if the replayed action is missing, the link opens at its time and says so', async () => {
  const record = await recordOfReplay();
  const { state, playhead } = await opened('link', {
    ...record,
    replay: { atUs: 5, index: 0, expansions: [] },
  });
  expect([state.replay, playhead.us]).toEqual([null, record['atUs']]);
  expect(state.banners.map(({ text }) => text.code)).toContain('transport.replay.missing');
});

test('an embed made in Live opens paused, and Next plays its latest action', async () => {
  const page = await TimedSession.open();
  await page.type('kubectl run web --image=nginx:1.27');
  await page.wait(10, 500);
  const session = await opened('embed', await currentMomentRecord(page.session));
  const us = Math.floor(page.session.playhead.us);
  expect(session.state).toMatchObject({ playheadUs: us, isLive: true, playing: false });
  session.player.step(1);
  await expect
    .poll(() => session.state.replay?.prompt)
    .toMatchObject({ text: 'kubectl run web --image=nginx:1.27' });
  session.playhead.seek(session.storySteps.at(-1)?.atUs ?? 0);
  expect(session.state).toMatchObject({ playheadUs: us, isLive: true });
});

describe('a link of an earlier release', () => {
  /** In the middle of the story, from a page in slow motion, which named no mode. */
  async function oldRecord(more: object): Promise<MomentRecord> {
    const page = await TimedSession.open();
    const { atUs } = await page.type('kubectl run web --image=nginx:1.27');
    await page.wait(10, 500);
    const { mode: _mode, ...record } = await currentMomentRecord(page.session, { atUs: atUs + 500_000 });
    return { ...record, ...more };
  }

  test.each([
    [1, { wantsEvidence: false }],
    [2, { wantsEvidence: true }],
  ])('at depth %i opens the step that contains its instant', async (depth, expected) => {
    const record = await oldRecord({ depth });
    const session = await opened('link', record);
    expect(session.state).toMatchObject({ playheadUs: record['atUs'], playing: false, ...expected });
    expect(storyStepAt(session.storySteps, session.playhead.us)?.kind).toBe('replay');
  });

  test('at depth 3 opens the Trace tab at its instant', async () => {
    const record = await oldRecord({ depth: 3 });
    const { state } = await opened('link', record);
    expect(state).toMatchObject({
      playheadUs: record['atUs'],
      playing: false,
      bottomTab: 'trace',
      replay: null,
    });
  });

  test('with an expanded step opens at its instant, and new links name no depth', async () => {
    const plain = await recordOfReplay();
    expect(plain).not.toHaveProperty('depth');
    const atUs = Number(plain['atUs']) + 500_000;
    const replay = { ...(plain['replay'] as object), expansions: [{ returnUs: atUs }] };
    const { state } = await opened('link', { ...plain, atUs, replay, depth: 1, release: '0.4.0', run: '' });
    expect([state.playheadUs, state.replay?.prompt.kind]).toEqual([atUs, 'log']);
  });
});
