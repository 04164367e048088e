import { describe, expect, it } from 'vitest';
import { parseText } from './parse.ts';

const TEXT = `# HELP a_total Things.
# TYPE a_total counter
a_total{x="1",y="é\\n"} 5
a_total{x="2"} 1e+06
b 3 1777636800000
c NaN
`;

describe('the exposition format', () => {
  it('is read the same when its series are known, but for the labels that need no second look', () => {
    const { entries, error } = parseText(TEXT, 'text/plain');
    const known = new Set(entries.flatMap((entry) => (entry.entry === 'sample' ? [entry.raw] : [])));
    const again = parseText(TEXT, 'text/plain', known);
    const bare = (all: typeof entries) => all.map((entry) => ({ ...entry, labels: [] }));
    expect(error).toBeUndefined();
    expect(entries).toHaveLength(6);
    expect(bare(again.entries)).toEqual(bare(entries));
  });

  it('keeps exemplars of OpenMetrics, and wants its end', () => {
    const line = 'a_bucket{le="1"} 2 # {trace="x"} 0.5 1777636800.25\n';
    const { entries } = parseText(`${line}# EOF\n`, 'application/openmetrics-text');
    expect(entries[0]).toMatchObject({
      exemplar: { labels: [['trace', 'x']], value: 0.5, timestampMs: 1_777_636_800_250 },
    });
    expect(parseText(line, 'application/openmetrics-text').error).toBe('data does not end with # EOF');
  });

  it('tells a mistake with the text up to it', () => {
    expect(parseText('a 1\nb{c="d" 2\n', 'text/plain')).toMatchObject({
      error: String.raw`expected label name, got "2" ("INVALID") while parsing: "b{c=\"d\" 2"`,
    });
  });
});
