import { expect, test, vi } from 'vitest';
import type { Session } from '../../session/session.ts';
import { pageCommands } from './commands.ts';

test.each([
  ['request', 'step', ['request']],
  ['bookmark', 'toBookmark', []],
])('the %s commands move the playhead forward and back', (unit, method, size) => {
  const move = vi.fn<() => void>();
  const session = {
    state: { place: { kind: 'playground' }, canvas: { kind: 'cluster' }, selection: null },
    storySteps: [],
    playhead: { [method]: move },
  };
  for (const direction of ['forward', 'back'])
    pageCommands.find(({ id }) => id === `${unit}-${direction}`)?.run(session as unknown as Session);
  expect(move.mock.calls).toEqual([
    [1, ...size],
    [-1, ...size],
  ]);
});

test.each(['step', 'hop'])('in a story, the %s commands are Next and Back', (unit) => {
  const step = vi.fn<() => void>();
  const session = {
    state: { place: { kind: 'lesson' }, canvas: { kind: 'cluster' } },
    playhead: { isLive: false },
    player: { step },
  };
  for (const direction of ['forward', 'back'])
    pageCommands.find(({ id }) => id === `${unit}-${direction}`)?.run(session as unknown as Session);
  expect(step.mock.calls).toEqual([[1], [-1]]);
});
