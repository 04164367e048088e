/** `npm run captions`: prints the captions that the page would show for some commands. */
import { readFileSync } from 'node:fs';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { type Locale, loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import type { Depth } from '../../src/ui/narration/depth.ts';
import { actionFromLine, openStoryHarness } from '../../src/ui/narration/story/testing/story-harness.ts';

const DEPTHS = new Map<string, Depth>([
  ['story', 1],
  ['components', 2],
  ['wire', 3],
]);
const LOCALES: readonly Locale[] = ['en', 'zh-CN'];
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
      files[name] = readFileSync(name, 'utf8');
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
      'such as "crash etcd-1", "stop kube-scheduler" or "heal". Files named with -f are read from disk.',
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
  const t = translatorFor(locale);
  const gap = locale === 'en' ? ' ' : '';
  const play = openStoryHarness(Number(values.seed));
  for (const line of positionals) {
    console.log(`$ ${line}`);
    for (const storyStep of play.tell(actionFromLine(line, play.roster, filesOf(line)), depth)) {
      const mark = storyStep.ending === undefined ? '' : ` [${storyStep.ending}]`;
      console.log(
        `${(storyStep.standUs / 1_000_000).toFixed(4).padStart(9)}  ${t.say(storyStep.what)}${gap}${t.say(storyStep.why)}${mark}`,
      );
    }
    console.log('');
  }
}

main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
});
