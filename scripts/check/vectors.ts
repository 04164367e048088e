// npm run vectors -- [--dir DIR] [--diff] [--only NAME]
// Plays recorded cases of the real Kubernetes against the product's own functions, and prints how many come out the same.
import { existsSync, statSync } from 'node:fs';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import type { Miss } from '../../src/kube/testing/vectors.ts';
import { defaultVectors, findVectors, playFile, type VectorFile } from '../../tests/vectors/vector-files.ts';

const USAGE = 'npm run vectors -- [--dir DIR] [--diff] [--only NAME]';
const MISSES_SHOWN = 3;
const TEXT_MAX = 3000;

const show = (value: unknown): string => {
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? String(value));
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)} …` : text;
};

function explain({ id, wanted, got }: Miss): string {
  return `  ${id}\n    wanted ${show(wanted)}\n    got    ${show(got)}`;
}

/** `quantity`, `quantity.jsonl`, `vectors/quantity.jsonl` and `raft` all name files. */
function isNamed({ path, folder }: VectorFile, name: string): boolean {
  const bare = path.replace(/\.\w+$/, '');
  return [path, bare, folder].includes(name) || bare.split('/').includes(name.replace(/\.\w+$/, ''));
}

function filesIn(directory: string): readonly VectorFile[] {
  if (!existsSync(directory) || !statSync(directory).isDirectory())
    throw new Error(`There is no directory ${directory}: name one with --dir, or with ORACLE_DIR.`);
  const files = findVectors(directory);
  if (files.length === 0) throw new Error(`${directory} holds no files of recorded cases.`);
  return files;
}

function chosenFiles(directory: string | undefined, only: string | undefined): readonly VectorFile[] {
  const files = directory === undefined ? defaultVectors() : filesIn(directory);
  const chosen = only === undefined ? files : files.filter((file) => isNamed(file, only));
  if (chosen.length === 0)
    throw new Error(
      `${directory ?? 'The repository'} holds no cases named "${only}". There are ${files.map(({ path }) => path).join(', ')}.`,
    );
  return chosen;
}

function main(): void {
  const { values } = parseCommandLine({
    name: 'npm run vectors --',
    description:
      'Run test vectors recorded from upstream code against the simulator and print how many match.',
    flags: [
      {
        name: 'dir',
        value: 'DIR',
        description: 'Read the vectors from this directory instead of $ORACLE_DIR or tests/vectors/recorded.',
      },
      { name: 'only', value: 'NAME', description: 'Run only this file or folder, such as quantity or raft.' },
      { name: 'diff', description: `Show the first ${MISSES_SHOWN} mismatches of each file.` },
    ],
  });
  let passed = 0;
  let failed = 0;
  for (const file of chosenFiles(values.dir ?? process.env['ORACLE_DIR'], values.only)) {
    const score = playFile(file);
    if (score === undefined) {
      console.log(`${file.path} no adapter`);
      continue;
    }
    const { total, misses } = score;
    passed += total - misses.length;
    failed += misses.length;
    console.log(`${file.path} ${total - misses.length}/${total}`);
    if (values.diff) for (const miss of misses.slice(0, MISSES_SHOWN)) console.log(explain(miss));
  }
  console.log(`${passed} passed, ${failed} failed`);
}

try {
  main();
} catch (error) {
  console.error(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`);
  process.exitCode = 2;
}
