/** A browser draws any CSS colour, but a figure only those that `resolveColour` knows. So pictures may name no others. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resolveColour } from '../../src/ui/figure/colours.ts';

const UI = join(import.meta.dirname, '../../src/ui');
const SOURCES =
  '{architecture,canvas,cluster-model,diagram,figure,forms,pictures,replay,shapes,story}/**/*.{ts,tsx}';

const NAMES =
  'black|white|silver|gr[ae]y|red|maroon|orange|yellow|gold|olive|lime|green|teal|aqua|cyan|blue|navy|purple|fuchsia|magenta|pink|brown';
const COLOUR = new RegExp(
  [
    String.raw`(?<=['"])(?:(?:light|dark)?(?:${NAMES})|currentColor|#[\da-f]{3,8})(?=['"])`,
    String.raw`var\(--(?!font-)[\w-]+(?:,[^)]*)?\)`,
    String.raw`(?<=['"\x60])(?:rgba?|hsla?|hwb|(?:ok)?l(?:ab|ch)|color|color-mix|light-dark)\(`,
  ].join('|'),
  'gi',
);

/** `mix` writes the one kind of `color-mix` that a figure reads, and an icon inherits a colour that it has resolved. */
const ALLOWED = ['diagram/frame.ts: color-mix(', 'figure/svg-node.ts: currentColor'];

function isResolved(colour: string): boolean {
  try {
    resolveColour(colour, 'light');
    resolveColour(colour, 'dark');
    return true;
  } catch {
    return false;
  }
}

const unresolvedIn = (source: string): readonly string[] =>
  (source.match(COLOUR) ?? []).filter((colour) => !isResolved(colour));

test('a figure can draw every colour in the sources of the pictures', () => {
  const found = globSync(SOURCES, { cwd: UI, exclude: ['**/*.test.*', '**/testing/**'] }).flatMap((path) =>
    unresolvedIn(readFileSync(join(UI, path), 'utf8')).map((one) => `${path.replaceAll('\\', '/')}: ${one}`),
  );
  expect(found.toSorted()).toEqual(ALLOWED);
});

test.each([`mix(fill, 'black', 0.25)`, `fill="#fff"`, `'var(--nowdim)'`, '`rgb(${r} 0 0)`'])(
  '%s is found',
  (source) => {
    expect(unresolvedIn(source)).toHaveLength(1);
  },
);
