import { expect, test } from 'vitest';
import { memoryJournal } from '../storage/journal.ts';
import { setMode } from './mode.ts';
import { setPace } from './pace.ts';
import { Session } from './session.ts';
import { samplePort } from './testing/sample-port.ts';

test('Learn and the Playground each keep their pace', () => {
  const session = new Session({
    port: samplePort(),
    frames: { nowInMs: () => 0, request: () => () => undefined },
    journal: memoryJournal(),
    seed: 1,
    preset: 'ha',
  });
  setMode(session, 'playground');
  setPace(session, 'live');
  setMode(session, 'learn');
  setPace(session, 'step');
  const paces = (['playground', 'learn'] as const).map((mode) => {
    setMode(session, mode);
    return session.state.pace;
  });
  expect(paces).toEqual(['live', 'step']);
});
