import { expect, test } from 'vitest';
import { FULL_PRESET } from '../protocol/default-world.ts';
import { asksForFullCluster, parseUrlMode, searchWithMode } from './url-mode.ts';

test.each([
  ['', 'learn', 'cluster'],
  ['?mode=playground', 'playground', 'cluster'],
  ['?view=objects', 'playground', 'objects'],
  ['?mode=learn&view=objects', 'learn', 'objects'],
  ['?view=architecture', 'playground', 'architecture'],
] as const)('"%s" opens %s with the %s view, and that state leads back to itself', (search, mode, view) => {
  expect(parseUrlMode(search)).toEqual({ mode, view, notices: [] });
  expect(parseUrlMode(searchWithMode('?mode=x&view', { mode, view }))).toEqual({ mode, view, notices: [] });
});

test('an unknown value is ignored with a notice, and the other parameter still applies', () => {
  const { mode, view, notices } = parseUrlMode('?mode=labs&view=objects');
  expect([mode, view]).toEqual(['playground', 'objects']);
  expect(notices.map(({ text }) => text.params)).toEqual([
    { given: 'mode=labs', first: 'mode=learn', second: 'mode=playground' },
  ]);
});

test('other parameters stay as they were written', () => {
  const search = '?lesson=a/b.lesson&mode=playground&model=1';
  expect(searchWithMode(search, { mode: 'learn', view: 'cluster' })).toBe('?lesson=a/b.lesson&model=1');
  expect(searchWithMode('?mode=playground', { mode: 'learn', view: 'cluster' })).toBe('');
});

test('only the address of the full cluster opens it again; a reload keeps any other cluster', () => {
  const addressIn = (world: string) =>
    searchWithMode('', { mode: 'playground', view: 'architecture', world });
  expect(addressIn(FULL_PRESET)).toBe('?view=architecture');
  expect([FULL_PRESET, 'standard'].map((world) => asksForFullCluster(addressIn(world)))).toEqual([
    true,
    false,
  ]);
});
