import { expect, test } from 'vitest';
import { row } from '../diagram/box.ts';
import { rect } from '../diagram/geometry.ts';
import { Sketch } from '../shapes/sketch.ts';
import { LARGE, surface } from '../shapes/basics.ts';
import { type Group, groupsOf } from './groups.ts';

const paintOrderOf = ({ items, inner }: Group): readonly string[] => [
  ...items.map(({ id }) => id),
  ...inner.flatMap(paintOrderOf),
];

test('a bar that is drawn on a selectable card is painted after it', () => {
  const sketch = new Sketch(rect(0, 0, 100, 100), LARGE, false);
  sketch.fill(row({ id: 'card', target: { kind: 'pod', id: 'pods/default/web', label: 'web' } }));
  sketch.paint('bar', surface('red'), rect(10, 10, 20, 5));
  expect(paintOrderOf(groupsOf(sketch.items))).toEqual(['card', 'bar']);
});
