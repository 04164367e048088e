import { expect, test } from 'vitest';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { type StoryStep, storyStepAt, readingSeconds } from '../../../src/ui/narration/story-step.ts';
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';

await loadCatalog('zh-CN');

const FRAME_IN_SECONDS = 0.05;

test.each(['en', 'zh-CN'] as const)(
  'the first Pod takes 60 to 90 s, and every sentence can be read: %s',
  async (locale) => {
    const session = await openSession();
    session.set({ locale, depth: 1 });
    await session.runFirstPod();
    await engineIdle(session);
    await session.waitForFrontier(30_000_000);
    const { playhead } = session;
    const told = () => storyStepAt(session.storySteps, playhead.us) as StoryStep;
    const frames = new Map<StoryStep, number>();
    while (told().ending === undefined && playhead.playedSeconds < 200) {
      frames.set(told(), (frames.get(told()) ?? 0) + 1);
      playhead.advance(FRAME_IN_SECONDS);
    }
    expect(told().what.code).toBe('captions.story.end-pod.what');
    expect(playhead.playedSeconds).toBeGreaterThan(60);
    expect(playhead.playedSeconds).toBeLessThan(90);
    const t = translatorFor(locale);
    const hurried = [...frames]
      .map(([{ what, why }, count]) => ({
        text: `${t.say(what)} ${t.say(why)}`,
        seconds: (count + 1) * FRAME_IN_SECONDS,
      }))
      .filter(({ text, seconds }) => seconds < readingSeconds(text));
    expect(hurried).toEqual([]);
  },
);
