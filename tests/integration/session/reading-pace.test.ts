import { expect, test } from 'vitest';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { type StoryStep, storyStepAt, readingSeconds } from '../../../src/ui/narration/story-step.ts';
import { TimedSession } from '../../../src/ui/session/testing/timed-session.ts';

await loadCatalog('zh-CN');

const FRAME_IN_SECONDS = 0.05;

test.each(['en', 'zh-CN'] as const)(
  'the first Pod takes 30 to 90 s, and every sentence can be read: %s',
  async (locale) => {
    const page = await TimedSession.open();
    const { session } = page;
    session.set({ locale });
    await session.player.play([await page.type('kubectl run web --image=nginx:1.27')]);
    const { playhead } = session;
    const told = () => storyStepAt(session.storySteps, playhead.us) as StoryStep;
    const frames = new Map<StoryStep, number>();
    let seconds = 0;
    for (; session.state.replay !== null && seconds < 200; seconds += FRAME_IN_SECONDS) {
      frames.set(told(), (frames.get(told()) ?? 0) + 1);
      playhead.advance(FRAME_IN_SECONDS);
    }
    expect(seconds).toBeGreaterThan(30);
    expect(seconds).toBeLessThan(90);
    const t = translatorFor(locale);
    const hurried = [...frames]
      .map(([{ what, why }, count]) => ({
        text: `${t.say(what)} ${t.say(why)}`,
        shownFor: (count + 1) * FRAME_IN_SECONDS,
      }))
      .filter(({ text, shownFor }) => shownFor < readingSeconds(text));
    expect(hurried).toEqual([]);
  },
);
