import { expect, test } from 'vitest';
import type { Update } from '../../../src/protocol/update.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';

test('a click in a dashboard that the world does not have is left out, and said', () => {
  const updates: Update[] = [];
  const host = new SessionHost((update) => updates.push(update));
  const action = { kind: 'dashboard', click: { do: 'list', on: 'pods', value: '' } } as const;
  const step = { kind: 'act', atUs: 1_000_000, playedToUs: 1_000_000, action } as const;
  const record = { version: 2, seed: 1, preset: 'standard', steps: [step] } as const;
  host.handle({ kind: 'start', id: 1, untilUs: 2_000_000, record });
  expect(updates.filter(({ kind }) => kind === 'refused')).toMatchObject([
    { text: { code: 'share.missed.part', params: { part: 'browser', more: 0 } } },
  ]);
});
