import { expect, test } from 'vitest';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { storyStepAt } from '../../ui/narration/story-step.ts';
import type { FrameSource } from '../../ui/playback/frames.ts';
import { lessonOf } from '../../ui/session/place.ts';
import { loadStoryReader } from '../../ui/replay/story-reader.ts';
import { provideStoryReader } from '../../ui/session/player/load-chapter.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import { Session } from '../../ui/session/session.ts';
import { realEngine } from '../../ui/session/testing/real-engine.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { connectHostPage, type EmbedNotification } from './host-bridge.ts';
import { openEmbedContent } from './open-embed-content.ts';
import { resolveEmbedContent } from './embed-content.ts';

provideStoryReader(loadStoryReader);

const still: FrameSource = { nowInMs: () => 0, request: () => () => undefined };

/** An embedded page at an address, as the page around it knows it. */
async function embedded(hash: string) {
  const shown = await resolveEmbedContent(hash);
  const session = new Session({
    port: realEngine(),
    frames: still,
    journal: memoryJournal(),
    seed: 1,
    preset: shown.lesson?.world ?? 'standard',
    settings: { reducedMotion: true, ...(shown.lesson === null && { place: { kind: 'playground' } }) },
  });
  const ready = whenReady(session.store);
  void session.start(shown.moment);
  await ready;
  await openEmbedContent(session, shown);
  const heard: EmbedNotification[] = [];
  const waiting = new Set<() => void>();
  const ask = connectHostPage(session, (news) => {
    heard.push(news);
    for (const look of waiting) look();
  });
  const until = (kind: EmbedNotification['orrery']) =>
    new Promise<EmbedNotification>((done) => {
      const look = () => {
        const found = heard.findLast((news) => news.orrery === kind);
        if (found === undefined) return;
        waiting.delete(look);
        done(found);
      };
      waiting.add(look);
      look();
    });
  return { session, heard, ask, until, shown };
}

test('the page around it hears each step with its sentence, goes on, and hears of the end', async () => {
  const { heard, ask, until } = await embedded('#step=1');
  expect(heard.map(({ orrery }) => orrery)).toEqual(['ready']);
  ask({ orrery: 'step', number: 100 });
  expect(await until('end')).toMatchObject({ orrery: 'end' });
  const steps = heard.flatMap((news) => (news.orrery === 'step' ? [news] : []));
  expect(steps.at(-1)).toMatchObject({ sentence: expect.stringContaining('web') });
  expect(steps.at(-1)?.number).toBeGreaterThan(5);
  heard.length = 0;
  ask({ orrery: 'back' });
  expect(await until('step')).toMatchObject({
    number: Number(steps.at(-1)?.number) - 1,
  });
  ask({ orrery: 'seek', seconds: 12 });
  ask({ orrery: 'halt' });
  expect(await until('problem')).toEqual({
    orrery: 'problem',
    text: 'Unknown command “halt”. Use play, pause, next, back, step or seek.',
  });
});

test('an address with a lesson and a step stands there, with everything done that leads to it', async () => {
  const { session, ask, until } = await embedded('#lesson=first-pod&step=4');
  ask({ orrery: 'next' });
  expect(await until('step')).toMatchObject({ number: 5 });
  expect(lessonOf(session.state)).toBe('first-pod');
});

test('a step number of the first Pod opens the step that contains its instant, at any depth', async () => {
  const chapterAt = async (hash: string) => {
    const { session } = await embedded(hash);
    const step = storyStepAt(session.storySteps, session.playhead.us);
    return step?.kind === 'replay' && translatorFor('en').say(step.title);
  };
  expect(await chapterAt('#step=1')).toBe('Request');
  expect(await chapterAt('#step=9')).toBe('Schedule');
  expect(await chapterAt('#step=9&depth=2')).toMatch(/Request|Store/);
  expect(await chapterAt('#step=100')).toBe('Outcome');
});

test('seek goes to any time, also past the story', async () => {
  const { session, ask } = await embedded('#step=2');
  ask({ orrery: 'seek', seconds: 60 });
  await expect.poll(() => session.playhead.us).toBe(60_000_000);
});

test('an unknown lesson is said, and the first Pod waits instead', async () => {
  const shown = await resolveEmbedContent('#lesson=none&step=9');
  expect(shown).toMatchObject({ lesson: null, place: { step: 1 } });
  expect(shown.problems).toEqual([{ code: 'embed.bad.lesson', params: { lesson: 'none' } }]);
});
