import { expect, test } from 'vitest';
import { arrangeTabs, closeChange, splitChange } from './panel-tabs.ts';

const OFFER = {
  permanent: ['terminal', 'manifest', 'browser'],
  optional: ['terminal-2', 'events', 'faults'],
};
const START = { bottomTab: 'terminal', splitTab: null, openTabs: [], hasFaults: false };
const arrange = (change: object) => arrangeTabs(OFFER, { ...START, ...change });

test('only the permanent tabs are there at first, and Faults while there are faults', () => {
  expect(arrange({})).toEqual({ tabs: OFFER.permanent, shown: 'terminal', second: null });
  expect(arrange({ hasFaults: true }).tabs).toEqual([...OFFER.permanent, 'faults']);
});

test('an opened tab stays until it is closed', () => {
  const open = { openTabs: ['events'] };
  expect(arrange(open).tabs).toContain('events');
  expect(arrange({ bottomTab: 'events', ...closeChange(open, 'events') })).toEqual(arrange({}));
});

test('a tab that is not offered, such as that of a removed add-on, gives way to the terminal', () => {
  expect(arrange({ bottomTab: 'logs', splitTab: 'metrics', openTabs: ['logs'] })).toEqual(arrange({}));
});

test('a split keeps the terminal, and no tab is in both panes', () => {
  expect(arrange(splitChange('terminal'))).toMatchObject({ shown: 'terminal', second: 'terminal-2' });
  expect(arrange(splitChange('browser'))).toEqual({
    tabs: ['terminal', 'manifest'],
    shown: 'terminal',
    second: 'browser',
  });
});
