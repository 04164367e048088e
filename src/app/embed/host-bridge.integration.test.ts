import { expect, test } from 'vitest';
import type { FrameSource } from '../../ui/playback/frames.ts';
import { lessonOf } from '../../ui/session/place.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import { Session } from '../../ui/session/session.ts';
import { realEngine } from '../../ui/session/testing/real-engine.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { connectHostPage, type EmbedNotification } from './host-bridge.ts';
import { openEmbedContent } from './open-embed-content.ts';
import { resolveEmbedContent } from './embed-content.ts';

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
    settings: { depth: 1, reducedMotion: true },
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
  expect(steps.at(-1)).toMatchObject({ sentence: 'Pod web is Running.' });
  expect(steps[0]?.number).toBe(1);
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

test('an unknown lesson is said, and the first Pod waits instead', async () => {
  const shown = await resolveEmbedContent('#lesson=none&step=9');
  expect(shown).toMatchObject({ lesson: null, place: { step: 1 } });
  expect(shown.problems).toEqual([{ code: 'embed.bad.lesson', params: { lesson: 'none' } }]);
});
