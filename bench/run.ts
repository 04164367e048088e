/** `npm run bench [-- --only pods [--against COMMIT]]`: every benchmark prints JSON lines; figures are wall-clock and belong to the machine they ran on. */
import { parseCommandLine } from '../src/host/node/command-line.ts';
import { runBundled } from './bundled.ts';
import * as beside from './pods-compare.ts';

type Bench = () => Promise<void> | void;

const BENCHES: readonly (readonly [name: string, run: Bench])[] = [
  ['pods', () => runBundled('pods')],
  ['seek', () => runBundled('seek')],
  ['network', () => runBundled('network')],
  ['bundle', async () => (await import('./bundle.ts')).run()],
  ['first-load', async () => (await import('./page.ts')).runFirstLoad()],
  ['memory', async () => (await import('./page.ts')).runMemory()],
  ['commands', async () => (await import('./commands.ts')).run()],
  ['frames', async () => (await import('./frames.ts')).run()],
  ['objects', async () => (await import('./objects.ts')).run()],
  ['architecture', async () => (await import('./architecture.ts')).run()],
];

function refuse(sentence: string): never {
  process.stderr.write(`${sentence}\n`);
  process.exit(2);
}

const { values } = parseCommandLine({
  name: 'npm run bench --',
  description: 'Run the benchmarks and print their results as JSON lines.',
  flags: [
    {
      name: 'only',
      value: 'NAMES',
      description: `Comma-separated list of benchmarks: ${BENCHES.map(([name]) => name).join(', ')}.`,
    },
    { name: 'against', value: 'COMMIT', description: 'Compare with another commit. Requires --only pods.' },
  ],
});
const { only, against } = values;
const chosen = only === undefined ? BENCHES : BENCHES.filter(([name]) => only.split(',').includes(name));
if (chosen.length === 0)
  refuse(`there is no benchmark "${only}"; choose from ${BENCHES.map(([name]) => name).join(', ')}.`);
if (against === undefined) for (const [, run] of chosen) await run();
else {
  if (only !== 'pods') refuse('--against goes with --only pods: no other benchmark runs beside a commit.');
  const refusal = beside.refusalOf(against);
  if (refusal !== undefined) refuse(refusal);
  await beside.run(against);
}
