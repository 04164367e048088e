/** Gives each step that has a `manifest` or an `app` its file, which may come with any action of the lesson. */
import { type Path, sentence } from '../../base/schema/issue.ts';
import type { Report } from '../../base/schema/values.ts';
import type { StepManifest } from '../../protocol/step-manifest.ts';
import { hasBlanks } from './has-blanks.ts';
import type { LessonAction, LessonStep } from './lesson.ts';
import type { ManifestChoice } from './manifest-schema.ts';
import { readApp } from './read-app.ts';
import { readManifest } from './read-manifest.ts';

export interface WrittenStep extends LessonStep {
  readonly manifestChoice?: ManifestChoice;
  readonly appFile?: string;
}

type Command = Extract<LessonAction, { readonly kind: 'kubectl' }>;

/** The page appends `--dry-run=server` to it. */
const PLAIN_APPLY = /^kubectl (?:apply|create|replace) [\w ./=-]+$/;

const commandsOf = (steps: readonly LessonStep[]): readonly Command[] =>
  steps.flatMap(({ acts }) => acts.filter((act) => act.kind === 'kubectl'));

/** Of several commands on one line, the one that uses the file. */
const partWith = (file: string, { line }: Command): string =>
  line.split('; ').findLast((part) => part.includes(file)) ?? line;

function taskProblem(
  { kind, checks = [], manifestChoice }: WrittenStep,
  solution: Command | undefined,
): readonly [text: string, ...path: Path] | undefined {
  if (manifestChoice === undefined || manifestChoice.blanks.length === 0)
    return checks.length > 0 ? ['"checks" needs a "manifest" with "blanks"', 'checks'] : undefined;
  const { file, text } = manifestChoice;
  if (kind !== 'try') return ['only a "try" step can have blanks', 'manifest', 'blanks'];
  if (checks.length === 0) return ['a task with blanks needs "checks"', 'manifest', 'blanks'];
  if (text !== undefined)
    return [`a task takes ${file} from the "files" of its solution`, 'manifest', 'text'];
  return solution && Object.hasOwn(solution.files, file) && PLAIN_APPLY.test(solution.line)
    ? undefined
    : [
        `the solution must be one command such as "apply -f ${file}", with ${file} in its "files"`,
        'solution',
      ];
}

const commandWith = (file: string, commands: readonly Command[]): Command | undefined =>
  commands.find(({ files }) => Object.hasOwn(files, file));

function unknownFileText(file: string, commands: readonly Command[]): string {
  const known = [...new Set(commands.flatMap(({ files }) => Object.keys(files)))];
  return `no action has ${file} in its "files"${known.length > 0 ? `; the files are ${known.join(', ')}` : ''}`;
}

function manifestOf(
  choice: ManifestChoice,
  commands: readonly Command[],
  complain: (text: string, ...path: Path) => void,
): StepManifest | undefined {
  const { file, text } = choice;
  const command = text === undefined ? commandWith(file, commands) : undefined;
  const content = text ?? command?.files[file];
  if (content === undefined) {
    complain(unknownFileText(file, commands), 'manifest', 'file');
    return undefined;
  }
  const read = readManifest(choice, content, command ? partWith(file, command) : '');
  if ('file' in read) return read;
  for (const problem of read) complain(problem.text, 'manifest', ...problem.path);
  return undefined;
}

const hasOwnPicture = ({ subjects, show, view, xray, inside }: LessonStep): boolean =>
  subjects.length > 0 || show.length > 0 || view !== 'cluster' || xray !== null || inside !== '';

const showing = (step: LessonStep, manifest: StepManifest): LessonStep => ({
  ...step,
  manifest,
  subjects: [`manifest:${manifest.file}`, ...step.subjects],
});

function withApp(
  step: LessonStep,
  file: string,
  commands: readonly Command[],
  complain: (text: string, ...path: Path) => void,
): LessonStep {
  const command = commandWith(file, commands);
  const app = command
    ? readApp(file, command.files[file] ?? '', partWith(file, command))
    : unknownFileText(file, commands);
  if (typeof app !== 'string')
    return { ...step, app: { ...app, marksNew: step.kind === 'end' }, subjects: [`app:${file}`] };
  complain(app, 'app');
  return step;
}

export function withManifests(
  setup: readonly LessonStep[],
  written: readonly WrittenStep[],
  report: Report,
): readonly LessonStep[] {
  const steps = written.map((own, i) => {
    const { manifestChoice: choice, appFile, ...step } = own;
    const complain = (text: string, ...path: Path): void => report(sentence(text), 'steps', i, ...path);
    const solution = step.kind === 'try' ? commandsOf(written.slice(i + 1, i + 2)) : [];
    const problem = taskProblem(own, solution[0]);
    if (problem !== undefined) complain(...problem);
    if ((choice ?? appFile) === undefined || problem !== undefined) return step;
    if (appFile !== undefined && (choice !== undefined || hasOwnPicture(step)))
      complain(
        '"app" takes the whole picture, so the step cannot have "manifest", "subjects" or a view',
        'app',
      );
    else if (hasOwnPicture({ ...step, subjects: [] }))
      complain('"manifest" takes the whole picture, so the step cannot have another view', 'manifest');
    // The version that was used last, or else the first one to come.
    const commands = [
      ...(choice?.blanks.length ? solution : []),
      ...commandsOf([...setup, ...written.slice(0, i + 1)]).toReversed(),
      ...commandsOf(written.slice(i + 1)),
    ];
    if (choice === undefined) return withApp(step, appFile ?? '', commands, complain);
    const manifest = manifestOf(choice, commands, complain);
    return manifest === undefined ? step : showing(step, manifest);
  });
  // The step after a task shows its result, unless it chooses another picture. The comment in its command
  // keeps a learner who types the same line, without the file, from ending the task.
  return steps.map((step, i) => {
    const task = hasBlanks(steps[i - 1]) ? steps[i - 1]?.manifest : undefined;
    if (task === undefined) return step;
    const solved = {
      ...step,
      acts: step.acts.map((act) => ({ ...act, line: `${task.command} # solution` })),
    };
    return hasOwnPicture(step) ? solved : showing(solved, task);
  });
}
