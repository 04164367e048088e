import { expect, test } from 'vitest';
import { joinSessions } from './joined-sessions.ts';
import type { SavedSession } from './journal.ts';

function sessionOf(name: string, atUs: number): SavedSession {
  const action = { kind: 'kubectl', session: 't1', line: name } as const;
  const bookmarks = [{ branch: 'main', atUs, name }];
  return {
    steps: [{ kind: 'act', atUs, playedToUs: atUs, action }],
    place: { seed: 1, preset: 'standard', playheadUs: atUs, playedTo: { main: atUs }, bookmarks },
  };
}

test('joined sessions keep the bookmarks and positions of both, each on its own branch', () => {
  const { place } = joinSessions(sessionOf('earlier', 30e6), sessionOf('later', 20e6)).saved;
  expect(place).toMatchObject({
    playheadUs: 20e6,
    playedTo: { main: 30e6, 'branch-2': 20e6 },
    leftAt: { main: 30e6 },
    bookmarks: [
      { branch: 'main', name: 'earlier' },
      { branch: 'branch-2', name: 'later' },
    ],
  });
});
