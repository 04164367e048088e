import { expect, test } from 'vitest';
import { kubectl, MEMBERS, etcdTraceOf } from '../testing/etcd-trace.ts';
import { requestAt, requestOf, writePathStateOf } from '../../../trace/etcd-write-path.ts';

const SECOND = 1_000_000;
/** A Pod is stored within this time after it was asked for. */
const STORING_IN_US = 80_000;
const EVERY_US = 250;

test('a write passes the four stations, and is in the store only when a majority has it on disk', () => {
  const looks = Array.from({ length: STORING_IN_US / EVERY_US }, (_, i) => 10 * SECOND + (i + 1) * EVERY_US);
  const trace = etcdTraceOf('standard', [[10, kubectl('kubectl run web --image=nginx:1.27')]], looks);
  const request = trace.hops.find(
    ({ verb, label, role }) => verb === 'Txn' && role === 'request' && label.includes('/pods/default/web'),
  );
  if (request === undefined) throw new Error('the Pod was stored');
  expect(requestAt(trace, MEMBERS, request.atUs)).toBe(request);
  const answer = trace.answerOf(request.exchange);
  if (answer === undefined) throw new Error('etcd answered');
  expect(requestOf(trace, MEMBERS, answer.id)).toBe(request);

  const at = (us: number) => writePathStateOf(trace, MEMBERS, request, us);
  expect(at(request.atUs).stations).toEqual({ server: 'now', raft: 'ahead', wal: 'ahead', store: 'ahead' });

  const seen = looks
    .filter((us) => us > request.dueAtUs && us < answer.atUs)
    .map((us) => ({ us, road: at(us) }));
  const written = seen.filter(({ road }) => road.index > 0);
  expect(written.length).toBeGreaterThan(3);
  expect(new Set(written.map(({ road }) => road.index)).size).toBe(1);
  expect(written.some(({ road }) => road.stations.wal === 'now')).toBe(true);
  for (const { us, road } of seen) {
    expect(road.stations).toMatchObject({ server: 'done', store: 'ahead' });
    if (road.isCommitted) expect(road.disks.filter(({ untilUs }) => untilUs <= us).length).toBeGreaterThan(1);
  }

  const over = at(answer.dueAtUs);
  expect(over.stations).toEqual({ server: 'done', raft: 'done', wal: 'done', store: 'done' });
  expect(over.disks.filter(({ untilUs }) => untilUs <= answer.atUs).length).toBeGreaterThan(1);
  expect(over).toMatchObject({ answeredAtUs: answer.atUs, index: written[0]?.road.index });
});

test('a read goes past the log', () => {
  const trace = etcdTraceOf('standard', [[10, kubectl('kubectl get pod web')]], [11 * SECOND]);
  const read = trace.hops.find(
    ({ verb, role, atUs }) => verb === 'Range' && role === 'request' && atUs > 10 * SECOND,
  );
  if (read === undefined) throw new Error('the Pod was looked for');
  const road = writePathStateOf(trace, MEMBERS, read, 11 * SECOND);
  expect(road).toMatchObject({ index: 0, disks: [], stations: { wal: 'skipped', store: 'done' } });
});

test('follows the writes of one object, although others came later', () => {
  const acts = [
    [10, kubectl('kubectl create configmap a')],
    [11, kubectl('kubectl create configmap b')],
  ] as const;
  const trace = etcdTraceOf('standard', acts, [12 * SECOND]);
  expect(requestAt(trace, MEMBERS, 12 * SECOND, 'configmaps/default/a')?.label).toMatch(/\/default\/a$/);
});
