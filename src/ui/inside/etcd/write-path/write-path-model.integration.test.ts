import { expect, test } from 'vitest';
import { kubectl, MEMBERS, etcdTraceOf } from '../testing/etcd-trace.ts';
import { writePathStateOf } from '../../../trace/etcd-write-path.ts';

const SECOND = 1_000_000;
/** A Pod is stored within this time after it was asked for. */
const STORING_IN_US = 80_000;
const EVERY_US = 250;

test('a write keeps its log entry, also after the response', () => {
  const looks = Array.from({ length: STORING_IN_US / EVERY_US }, (_, i) => 10 * SECOND + (i + 1) * EVERY_US);
  const trace = etcdTraceOf('standard', [[10, kubectl('kubectl run web --image=nginx:1.27')]], looks);
  const request = trace.hops.find(
    ({ verb, label, role }) => verb === 'Txn' && role === 'request' && label.includes('/pods/default/web'),
  );
  if (request === undefined) throw new Error('the Pod was stored');
  const answer = trace.answerOf(request.exchange);
  if (answer === undefined) throw new Error('etcd answered');

  const at = (us: number) => writePathStateOf(trace, request, us);
  expect(at(request.atUs).index).toBe(0);

  const seen = looks
    .filter((us) => us > request.dueAtUs && us < answer.atUs)
    .map((us) => ({ us, road: at(us) }));
  const written = seen.filter(({ road }) => road.index > 0);
  expect(written.length).toBeGreaterThan(3);
  expect(new Set(written.map(({ road }) => road.index)).size).toBe(1);
  expect(at(answer.dueAtUs).index).toBe(written[0]?.road.index);
  expect(MEMBERS).toContain(at(answer.dueAtUs).leader);
});

test('a read goes past the log', () => {
  const trace = etcdTraceOf('standard', [[10, kubectl('kubectl get pod web')]], [11 * SECOND]);
  const read = trace.hops.find(
    ({ verb, role, atUs }) => verb === 'Range' && role === 'request' && atUs > 10 * SECOND,
  );
  if (read === undefined) throw new Error('the Pod was looked for');
  const road = writePathStateOf(trace, read, 11 * SECOND);
  expect(road.index).toBe(0);
});
