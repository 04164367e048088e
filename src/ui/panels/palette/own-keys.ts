/** Gives a command another single key, so that no key means two things and no command is left without one. */
import type { TextCode } from '../../kit/i18n.ts';
import type { OwnKeys } from '../../session/state.ts';
import { type DeskCommand, deskCommands } from '../presenter/desk-commands.ts';
import { deskCommandOf, KEPT, keyIdOf, singleKeyOf } from '../presenter/desk-keys.ts';
import { pageCommands } from './commands.ts';
import { commandOfKey, givenKeys, isSingleKey, type KeyPress } from './keys.ts';

const atDesk: ReadonlyMap<string, DeskCommand> = new Map(
  Object.values(deskCommands).map((command: DeskCommand) => [keyIdOf(command), command]),
);

function givenKeyOf(id: string): string {
  const command = atDesk.get(id);
  return givenKeys.get(id) ?? (command && singleKeyOf(command)) ?? '';
}

/** The single key in force; empty for a command that has none. */
export const keyOf = (id: string, own: OwnKeys): string => own[id] ?? givenKeyOf(id);

export const nameOf = (id: string): TextCode =>
  (pageCommands.find((command) => command.id === id) ?? atDesk.get(id))?.name ?? 'shell.shortcuts';

/** Other commands that hear a press wherever `id` is heard: on the page, before a class, or in both. */
function rivalsOf(id: string, press: KeyPress, own: OwnKeys): readonly string[] {
  const onPage = commandOfKey(press, own);
  const ofDesk = deskCommandOf(press, own);
  const kept = onPage !== null && KEPT.has(onPage) ? onPage : null;
  const beforeClass = ofDesk === null ? kept : keyIdOf(ofDesk);
  const heard = [givenKeys.has(id) ? onPage : null, atDesk.has(id) || KEPT.has(id) ? beforeClass : null];
  return [...new Set(heard)].filter((other): other is string => other !== null && other !== id);
}

/** A given key is not written down: with it the command gets back its other ones, too. */
function withKey(own: OwnKeys, id: string, key: string): OwnKeys {
  const { [id]: _before, ...others } = own;
  return key === givenKeyOf(id) ? others : { ...others, [id]: key };
}

export type KeyChoice =
  | { readonly kind: 'chosen'; readonly own: OwnKeys }
  /** No letter, digit or sign by itself. */
  | { readonly kind: 'unfit' }
  /** `swapped`: both have each other's key; null where that would only move the trouble. */
  | { readonly kind: 'taken'; readonly key: string; readonly by: string; readonly swapped: OwnKeys | null };

/** What comes of pressing a key for a command. */
export function chooseKey(own: OwnKeys, id: string, pressed: KeyPress): KeyChoice {
  const key = pressed.key.toLowerCase();
  if (!isSingleKey(pressed) || pressed.alt || key.length !== 1) return { kind: 'unfit' };
  const press = { ...pressed, key, code: '', shift: false };
  // By its name, and by its place on this keyboard.
  const [by, ...more] = new Set([...rivalsOf(id, press, own), ...rivalsOf(id, pressed, own)]);
  if (by === undefined) return { kind: 'chosen', own: withKey(own, id, key) };
  const mine = keyOf(id, own);
  const canSwap =
    more.length === 0 &&
    keyOf(by, own) === key &&
    rivalsOf(by, { ...press, key: mine }, own).every((other) => other === id);
  return { kind: 'taken', key, by, swapped: canSwap ? withKey(withKey(own, id, key), by, mine) : null };
}
