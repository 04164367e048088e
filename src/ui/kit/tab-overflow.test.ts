import { expect, test } from 'vitest';
import { overflowingTabs } from './tab-overflow.ts';

const tabs = ['a', 'b', 'c', 'd'].map((id) => ({ id, widthInPx: 100 }));

test.each([
  [404, 'a', []],
  [403, 'a', ['d']],
  [347, 'a', ['c', 'd']],
  [347, 'd', ['b', 'c']],
  [50, 'c', ['a', 'b', 'd']],
])('in %i px with tab %s selected, the menu has %j', (width, selected, overflow) => {
  expect(overflowingTabs(tabs, selected, width)).toEqual(overflow);
});
