/**
 * `npm run lessons` plays every lesson without a browser, by stepping and at three speeds, and compares the
 * captions. It also runs each value of a dial. `npm run lessons -- validate PATH…` checks lessons against the format.
 */
import { basename } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { runExperiment } from '../../src/host/experiment/experiment.ts';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { experimentOf, figureOf } from '../../src/lessons/format/dial.ts';
import type { Dial, Lesson } from '../../src/lessons/format/lesson.ts';
import type { ReadLesson } from '../../src/lessons/format/read-lesson.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { answerProblems } from '../../src/ui/learn/player/testing/answer-problems.ts';
import { runDialValue } from '../../src/ui/learn/dial/run-dial-value.ts';
import { localEngine, runLesson } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { secondsAtQuestions } from '../../src/ui/learn/player/testing/seconds-at-questions.ts';
import { lessonWarnings } from '../../src/ui/lesson-state/lesson-warnings.ts';
import {
  counterexampleFolders,
  lessonFolders,
  lessonPathsAt,
  problemLine,
  readLessonAt,
  readLessonFolder,
} from '../build/lesson-files.ts';

const SPEEDS = [2, 6, 16];
const MINUTES_MAX = 10;

/** Prints the errors and warnings of a lesson, and returns the number of warnings. */
function printFindings(read: ReadLesson): number {
  const { say } = translatorFor('en');
  const warnings = lessonWarnings(read).map((one) => ({ ...one, text: `warning: ${say(one.text)}` }));
  for (const finding of [...read.problems, ...warnings]) console.log(problemLine(finding));
  return warnings.length;
}

function validate(paths: readonly string[]): boolean {
  let isSound = true;
  const folders =
    paths.length > 0 ? paths.flatMap(lessonPathsAt) : [...lessonFolders(), ...counterexampleFolders()];
  for (const folder of folders) {
    const read = readLessonAt(folder);
    const { lesson, problems } = read;
    const count = printFindings(read);
    const verdict = count === 0 ? 'sound' : `${count} ${count === 1 ? 'warning' : 'warnings'}`;
    if (problems.length > 0) isSound = false;
    else console.log(`${lesson.id}: ${verdict}, ${lesson.steps.length} steps`);
  }
  return isSound;
}

/** What the runs of a lesson say against it, and how long a reader takes who reads everything. */
async function trial(lesson: Lesson, isTold: boolean) {
  const first = await runLesson(lesson, 'step');
  if (isTold) for (const text of first.told) console.log(`  ${text}`);
  if (first.stall.length > 0) return { complaints: first.stall, seconds: 0, sentences: first.said.length };
  const others = await Promise.all(SPEEDS.map((speed) => runLesson(lesson, speed)));
  const complaints = [first, ...others].flatMap((run, i) => {
    const manner = i === 0 ? 'by stepping' : `at speed ${SPEEDS[i - 1]}`;
    if (!run.isOver) return [`${manner} it stops after "${run.said.at(-1)}"`, ...run.stall];
    const at = run.said.findIndex((text, j) => text !== first.said[j]);
    const wrong = answerProblems(lesson, run).map((text) => `${manner} ${text}`);
    return at < 0 ? wrong : [`${manner} it says "${run.said[at]}" instead of "${first.said[at]}"`, ...wrong];
  });
  const seconds = Math.round((others[0]?.seconds ?? 0) + secondsAtQuestions(lesson));
  if (seconds > MINUTES_MAX * 60)
    complaints.push(`it takes ${seconds} s; ${MINUTES_MAX} minutes are allowed`);
  return { complaints, seconds, sentences: first.said.length };
}

async function playOne(lesson: Lesson, isTold: boolean): Promise<boolean> {
  const { complaints, seconds, sentences } = await trial(lesson, isTold);
  // A lesson plays in microtasks alone. Pending timers and WeakRefs keep its sessions until the event loop runs.
  await setTimeout();
  const name = lesson.id.padEnd(24);
  console.log(
    `${complaints.length === 0 ? '✓' : '✗'} ${name} ${sentences} sentences${seconds > 0 ? `, ${seconds} s` : ''}`,
  );
  for (const text of complaints) console.log(`    ${text}`);
  return complaints.length === 0;
}

async function outcomeOf(dial: Dial, world: string, value: string): Promise<string> {
  if ('plot' in dial)
    return `${value} → ${figureOf(dial, runExperiment(experimentOf(dial, world, value))) ?? 'never'}`;
  await runDialValue(localEngine(), dial, world, value);
  return value;
}

/** Prints the figure of each value, and fails if a command of the setup does. */
async function runDial({ id, world, dial }: Lesson): Promise<boolean> {
  if (dial === undefined) return true;
  const figures: string[] = [];
  for (const value of dial.values) {
    try {
      figures.push(await outcomeOf(dial, world, value));
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      console.log(`✗ ${id.padEnd(24)} the dial fails at ${value}\n    ${error.message}`);
      return false;
    }
  }
  console.log(`✓ ${id.padEnd(24)} dial: ${figures.join(', ')}`);
  return true;
}

/** The misconceptions that a lesson meets, as far as they have a counter-world. */
function counterWorldsOf({ steps }: Lesson): readonly string[] {
  const named = new Set(
    steps.flatMap(({ ask }) => Object.values(ask?.wrong ?? {}).map((id) => id.toLowerCase())),
  );
  return counterexampleFolders().filter((folder) => named.has(basename(folder)));
}

async function play(folders: readonly string[], isTold: boolean, runsDials: boolean): Promise<boolean> {
  let isSound = true;
  const met = new Map<string, Lesson>();
  for (const folder of folders) {
    const read = readLessonAt(folder);
    const { lesson, problems } = read;
    printFindings(read);
    if (problems.length > 0) isSound = false;
    else isSound = (await playOne(lesson, isTold)) && isSound;
    if (problems.length === 0 && runsDials) isSound = (await runDial(lesson)) && isSound;
    for (const scene of counterWorldsOf(lesson)) {
      const { lesson: told } = readLessonFolder(scene);
      met.set(`${told.id} in ${lesson.world}`, { ...told, world: lesson.world });
    }
  }
  for (const [id, scene] of met) isSound = (await playOne({ ...scene, id }, isTold)) && isSound;
  return isSound;
}

async function main(): Promise<boolean> {
  const { values, positionals } = parseCommandLine({
    name: 'npm run lessons --',
    operands: '[validate] [path]...',
    description:
      'Play lessons without a browser, step by step and at three speeds, and check that every run shows the ' +
      'same text. Then run each value of their dials. With "validate", only check the lesson files. A path is a lesson folder, a .lesson file or ' +
      'a folder of lessons; the default is all built-in lessons.',
    flags: [
      { name: 'told', description: 'Also print the text of each lesson as it plays.' },
      { name: 'skip-dials', description: 'Do not run the dials.' },
    ],
  });
  if (positionals[0] === 'validate') return validate(positionals.slice(1));
  const folders = positionals.length > 0 ? positionals.flatMap(lessonPathsAt) : lessonFolders();
  return play(folders, values.told, !values['skip-dials']);
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 2;
}
