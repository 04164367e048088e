/**
 * Writes src/kube/notation/time-zones.json from the time zone files of this machine: names of zones by the rule that holds from now on, in the notation of POSIX TZ
 * (the last line of a TZif file). `npm run time-zones -- DIRECTORY`; the default is /usr/share/zoneinfo. The data is in the public domain.
 */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = process.argv[2] ?? '/usr/share/zoneinfo';
const TARGET = join(import.meta.dirname, '../../src/kube/notation/time-zones.json');
const OTHER = /^(posix|right|posixrules|localtime|Factory)(\/|$)/;

const byRule = new Map<string, string[]>();

function read(folder: string): void {
  for (const entry of readdirSync(join(ROOT, folder)).sort()) {
    const name = folder === '' ? entry : `${folder}/${entry}`;
    if (OTHER.test(name)) continue;
    if (statSync(join(ROOT, name)).isDirectory()) {
      read(name);
      continue;
    }
    const bytes = readFileSync(join(ROOT, name));
    if (bytes.toString('latin1', 0, 4) !== 'TZif') continue;
    const rule = bytes.toString('latin1').trimEnd().split('\n').at(-1) ?? '';
    byRule.set(rule, [...(byRule.get(rule) ?? []), name]);
  }
}

read('');
const table = Object.fromEntries(
  [...byRule].sort(([a], [b]) => (a < b ? -1 : 1)).map(([rule, names]) => [rule, names.join(' ')]),
);
writeFileSync(TARGET, `${JSON.stringify(table, null, 1)}\n`);
