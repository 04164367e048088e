import { expect, test } from 'vitest';
import { inferred } from '../../../protocol/evidence.ts';
import { arrange } from '../../diagram/box.ts';
import { SMALL } from '../basics.ts';
import type { Limits } from '../poses/pose.ts';
import { limitsBox } from './limits.ts';

const evidence = inferred('supposed');
const LIMITS: Limits = {
  kind: 'limits',
  colour: 'blue',
  ceiling: { count: 2, label: '', field: '' },
  floor: { count: 1, label: '', field: '' },
  history: [[{ label: 'Pod nginx:1.28', state: 'ready', isOutdated: false, evidence }]],
  axis: '',
  evidence,
};

test.each([
  [900, 'Pod nginx:1.28'],
  [300, 'Pod n…x:1.28'],
])('a low chart that is %i wide labels a Pod "%s"', (width, label) => {
  const size = { width, height: 200 };
  const box = limitsBox(LIMITS, SMALL, { ...size, isBare: false, firstNew: 1, past: '' });
  const items = arrange(box, { x: 0, y: 0, ...size });
  expect(items.flatMap(({ paint }) => (paint?.kind === 'text' ? paint.text : []))).toContain(label);
});
