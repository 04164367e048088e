import { expect, test } from 'vitest';
import { pageCommands } from './commands.ts';
import { commandOfKey, type KeyPress } from './keys.ts';

const press = (key: string, change: Partial<KeyPress> = {}): KeyPress => ({
  key,
  code: '',
  shift: false,
  ctrlOrMeta: false,
  alt: false,
  ...change,
});

test.each([
  ['Space plays', press(' '), 'play'],
  ['an arrow goes to the next message', press('ArrowRight'), 'hop-forward'],
  ['Shift+← goes to the previous request', press('ArrowLeft', { shift: true }), 'request-back'],
  ['Shift+→ goes to the next request', press('ArrowRight', { shift: true }), 'request-forward'],
  ['Ctrl+→ does the same', press('ArrowRight', { ctrlOrMeta: true }), 'request-forward'],
  ['a clicker steps', press('PageDown'), 'step-forward'],
  ['Ctrl+K opens the palette', press('k', { ctrlOrMeta: true }), 'palette'],
  ['Ctrl+Shift+Z does again', press('Z', { ctrlOrMeta: true, shift: true }), 'redo'],
  [
    'a bracket counts by its place (German layout prints ü there)',
    press('ü', { code: 'BracketLeft' }),
    'slower',
  ],
  ['a digit counts by its place (French layout prints & there)', press('&', { code: 'Digit1' }), 'depth-1'],
  ['a full stop needs Shift on French keyboards', press('.', { shift: true }), 'blackout'],
  ['a nought is found by its place there', press('à', { code: 'Digit0' }), 'fit'],
  ['brackets stand elsewhere on Dvorak', press('[', { code: 'Minus' }), 'slower'],
  ['a question mark needs Shift and still counts', press('?', { shift: true }), 'shortcuts'],
  ['AltGr is for typing', press('k', { alt: true }), null],
  ['Shift with a letter means nothing', press('B', { shift: true }), null],
])('%s', (_name, given, wanted) => {
  expect(commandOfKey(given)).toBe(wanted);
});

test('every key leads to a command that exists', () => {
  const ids = new Set(pageCommands.map((command) => command.id));
  const keys = [
    ' ',
    'k',
    'ArrowRight',
    'PageDown',
    'PageUp',
    'Home',
    'End',
    'j',
    'l',
    'm',
    'g',
    'n',
    '1',
    '2',
    '3',
    'f',
    '+',
    '-',
    '0',
    't',
    'y',
    'x',
    'b',
    'p',
    '?',
    'Escape',
  ];
  for (const key of keys) expect(ids).toContain(commandOfKey(press(key)));
});
