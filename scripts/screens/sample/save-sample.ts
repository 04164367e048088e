/** Saves the replays of a random sample of commands, for a reader to mark. */
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { actionStory } from '../../../src/ui/replay/action-story.ts';
import type { TerminalCommand } from '../../../src/ui/trace/terminal-commands.ts';
import type { FigurePage } from '../figure-page.ts';
import type { PictureSettings, stepPictures } from '../step-pictures.ts';
import type { CourseCommand } from './course.ts';
import { playCommand } from './play.ts';
import { recordOf } from './run-record.ts';

export interface SampleSettings extends PictureSettings {
  readonly picturesOf: typeof stepPictures;
  readonly page: FigurePage;
  readonly folder: string;
  readonly preset: string;
}

const FRAMES_PER_FILE = 2;
const OUTPUT_LINES_MAX = 30;
const TITLE_LINES_MAX = 3;

function firstLines(text: string, max: number): string {
  const lines = text.split('\n');
  return lines.length > max
    ? [...lines.slice(0, max), `… ${lines.length - max} more lines`].join('\n')
    : text;
}

const codeBlock = (lines: readonly string[]): string => ['```', ...lines, '```'].join('\n');

const outputOf = ({ output }: TerminalCommand): string => output.map(({ text }) => text).join('\n');

/** A line of the setup shows its output only if it failed. */
const setupLineOf = (line: TerminalCommand): string =>
  `$ ${line.prompt.text}${line.exit?.text === '0' ? '' : `\n${firstLines(outputOf(line), 2)}`}`;

/** Returns the paragraphs of its entry in the index. */
async function saveReplay(
  command: CourseCommand,
  name: string,
  settings: SampleSettings,
): Promise<readonly string[]> {
  const { page, folder, preset, t } = settings;
  const played = playCommand(command, preset);
  const last = played.typed.at(-1) as TerminalCommand;
  const steps = actionStory(played.trace, played.action, t);
  const pictures = settings.picturesOf(played, steps, settings);
  writeFileSync(join(folder, `${name}.txt`), recordOf(played));
  const files: string[] = [];
  for (let i = 0; i < pictures.length; i += FRAMES_PER_FILE) {
    const file = `${name}-${files.length + 1}.png`;
    const title = firstLines(`$ ${last.prompt.text}`, TITLE_LINES_MAX);
    await page.save(join(folder, file), pictures.slice(i, i + FRAMES_PER_FILE), title);
    files.push(file);
  }
  const problems = pictures.flatMap((picture) =>
    picture.problems.map((one) => `${t.say(picture.step.what)} ${one}`),
  );
  const setup = played.typed.slice(0, -1).map(setupLineOf);
  return [
    ...(setup.length > 0 ? ['Setup:', codeBlock(setup)] : []),
    last.exit ? `Exit code ${last.exit.text}:` : 'Still running:',
    codeBlock([`$ ${last.prompt.text}`, firstLines(outputOf(last), OUTPUT_LINES_MAX)]),
    [
      `- Steps: ${steps.map(({ what }) => what.code).join(', ') || 'none'}`,
      `- Frames: ${files.join(', ') || 'none'}`,
      `- Problems: ${problems.join('; ') || 'none'}`,
    ].join('\n'),
  ];
}

/** `commands` are keyed by their numbers in the sample. */
export async function saveSample(
  commands: ReadonlyMap<number, CourseCommand>,
  settings: SampleSettings,
): Promise<void> {
  const index = join(settings.folder, 'index.md');
  rmSync(settings.folder, { recursive: true, force: true });
  mkdirSync(settings.folder, { recursive: true });
  for (const [number, command] of commands) {
    const name = String(number).padStart(2, '0');
    console.log(`${name} ${command.text.split('\n')[0]}`);
    const paragraphs = await saveReplay(command, name, settings).catch((error: unknown) => {
      console.log(`    ${error}`);
      process.exitCode = 1;
      return [
        'It throws:',
        codeBlock([`$ ${command.text}`, String(error instanceof Error ? error.stack : error)]),
      ];
    });
    const heading = `## ${name}: ${command.course.checkout.name}/${command.document}`;
    appendFileSync(index, `${[heading, ...paragraphs].join('\n\n')}\n\n`);
  }
  console.log(index);
}
