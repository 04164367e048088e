/** `npm run captions`: prints the captions that the page would show for some commands. */
import { readTextFile } from '../../src/host/node/text-file.ts';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { type Locale, loadCatalog } from '../../src/ui/kit/catalog.ts';
import type { Depth } from '../../src/ui/narration/depth.ts';
import { actionFromLine, openStoryHarness } from '../../src/ui/narration/story/testing/story-harness.ts';

const DEPTHS = new Map<string, Depth>([
  ['story', 1],
  ['components', 2],
  ['wire', 3],
]);
const LOCALES: readonly Locale[] = ['en', 'zh-CN'];
/** The diagnosis gives a new object some seconds before it reports a problem. */
const SETTLE_IN_US = 15_000_000;
const USAGE =
  "npm run captions -- 'kubectl run web --image=nginx:1.27' [--depth story] [--locale en] [--seed 42]";

/** `value` if it is one of the words that `flag` takes; a sentence that names them if not. */
function oneOf<T extends string>(flag: string, value: string, words: readonly T[]): T {
  const found = words.find((word) => word === value);
  if (found === undefined) throw new Error(`--${flag} takes ${words.join(', ')}, not "${value}".`);
  return found;
}

/** Files that a kubectl line names behind -f, by the name it gives them. A missing one is kubectl's business. */
function filesOf(line: string): Readonly<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const [, name = ''] of line.matchAll(/(?:-f|--filename)[ =](\S+)/g)) {
    try {
      files[name] = readTextFile(name);
    } catch {
      // kubectl says itself that it is not there.
    }
  }
  return files;
}

async function main(): Promise<void> {
  const { values, positionals } = parseCommandLine({
    name: 'npm run captions --',
    operands: '<command>...',
    description:
      'Run commands in a simulated cluster, one after another, and print the captions that the page would ' +
      'show, with their times in simulated seconds. A command is a quoted kubectl command line or a fault ' +
      'such as "crash etcd-1", "power-off node-1" or "heal". Files named with -f are read from disk.',
    flags: [
      { name: 'depth', value: 'story|components|wire', default: 'story', description: 'Level of detail.' },
      { name: 'locale', value: 'en|zh-CN', default: 'en', description: 'Language of the captions.' },
      {
        name: 'seed',
        value: 'N',
        default: '42',
        description: 'Seed for all random choices in the simulation.',
      },
    ],
  });
  if (positionals.length === 0) throw new Error(`Say what is to be typed: ${USAGE}`);
  const depth = DEPTHS.get(oneOf('depth', values.depth, [...DEPTHS.keys()])) as Depth;
  const locale = oneOf('locale', values.locale, LOCALES);
  if (!/^\d+$/.test(values.seed)) throw new Error(`--seed takes a whole number, not "${values.seed}".`);
  await loadCatalog(locale);
  const play = openStoryHarness(Number(values.seed));
  const runs = positionals.map((line) => ({
    line,
    steps: play.tell(actionFromLine(line, play.roster, filesOf(line)), depth),
  }));
  play.runTo(play.trace.frontierUs + SETTLE_IN_US);
  for (const { line, steps } of runs) {
    console.log(`$ ${line}`);
    for (const step of steps)
      console.log(`${(step.standUs / 1_000_000).toFixed(4).padStart(9)}  ${play.read(step, depth, locale)}`);
    console.log('');
  }
}

main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
});
