import { expect, test } from 'vitest';
import type { NoteEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { vacancyOf } from './lease.ts';

const FAULT_US = 1_000_000;

type Write = readonly [atUs: number, holderIdentity: string];

test.each<readonly [string, readonly Write[], string]>([
  [
    'released just before',
    [
      [0, 'old'],
      [4_990_000, ''],
      [4_999_000, 'new'],
    ],
    'released',
  ],
  [
    'released, with a slow response',
    [
      [0, 'old'],
      [1_010_000, ''],
      [3_000_000, 'new'],
    ],
    'released',
  ],
  [
    'not renewed',
    [
      [0, 'old'],
      [4_999_000, 'new'],
    ],
    'expired',
  ],
  [
    'not renewed, and written twice',
    [
      [0, 'old'],
      [2_000_000, 'new'],
      [4_999_000, 'new'],
    ],
    'expired',
  ],
  ['missing', [[4_999_000, 'new']], 'unheld'],
  [
    'still its own',
    [
      [0, 'new'],
      [4_999_000, 'new'],
    ],
    'unheld',
  ],
])('a Lease that was %s', (_name, writes, cause) => {
  const trace = {
    parts: () => ['kube-scheduler/cp-1'],
    objectHistory: () =>
      writes.map(([atUs, holderIdentity]) => ({ atUs, object: { spec: { holderIdentity } } })),
  } as unknown as TraceWindow;
  const won = { atUs: 5_000_000, params: { identity: 'new' } } as unknown as NoteEvent;
  expect(vacancyOf(trace, 'scheduler', won, FAULT_US).cause).toBe(cause);
});
