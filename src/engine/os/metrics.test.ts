import { expect, test } from 'vitest';
import { metricsText } from './metrics.ts';

test('families come in the order of their names, with escaped labels and Go’s numbers', () => {
  const text = metricsText([
    {
      name: 'b_total',
      type: 'counter',
      samples: [{ value: 1_767_603_609.5 }, { labels: { a: 'x"\n' }, value: 2e-5 }],
    },
    { name: 'a', stability: 'STABLE', type: 'gauge', samples: [{ labels: { z: '1', b: '2' }, value: 33 }] },
    { name: 'none', type: 'gauge', samples: [] },
  ]);
  expect(text).toBe(
    '# HELP a [STABLE]\n# TYPE a gauge\na{b="2",z="1"} 33\n' +
      '# TYPE b_total counter\nb_total 1.7676036095e+09\nb_total{a="x\\"\\n"} 2e-05\n',
  );
});
