import { expect, test } from 'vitest';
import { rig } from './testing/rig.ts';

const SECRETS = '/api/v1/secrets';

test('a cache that falls behind a compaction closes its watches, and responds with 429 until it is filled', () => {
  const { simulator, send, ask, heard, run } = rig();
  const watch = send('GET', `${SECRETS}?watch=true`);
  run(10_000);
  const timer = { sequence: 0, name: 'compact', data: null, cause: 1, background: false, periodic: false };
  simulator.setTimer({ ...timer, kind: 'timer', dueUs: simulator.nowUs, part: simulator.indexOf('etcd-1') });
  run(10_000);
  expect(heard(watch).map(({ kind }) => kind)).toEqual(['response', 'end']);
  expect(ask('GET', `${SECRETS}?watch=true`).body).toMatchObject({
    code: 429,
    message: 'storage is (re)initializing',
    details: { retryAfterSeconds: 1 },
  });
});
