import { expect, test } from 'vitest';
import { presenterCommandOf, presenterKeyLabel } from './presenter-keys.ts';
import { presenterCommands } from './presenter-commands.ts';

const press = (key: string, change = {}) => ({
  key,
  code: '',
  shift: false,
  ctrlOrMeta: false,
  alt: false,
  ...change,
});

test.each([
  // Logitech, Kensington and most others.
  ['PageDown', 'next'],
  ['PageUp', 'back'],
  ['.', 'black'],
  ['b', 'black'],
  ['B', 'black'],
  // Those that steer slides by arrows and Space.
  ['ArrowRight', 'next'],
  ['ArrowDown', 'next'],
  [' ', 'next'],
  ['ArrowLeft', 'back'],
  ['ArrowUp', 'back'],
  ['Escape', 'up'],
])('a clicker that sends %j means "%s"', (key, wanted) => {
  expect(presenterCommandOf(press(key))?.id).toBe(wanted);
});

test('Shift changes nothing, since a French keyboard needs it for a full stop; Ctrl, Cmd and AltGr do', () => {
  expect(presenterCommandOf(press('.', { shift: true }))?.id).toBe('black');
  expect(presenterCommandOf(press('d', { ctrlOrMeta: true }))).toBeNull();
  expect(presenterCommandOf(press('e', { alt: true }))).toBeNull();
  expect(presenterCommandOf(press('x'))).toBeNull();
});

test('no two commands share a key, and each key has a name to be shown', () => {
  const keys = Object.values(presenterCommands).flatMap((command) => [...command.keys]);
  expect(new Set(keys).size).toBe(keys.length);
  expect(keys.map(presenterKeyLabel)).not.toContain(' ');
  expect(presenterKeyLabel('PageDown')).toBe('PgDn');
  expect(presenterKeyLabel('e')).toBe('E');
});
