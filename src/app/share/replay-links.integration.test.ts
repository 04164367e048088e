import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { testSize } from '../../base/testing/test-size.ts';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { progressAt, storyStepAt } from '../../ui/narration/story-step.ts';
import { startReplay } from '../../ui/panels/transport/start-replay.ts';
import { decisionPodOf, withView } from '../../ui/session/canvas.ts';
import { currentMomentRecord } from '../../ui/session/current-moment.ts';
import { latestPromptAt } from '../../ui/session/latest-action.ts';
import type { ReplayStory } from '../../ui/session/replay-story.ts';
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
import { replayLatest } from '../embed/live-moment.ts';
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
  const { session } = await TimedSession.open('live');
  await OPENERS[form](session, record);
  return session;
}

function screenOf({ state, storySteps, playhead }: Session) {
  const step = storyStepAt(storySteps, playhead.us);
  return {
    prompt: state.replay?.prompt,
    expansions: state.replay?.story.expansions,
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
    const page = await TimedSession.open('live');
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
      depth: pick([1, 2, 2, 3] as const),
      canvas: withView(session.state.canvas, pick(['cluster', 'objects'] as const)),
    });
    await startReplay(session, prompt);
    session.playhead.pause();
    const story = session.state.replay?.story as ReplayStory;
    for (let level = seed % 3; level >= 0; level -= 1) {
      const { atUs, standUs } = pick(session.storySteps.slice(0, -1));
      session.playhead.seek(Math.ceil(atUs + (standUs - atUs) * pick([0.3, 0.7, 1])));
      if (level > 0) story.expand();
    }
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
  const page = await TimedSession.open('live');
  const prompt = await page.type('kubectl run web --image=nginx:1.27');
  await page.wait(10, 500);
  await startReplay(page.session, prompt);
  return currentMomentRecord(page.session);
}

test('an embedded replay stops at both ends', async () => {
  const session = await opened('embed', await recordOfReplay());
  const steps = embedSteps(session);
  await goToStep(session, 1000);
  session.playhead.step(1, 'storyStep');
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

test('an embed made in Live keeps that pace, and returns to it after its Replay', async () => {
  const page = await TimedSession.open('live');
  await page.type('kubectl run web --image=nginx:1.27');
  await page.wait(10, 500);
  const session = await opened('embed', await currentMomentRecord(page.session));
  const place = () => ({
    us: session.playhead.us,
    pace: session.state.pace,
    isPlaying: session.playhead.playing,
  });
  expect(place()).toEqual({ us: Math.floor(page.session.playhead.us), pace: 'live', isPlaying: false });
  const before = place();
  const prompt = latestPromptAt(session.trace, before.us);
  if (prompt !== undefined) await replayLatest(session, prompt);
  expect(session.state.replay?.prompt).toMatchObject({ text: 'kubectl run web --image=nginx:1.27' });
  session.playhead.seek(session.storySteps.at(-1)?.atUs ?? 0);
  expect(place()).toEqual(before);
});
