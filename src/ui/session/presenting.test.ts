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
    settings: { depth: 3, theme: 'dark', textSize: 'normal' },
  });

test('Present shows the Story in large text, keeps the theme, and restores the settings', () => {
  const session = open();
  togglePresenting(session);
  expect(session.state).toMatchObject({ depth: 1, theme: 'dark', textSize: 'large' });
  expect(isPresentationLayout(session.state)).toBe(true);
  restartSpeakerTimer(session);
  togglePresenting(session);
  expect(session.state).toMatchObject({ depth: 3, theme: 'dark', textSize: 'normal', presenting: null });
  expect(isPresentationLayout(session.state)).toBe(false);
});

test('who goes deeper has the whole page, in large text; back at the Story the class sees the map alone again', () => {
  const session = open();
  togglePresenting(session);
  session.set({ depth: 2 });
  expect(isPresentationLayout(session.state)).toBe(false);
  expect(session.state.textSize).toBe('large');
  session.set({ depth: 1 });
  expect(isPresentationLayout(session.state)).toBe(true);
});

test("what presenting changes is lent for this tab, and what it gives back is the reader's own", () => {
  const session = open();
  const lent: boolean[] = [];
  session.store.subscribe(() => lent.push(session.isLending));
  togglePresenting(session);
  togglePresenting(session);
  expect(lent).toEqual([true, false]);
});

test('a lesson step at Components depth keeps the presentation layout', () => {
  const session = open();
  togglePresenting(session);
  session.set({
    depth: 2,
    place: { kind: 'lesson', id: 'first-pod', title: { en: '', 'zh-CN': '' }, step: 1 },
  });
  expect(isPresentationLayout(session.state)).toBe(true);
});
