/** Writes the source files that are derived from dependencies. `npm install`, the bundler and the tests run it. */
import { writeDescriptions } from './descriptions.ts';
import { writeFigureStyle } from './figure-style.ts';
import { writeQuickJs } from './quickjs.ts';

export function writeDerivedFiles(): void {
  writeDescriptions();
  writeQuickJs();
  writeFigureStyle();
}

if (process.argv[1] === import.meta.filename) writeDerivedFiles();
