import { expect, test } from 'vitest';
import { iconOf } from '../kit/part-icon.tsx';
import { paletteCommands } from '../panels/commands/commands.ts';
import { type Addon, addonPanels, registerAddons } from '../widgets/addon-registry.ts';
import { ADDONS } from './addons.ts';

registerAddons(ADDONS);

/** The add-on folders that the paths of a glob are in. */
const foldersOf = (files: object): ReadonlySet<string | undefined> =>
  new Set(Object.keys(files).map((path) => /^(?:\.|.*\/addons)\/([^/]+)/.exec(path)?.[1]));

const pageFolders = foldersOf(import.meta.glob('./*/**/*.{ts,tsx,json}'));

test('the page has a folder for each add-on of the engine that has a part', () => {
  expect(pageFolders).toEqual(foldersOf(import.meta.glob('../../engine/addons/*/*/**/*.ts')));
});

test('the descriptor of every folder is in the list', () => {
  const modules = import.meta.glob<Record<string, Addon>>('./*/addon.ts', { eager: true });
  const listed = Object.entries(modules).filter(([, exports]) =>
    Object.values(exports).some((addon) => ADDONS.includes(addon)),
  );
  expect(foldersOf(Object.fromEntries(listed))).toEqual(pageFolders);
  expect(pageFolders).toContain('dns');
});

test('the released panel ids keep their order, and no id is used twice', () => {
  const ids = addonPanels().map(({ id }) => id);
  expect(ids.slice(0, 3)).toEqual(['metrics', 'logs', 'dashboard']);
  expect(new Set(ids).size).toBe(ids.length);
});

test('the palette offers the Logs panel between Events and Faults', () => {
  expect(
    paletteCommands()
      .map(({ id }) => id)
      .join(' '),
  ).toMatch(/events panel-logs .*faults/);
});

test('no panel shares its ID with a command in the palette', () => {
  const ids = paletteCommands().map(({ id }) => id);
  expect(ids.filter((id, i) => ids.indexOf(id) < i)).toEqual([]);
});

test('the icon of an add-on part replaces the question mark', () => {
  expect(iconOf('coredns')).not.toBe(iconOf('no-such-kind'));
});
