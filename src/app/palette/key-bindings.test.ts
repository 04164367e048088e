import { expect, test } from 'vitest';
import type { CustomShortcuts } from '../../ui/session/state.ts';
import { presenterCommandOf } from '../../ui/lecture/presenter/presenter-keys.ts';
import { pageCommands } from '../../ui/panels/commands/commands.ts';
import {
  commandOfKey,
  defaultKeys,
  type KeyPress,
  keyNamesOf,
  singleKeyLabel,
} from '../../ui/panels/commands/keys.ts';
import { rebindKey, boundKeyOf } from './key-bindings.ts';

const press = (key: string, change: Partial<KeyPress> = {}): KeyPress => ({
  key,
  code: '',
  shift: false,
  ctrlOrMeta: false,
  alt: false,
  ...change,
});

function chosen(own: CustomShortcuts, id: string, key: KeyPress): CustomShortcuts {
  const choice = rebindKey(own, id, key);
  if (choice.kind !== 'chosen') throw new Error(`${key.key} for ${id} is ${choice.kind}`);
  return choice.own;
}

test('a command hears its new key and no longer the given one; its other keys stay', () => {
  const own = chosen({}, 'play', press('U', { shift: true }));
  expect(['u', 'k', ' '].map((key) => commandOfKey(press(key), own))).toEqual(['play', null, 'play']);
  expect(commandOfKey(press('k', { ctrlOrMeta: true }), own)).toBe('palette');
  expect(['u', 'k'].map((key) => presenterCommandOf(press(key), own)?.id)).toEqual(['play', undefined]);
  expect(keyNamesOf(own).get('K')).toBe('U');
  expect(chosen(own, 'play', press('k'))).toEqual({});
});

test('a sign that needs Shift can be chosen; what is no single key cannot', () => {
  const bang = press('!', { shift: true, code: 'Digit1' });
  expect(commandOfKey(bang, chosen({}, 'break', bang))).toBe('break');
  for (const unfit of [
    press('F2'),
    press('Process'),
    press('u', { ctrlOrMeta: true }),
    press('u', { alt: true }),
  ])
    expect(rebindKey({}, 'break', unfit)).toEqual({ kind: 'unfit' });
});

test('a key that is taken says by whom, also where it counts by its place or only before a class', () => {
  expect(rebindKey({}, 'break', press('t'))).toMatchObject({
    by: 'terminal',
    swapped: { break: 't', terminal: 'x' },
  });
  expect(rebindKey({}, 'break', press('ü', { code: 'BracketLeft' }))).toMatchObject({
    by: 'slower',
    swapped: null,
  });
  expect(rebindKey({}, 'present', press('d'))).toMatchObject({ by: 'pen' });
  expect(rebindKey({}, 'pen', press('b'))).toMatchObject({ by: 'blackout', swapped: null });
  // The pen exists only while presenting, and the manifest editor's key does not.
  const own = chosen({}, 'pen', press('y'));
  expect([commandOfKey(press('y'), own), presenterCommandOf(press('y'), own)?.id]).toEqual([
    'manifest',
    'pen',
  ]);
});

test('whatever is chosen and swapped, every command is reached by the key that is shown for it', () => {
  const presenterIds = ['again', 'pen', 'wipe', 'window', 'full'];
  const ids = [...defaultKeys.keys(), ...presenterIds];
  const signs = 'abcdefghijklmnopqrstuvwxyz0123456789.,/?[]+-=';
  let own: CustomShortcuts = {};
  for (let i = 0; i < 600; i += 1) {
    const choice = rebindKey(own, ids[(i * 7) % ids.length] ?? '', press(signs.charAt((i * i + i * 3) % 43)));
    if (choice.kind === 'chosen') own = choice.own;
    else if (choice.kind === 'taken') own = choice.swapped ?? own;
    const pressFor = (id: string) => press(boundKeyOf(id, own));
    expect(
      ids.map((id) =>
        presenterIds.includes(id)
          ? presenterCommandOf(pressFor(id), own)?.id
          : commandOfKey(pressFor(id), own),
      ),
    ).toEqual(ids);
  }
  expect(Object.keys(own).length).toBeGreaterThan(15);
});

test('the palette shows each given key, so that the one in force takes its place', () => {
  for (const [id, key] of defaultKeys)
    expect(
      pageCommands
        .find((command) => command.id === id)
        ?.keys.split(' ')
        .at(-1),
    ).toBe(singleKeyLabel(key));
});

/** The keys of four layouts in the places of `CODES`, without and with Shift. */
const CODES = [
  ...'1234567890'.split('').map((digit) => `Digit${digit}`),
  ...'Minus Equal Q W E R T Y U I O P BracketLeft BracketRight A S D F G H J K L Semicolon Quote Backslash Z X C V B N M Comma Period Slash'
    .split(' ')
    .map((code) => (code.length === 1 ? `Key${code}` : code)),
];
test.each([
  [
    'QWERTY',
    "1234567890-=qwertyuiop[]asdfghjkl;'\\zxcvbnm,./",
    '!@#$%^&*()_+QWERTYUIOP{}ASDFGHJKL:"|ZXCVBNM<>?',
  ],
  [
    'QWERTZ',
    '1234567890ß´qwertzuiopü+asdfghjklöä#yxcvbnm,.-',
    '!"§$%&/()=?`QWERTZUIOPÜ*ASDFGHJKLÖÄ\'YXCVBNM;:_',
  ],
  [
    'AZERTY',
    '&é"\'(-è_çà)=azertyuiop^$qsdfghjklmù*wxcvbn,;:!',
    '1234567890°+AZERTYUIOP¨£QSDFGHJKLM%µWXCVBN?./§',
  ],
  [
    'Dvorak',
    "1234567890[]',.pyfgcrl/=aoeuidhtns-\\;qjkxbmwvz",
    '!@#$%^&*(){}"<>PYFGCRL?+AOEUIDHTNS_|:QJKXBMWVZ',
  ],
])('on %s every command has a key that needs no AltGr', (_name, plain, shifted) => {
  const reached = CODES.flatMap((code, at) => [
    commandOfKey(press(plain.charAt(at), { code })),
    commandOfKey(press(shifted.charAt(at), { code, shift: true })),
  ]);
  expect([...defaultKeys.keys()].filter((id) => !reached.includes(id))).toEqual([]);
});
