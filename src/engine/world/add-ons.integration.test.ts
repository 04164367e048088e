import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ADD_ONS } from '../../protocol/presets.ts';
import * as descriptors from '../addons/index.ts';
import { PRESET_SETTINGS } from './preset-settings.ts';

const addOns = Object.values(descriptors);

test('every add-on folder is listed in the index', () => {
  const entries = readdirSync(join(import.meta.dirname, '../addons'), { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name.replaceAll('-', ''));
  const listed = Object.keys(descriptors).map((name) => name.toLowerCase());
  expect(listed.sort()).toEqual(folders.sort());
});

test('every preset name is declared once, by an add-on or as a setting', () => {
  const declared = [...addOns.map(({ presets }) => presets), PRESET_SETTINGS].flatMap(Object.keys);
  expect(declared.sort()).toEqual([...ADD_ONS, 'federation'].sort());
});

test('no image, binary or part kind is declared twice', () => {
  const programs = addOns.flatMap((addOn) => addOn.programs ?? []);
  for (const names of [
    addOns.flatMap(({ images = [] }) => images.map(({ repository }) => repository)),
    programs.map(({ binary }) => binary),
    programs.flatMap(({ part }) => part?.kind ?? []),
  ])
    expect(names).toEqual([...new Set(names)]);
});
