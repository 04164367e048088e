import { expect, test } from 'vitest';
import { samplePort } from './testing/sample-port.ts';
import { memoryJournal } from '../storage/journal.ts';
import { Session } from './session.ts';
import { isPresentationLayout, restartSpeakerTimer, togglePresenting } from './presenting.ts';

const open = () =>
  new Session({
    port: samplePort(),
    frames: { nowInMs: () => 0, request: () => () => undefined },
    journal: memoryJournal(),
    seed: 1,
    preset: 'ha',
    settings: { theme: 'dark', textSize: 'normal' },
  });

test('Present shows the picture alone in large text, keeps the theme, and restores the settings', () => {
  const session = open();
  togglePresenting(session);
  expect(session.state).toMatchObject({ theme: 'dark', textSize: 'large' });
  expect(isPresentationLayout(session.state)).toBe(true);
  restartSpeakerTimer(session);
  togglePresenting(session);
  expect(session.state).toMatchObject({ theme: 'dark', textSize: 'normal', presenting: null });
  expect(isPresentationLayout(session.state)).toBe(false);
});

test("what presenting changes is lent for this tab, and what it gives back is the reader's own", () => {
  const session = open();
  const lent: boolean[] = [];
  session.store.subscribe(() => lent.push(session.isLending));
  togglePresenting(session);
  togglePresenting(session);
  expect(lent).toEqual([true, false]);
});
