/** The keys of releases 0.2.0 to 0.4.0. Add rows for new keys, and never change or remove one. */
import { expect, test } from 'vitest';
import { presenterCommandOf } from '../../ui/lecture/presenter/presenter-keys.ts';
import { commandOfKey, type KeyPress } from '../../ui/panels/commands/keys.ts';

const PAGE = {
  play: 'Space k',
  'step-forward': 'PageDown n',
  'step-back': 'PageUp',
  'hop-forward': 'ArrowRight',
  'hop-back': 'ArrowLeft',
  'request-forward': 'Shift-ArrowRight Ctrl-ArrowRight',
  'request-back': 'Shift-ArrowLeft Ctrl-ArrowLeft',
  home: 'Home',
  end: 'End',
  slower: '[',
  faster: ']',
  mark: 'm',
  'bookmark-back': 'j',
  'bookmark-forward': 'l',
  'go-to': 'g',
  mode: 's',
  view: 'v',
  'depth-1': '1',
  'depth-2': '2',
  'depth-3': '3',
  'zoom-in': '+ =',
  'zoom-out': '-',
  fit: '0',
  follow: 'f',
  filter: '/',
  terminal: 't',
  manifest: 'y',
  lessons: 'i',
  present: 'p',
  code: 'q',
  blackout: '.',
  shortcuts: '?',
  up: 'Escape',
  palette: 'Ctrl-k',
  break: 'x',
  heal: 'b',
  undo: 'Ctrl-z',
  redo: 'Ctrl-y Ctrl-Shift-z',
};

const PRESENTER = {
  next: 'PageDown ArrowRight ArrowDown Space n',
  back: 'PageUp ArrowLeft ArrowUp',
  play: 'k',
  again: 'r',
  pen: 'd',
  wipe: 'e',
  black: '. b',
  code: 'q',
  start: 'Home',
  window: 'w',
  playlists: 'l',
  full: 'f',
  leave: 'p',
  up: 'Escape',
};

const pressOf = (name: string): KeyPress => ({
  key: name.replace(/^(?:Ctrl-)?(?:Shift-)?/, '').replace('Space', ' '),
  code: '',
  shift: name.includes('Shift-'),
  ctrlOrMeta: name.includes('Ctrl-'),
  alt: false,
});

test.each([
  ['on the page', PAGE, (press: KeyPress) => commandOfKey(press)],
  ['while presenting', PRESENTER, (press: KeyPress) => presenterCommandOf(press)?.id],
])('the released keys keep their commands %s', (_, table, commandOf) => {
  const released = Object.entries(table).flatMap(([id, keys]) =>
    keys.split(' ').map((key) => [key, id] as const),
  );
  expect(released.map(([key]) => [key, commandOf(pressOf(key))])).toEqual(released);
});
