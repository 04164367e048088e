/** Rebinds a command's single key, so that no key has two commands and no command is left without a key. */
import type { TextCode } from '../../ui/kit/i18n.ts';
import type { CustomShortcuts } from '../../ui/session/state.ts';
import { type PresenterCommand, presenterCommands } from '../../ui/lecture/presenter/presenter-commands.ts';
import {
  presenterCommandOf,
  ALLOWED_PAGE_COMMANDS,
  keyIdOf,
  singleKeyOf,
} from '../../ui/lecture/presenter/presenter-keys.ts';
import { pageCommands } from '../../ui/panels/commands/commands.ts';
import { commandOfKey, defaultKeys, isSingleKey, type KeyPress } from '../../ui/panels/commands/keys.ts';

const presenterBindings: ReadonlyMap<string, PresenterCommand> = new Map(
  Object.values(presenterCommands).map((command: PresenterCommand) => [keyIdOf(command), command]),
);

function defaultKeyOf(id: string): string {
  const command = presenterBindings.get(id);
  return defaultKeys.get(id) ?? (command && singleKeyOf(command)) ?? '';
}

/** The single key in force; empty for a command that has none. */
export const boundKeyOf = (id: string, own: CustomShortcuts): string => own[id] ?? defaultKeyOf(id);

export const commandNameOf = (id: string): TextCode =>
  (pageCommands.find((command) => command.id === id) ?? presenterBindings.get(id))?.name ?? 'shell.shortcuts';

/** Other commands that hear a press wherever `id` is heard: on the page, before a class, or in both. */
function conflictsOf(id: string, press: KeyPress, own: CustomShortcuts): readonly string[] {
  const onPage = commandOfKey(press, own);
  const presenterCommand = presenterCommandOf(press, own);
  const kept = onPage !== null && ALLOWED_PAGE_COMMANDS.has(onPage) ? onPage : null;
  const beforeClass = presenterCommand === null ? kept : keyIdOf(presenterCommand);
  const heard = [
    defaultKeys.has(id) ? onPage : null,
    presenterBindings.has(id) || ALLOWED_PAGE_COMMANDS.has(id) ? beforeClass : null,
  ];
  return [...new Set(heard)].filter((other): other is string => other !== null && other !== id);
}

/** A given key is not written down: with it the command gets back its other ones, too. */
function withKey(own: CustomShortcuts, id: string, key: string): CustomShortcuts {
  const { [id]: _before, ...others } = own;
  return key === defaultKeyOf(id) ? others : { ...others, [id]: key };
}

export type RebindResult =
  | { readonly kind: 'chosen'; readonly own: CustomShortcuts }
  /** No letter, digit or sign by itself. */
  | { readonly kind: 'unfit' }
  /** `swapped`: both have each other's key; null where that would only move the trouble. */
  | {
      readonly kind: 'taken';
      readonly key: string;
      readonly by: string;
      readonly swapped: CustomShortcuts | null;
    };

/** What comes of pressing a key for a command. */
export function rebindKey(own: CustomShortcuts, id: string, pressed: KeyPress): RebindResult {
  const key = pressed.key.toLowerCase();
  if (!isSingleKey(pressed) || pressed.alt || key.length !== 1) return { kind: 'unfit' };
  const press = { ...pressed, key, code: '', shift: false };
  // By its name, and by its place on this keyboard.
  const [by, ...more] = new Set([...conflictsOf(id, press, own), ...conflictsOf(id, pressed, own)]);
  if (by === undefined) return { kind: 'chosen', own: withKey(own, id, key) };
  const mine = boundKeyOf(id, own);
  const canSwap =
    more.length === 0 &&
    boundKeyOf(by, own) === key &&
    conflictsOf(by, { ...press, key: mine }, own).every((other) => other === id);
  return { kind: 'taken', key, by, swapped: canSwap ? withKey(withKey(own, id, key), by, mine) : null };
}
