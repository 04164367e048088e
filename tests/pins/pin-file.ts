/** Writes the steps of a story as a pin, and compares it with its file. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import type { StepPicture } from '../../scripts/screens/step-pictures.ts';
import type { Text } from '../../src/protocol/text.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { AREAS } from '../../src/ui/scene/testing/story-problems.ts';
import { type Line, printOutlines } from './outline.ts';
import { overlayShapesOf } from './overlay-shapes.ts';
import { outlineOf } from './picture-text.ts';

/** Set by `npm run pins`. */
export const IS_UPDATING = process.env['UPDATE_PINS'] === '1';

/** Pins show each step at its hold, in English and at the wide size. */
export const PINNED = { t: translatorFor('en'), area: AREAS.wide, shares: [1] };

export interface PinnedStep {
  readonly title: string;
  /** The caption, and whatever else the page shows outside the stage. */
  readonly notes: readonly string[];
  readonly outline: readonly Line[];
}

interface Caption {
  readonly what: Text;
  readonly why: Text;
  readonly title?: Text;
  readonly ending?: string;
}

export function pinnedStepOf({ step, frame, overlays }: StepPicture<Caption>): PinnedStep {
  const { t } = PINNED;
  return {
    title: [step.title && t.say(step.title), step.ending && `[${step.ending}]`].filter(Boolean).join(' '),
    notes: [t.say(step.what), t.say(step.why)].filter(Boolean),
    outline: outlineOf(frame, overlayShapesOf(overlays)),
  };
}

export function pinOf(steps: readonly PinnedStep[]): string {
  const pictures = printOutlines(steps.map(({ outline }) => outline));
  return steps
    .map(({ title, notes }, i) =>
      [
        `== ${i + 1} ${title}`,
        ...notes.flatMap((note) => note.split('\n')).map((note) => `> ${note}`),
        ...(pictures[i] ?? []),
        '',
      ]
        .map((line) => line.trimEnd())
        .join('\n'),
    )
    .join('\n');
}

const pathOf = (name: string): string => join(import.meta.dirname, `${name}.txt`);

export function readPin(name: string): string {
  if (!existsSync(pathOf(name)))
    throw new Error(`The pin ${name} is missing. Run "npm run pins -- ${name}".`);
  return readFileSync(pathOf(name), 'utf8');
}

export const sectionsOf = (pin: string): readonly string[] =>
  pin.split(/^(?=== \d)/m).map((section) => section.trimEnd());

/** Reports only the first step that differs, because a whole pin is too long to read in a terminal. */
export function expectSections(name: string, actual: readonly string[], pinned: readonly string[]): void {
  const message = `${name} has changed. If that is intended, run "npm run pins -- ${name}" and read the diff`;
  for (const [i, section] of actual.entries()) expect(section, message).toBe(pinned[i]);
  expect(actual.length, message).toBe(pinned.length);
}

export function expectPin(name: string, text: string): void {
  if (IS_UPDATING) {
    mkdirSync(dirname(pathOf(name)), { recursive: true });
    writeFileSync(pathOf(name), text);
  }
  expectSections(name, sectionsOf(text), sectionsOf(readPin(name)));
}
