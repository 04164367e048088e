import { expect, test } from 'vitest';
import { HASH_START } from '../../base/hashing/hash.ts';
import { TraceLog } from './trace-log.ts';
import { PAGE_SIZE } from './trace-page.ts';

function write(trace: TraceLog, chart: string, count: number): void {
  for (let i = 0; i < count; i += 1)
    trace.addPhase({ chart, subject: '', from: 'a', to: 'b', data: i }, 'part', i, 0, false);
}

const chartsOf = (trace: TraceLog) =>
  trace
    .events()
    .map((event) => (event.kind === 'phase' ? event.chart : ''))
    .join('');

test.each([0, 5, PAGE_SIZE, PAGE_SIZE + 5])(
  'branches that part after %i events never see what the other writes',
  (count) => {
    const first = new TraceLog();
    write(first, 'a', 2 * PAGE_SIZE + 9);
    const whole = first.fork();
    first.goTo(count, HASH_START);
    const second = first.fork();
    first.drop();
    write(first, 'b', PAGE_SIZE);
    write(second, 'c', PAGE_SIZE);
    expect(chartsOf(first)).toBe('a'.repeat(count) + 'b'.repeat(PAGE_SIZE));
    expect(chartsOf(second)).toBe('a'.repeat(count) + 'c'.repeat(PAGE_SIZE));
    expect(chartsOf(whole)).toBe('a'.repeat(2 * PAGE_SIZE + 9));
    expect([first.payloadOf(first.size), first.payloadOf(first.size + 1)]).toEqual([
      PAGE_SIZE - 1,
      undefined,
    ]);
  },
);

test('a Reason goes with the next event, and changes neither ids nor the hash', () => {
  const [plain, explained] = [new TraceLog(), new TraceLog()];
  const recorded = { atUs: 1, reason: { rule: 'pods', subject: '', wanted: 3, saw: 0 } } as const;
  write(plain, 'a', 4);
  write(explained, 'a', 2);
  explained.explain(recorded);
  write(explained, 'a', 2);
  const reasonsIn = (trace: TraceLog) => [1, 2, 3, 4].map((id) => trace.reasonsOf(id));
  expect(reasonsIn(explained.fork())).toEqual([undefined, undefined, [recorded], undefined]);
  explained.goTo(2, HASH_START);
  explained.drop();
  write(explained, 'b', 2);
  expect(reasonsIn(explained)).toEqual(reasonsIn(plain));
  const [first, second] = [new TraceLog(), new TraceLog()];
  second.explain(recorded);
  for (const trace of [first, second]) write(trace, 'a', 2);
  expect([second.length, second.hashText()]).toEqual([first.length, first.hashText()]);
});
