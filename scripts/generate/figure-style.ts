/** Keeps the colours and fonts of figures up to date. */
import { execFileSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';

const UI = join(import.meta.dirname, '../../src/ui');
const OUTPUT = join(UI, 'figure/style.json');
const PROGRAM = join(import.meta.dirname, 'figure-style.mjs');
const SOURCES = [join(UI, 'kit/theme.css'), join(UI, 'diagram/font-metrics.json')];

export function writeFigureStyle(): void {
  const isOlder = (path: string) => statSync(path).mtimeMs < statSync(OUTPUT).mtimeMs;
  if (existsSync(OUTPUT) && [PROGRAM, ...SOURCES].every(isOlder)) return;
  execFileSync(process.execPath, [PROGRAM, OUTPUT, ...SOURCES]);
}
