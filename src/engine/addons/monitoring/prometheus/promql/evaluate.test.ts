import { describe, expect, it } from 'vitest';
import { labelsOf, labelsText } from '../labels.ts';
import { Appender, EMPTY_STORE, select, type Store } from '../store/store.ts';
import { instantQuery, type QueryResult, rangeQuery } from './evaluate.ts';
import { parseExpression } from './parser.ts';
import { prettyExpression, printExpression } from './print.ts';
import type { SeriesSource } from './selection.ts';

/** Counters that grow by their number every 15 s, for an hour. */
function storeOf(count: number): Store {
  const appender = new Appender(EMPTY_STORE);
  for (let i = 0; i < count; i += 1) {
    const number = appender.numberOf(
      labelsOf({ __name__: 'requests_total', pod: `p${i}`, zone: `z${i % 4}` }),
    );
    for (let k = 0; k <= 240; k += 1) appender.append(number, k * 15_000, k * i);
  }
  return appender.store();
}

const HOUR = { startMs: 0, endMs: 3_600_000, stepInMs: 15_000 };
const small = storeOf(8);
const source: SeriesSource = (...asked) => select(small, ...asked);

function shown(result: QueryResult): unknown {
  if ('error' in result) return result.error;
  if (result.type !== 'vector') return result.type;
  return Object.fromEntries(result.result.map(({ metric, value }) => [labelsText(metric), value]));
}

const at = (query: string) => shown(instantQuery(source, query, 3_600_000));

describe('expressions', () => {
  it('shift the selector that stands before `offset`, not all that does', () => {
    const later = 'sum(requests_total) - sum(requests_total offset 15s)';
    expect(at(later)).toEqual({ '{}': 28 });
    expect(at('requests_total{pod="p2"} / requests_total{pod="p2"} offset 30m')).toEqual({
      '{pod="p2", zone="z2"}': 2,
    });
    expect(at('-requests_total{pod="p1"} offset 30m')).toEqual({ '{pod="p1", zone="z1"}': -120 });
  });

  it('say what cannot be matched', () => {
    expect(at('requests_total * on (zone) requests_total')).toMatch(
      /^found duplicate series for the match group \{zone="z\d"\}/,
    );
    expect(at('requests_total *')).toBe('1:17: parse error: unexpected end of input');
  });

  it('print as they were read, on one line and on several', () => {
    const long = `sum by (zone) (rate(requests_total{pod=~"p.*"}[5m])) / on (zone) group_left (pod) ${'a'.repeat(60)} unless b offset 1h`;
    for (const text of [long, '-a ^ 2', 'quantile(0.9, a[5m:1m] @ start())', 'a > bool 2 or vector(1)']) {
      const read = parseExpression(text);
      if (!('expr' in read)) continue;
      const printed = printExpression(read.expr);
      for (const again of [parseExpression(printed), parseExpression(prettyExpression(read.expr))])
        expect('expr' in again && printExpression(again.expr)).toBe(printed);
    }
    expect(parseExpression(long)).toHaveProperty('expr');
  });

  it('draw 10,000 series over an hour while a person waits', { timeout: 60_000 }, () => {
    const store = storeOf(10_000);
    const result = rangeQuery(
      (...asked) => select(store, ...asked),
      'sum by (zone) (rate(requests_total[5m]))',
      HOUR,
    );
    if ('error' in result || result.type !== 'matrix') throw new Error('no graph');
    expect(result.result.map(({ times }) => times.length)).toEqual([240, 240, 240, 240]);
    // A counter that grows by i every 15 s: 2,500 of them in a zone.
    const expected = Array.from({ length: 2500 }, (_, i) => (4 * i) / 15).reduce(
      (sum, rate) => sum + rate,
      0,
    );
    expect(result.result[0]?.values.at(-1)).toBeCloseTo(expected, 3);
  });
});
