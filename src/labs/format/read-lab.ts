/** Turns a lab's files and a seed into one variant of the lab. */
import { normalizeLines } from '../../base/encoding/user-text.ts';
import type { FileProblem } from '../../base/schema/file-problem.ts';
import { openYaml, type YamlFile } from '../../base/schema/yaml-file.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import { UPLOAD } from '../../protocol/terminal.ts';
import { type CheckPlan, type FaultPlan, type LabPlan, labSchema } from './lab-schema.ts';
import { asLine, LabTexts, TEXT_FILES } from './lab-texts.ts';
import { type GradedCheck, type Lab, type LabProblem, type LabSource, PLAN_FILE } from './lab.ts';
import { conditionsWithFiles, type Files, stepWithFiles } from './named-files.ts';
import { scheduleSetup } from './schedule-setup.ts';
import { attemptsSchema } from './step-schema.ts';
import { chooseVariant, hasVariables, substitute, type Variant } from './variant.ts';

export type ReadLab =
  | { readonly lab: Lab; readonly problems: readonly [] }
  | { readonly lab: undefined; readonly problems: readonly FileProblem[] };

const HOME_FOLDER = 'home/';
const SECOND = 1_000_000;
/** By then the control plane has its leaders and the nodes are ready. */
const BOOTED_US = 12 * SECOND;
const SIMULATED_TIME_MAX_IN_US = 3 * 3600 * SECOND;

/** A lab without faults has one problem: its task. */
const TASK: FaultPlan = { setup: [], cheats: [] };

interface Reader {
  readonly file: YamlFile;
  readonly plan: LabPlan;
  /** The files that the setup and the checks can name. */
  readonly files: Files;
  readonly texts: LabTexts;
}

function checkOf(id: string, check: CheckPlan, { files, texts }: Reader): GradedCheck {
  const wordingIn = (...sections: readonly string[]) => {
    const line = (part: string) => asLine(texts.optional(...sections.map((name) => `check.${name}.${part}`)));
    return { tried: line('tried'), expected: line('expected') };
  };
  return {
    id,
    label: asLine(texts.required(`check.${id}`)),
    wording: {
      ...Object.fromEntries(check.expect.map((_, i) => [i, wordingIn(`${id}.${i + 1}`, id)])),
      experiment: wordingIn(`${id}.experiment`),
    },
    isGuard: check.guard,
    weight: check.weight,
    since: check.since,
    experiment: check.experiment.map((step) => stepWithFiles(step, files)),
    withinUs: check.within,
    conditions: conditionsWithFiles(check.expect, files),
  };
}

function solutionsOf(id: string, fault: FaultPlan, { file, plan }: Reader): LabProblem['solutions'] {
  const solutions =
    fault.solutions ?? (plan.solutions === undefined ? [] : file.read(attemptsSchema, 'solutions'));
  if (solutions?.length !== 0) return solutions ?? [];
  if (fault === TASK) file.report('the lab needs "solutions"');
  else file.report(`faults.${id} needs "solutions"`, 'faults', id);
  return [];
}

/** A fault's own texts, solutions and lesson take the place of the lab's. Cheats add up. */
function problemOf(id: string, fault: FaultPlan, reader: Reader, checks: readonly GradedCheck[]): LabProblem {
  const { plan, files, texts } = reader;
  const { clue, fixed } = fault;
  const text = (name: string) => texts.optional(`${id}.${name}`, name);
  return {
    id,
    fixed: fixed
      ? conditionsWithFiles(fixed, files)
      : checks.flatMap((check) => (check.isGuard || check.experiment.length > 0 ? [] : check.conditions)),
    clue: clue ? { line: clue.run.trimEnd(), prints: clue.prints } : null,
    solutions: solutionsOf(id, fault, reader),
    cheats: [...fault.cheats, ...plan.cheats],
    lesson: fault.lesson ?? plan.lesson,
    hints: [text('hint-1'), text('hint-2')],
    cause: asLine(text('cause')),
    fix: asLine(text('fix')),
    advice: asLine(text('advice')),
    explanation: text('explanation'),
  };
}

function uploadOf(files: Files): readonly JournalEntry[] {
  const home = Object.entries(files).flatMap(([name, text]) =>
    name.startsWith(HOME_FOLDER) ? [[name.slice(HOME_FOLDER.length), text] as const] : [],
  );
  if (home.length === 0) return [];
  const action = { kind: 'kubectl', session: UPLOAD, line: UPLOAD, files: Object.fromEntries(home) } as const;
  return [{ atUs: BOOTED_US - SECOND, action }];
}

function simulatedTimeInUs({ startUs, checks }: Lab): number {
  const waits = checks.flatMap(({ experiment, withinUs }) => [
    withinUs,
    ...experiment.map((step) => (step.kind === 'wait' ? step.durationInUs : 0)),
  ]);
  return waits.reduce((sum, us) => sum + us, startUs);
}

function readVariant(id: string, seed: number, variant: Variant, reader: Reader): Lab {
  const { file, plan, files, texts } = reader;
  const { kind, level, topic, minutes, competencies } = plan;
  const checks = [...plan.checks].map(([name, check]) => checkOf(name, check, reader));
  if (checks.every((check) => check.isGuard))
    file.report('the lab needs a check in "checks" that is not a guard', 'checks');
  // Faults that this seed does not plant are read too, so that their mistakes are reported.
  const faults = [...plan.faults].map(([name, fault]) => ({
    fault,
    problem: problemOf(name, fault, reader, checks),
  }));
  const active = faults.filter(({ problem }) => variant.faults.includes(problem.id));
  const steps = [...plan.setup, ...active.flatMap(({ fault }) => fault.setup)];
  const { journal, mayFail, endUs } = scheduleSetup(steps, files, BOOTED_US);
  const lab: Lab = {
    id,
    kind,
    level,
    topic,
    minutes,
    competencies,
    title: texts.each(({ title }) => title),
    summary: texts.each(({ summary }) => summary),
    seed,
    world: { preset: plan.world, seed: plan.seed ?? seed },
    setup: [...uploadOf(files), ...journal],
    mayFail,
    startUs: endUs + plan['starts-after'],
    task: texts.required('task'),
    checks,
    problems:
      faults.length > 0 ? active.map(({ problem }) => problem) : [problemOf('', TASK, reader, checks)],
    faultCount: faults.length,
    hasVariants: faults.length > 1 || variant.variables.size > 0,
  };
  if (simulatedTimeInUs(lab) > SIMULATED_TIME_MAX_IN_US)
    file.report('the setup and the experiments wait for more than 3 hours in total');
  texts.reportUnused();
  return lab;
}

const openPlan = (text: string, problems: FileProblem[]): YamlFile | undefined =>
  openYaml(PLAN_FILE, text, problems, 'the lab');

/** The index shows the title and the summary without choosing a variant. */
function checkHeadings(files: Files, problems: FileProblem[]): void {
  for (const file of Object.values(TEXT_FILES))
    if (hasVariables(files[file]?.split(/^## /m, 1)[0] ?? ''))
      problems.push({ file, line: 1, text: 'the title and the summary cannot use variables' });
}

function readFiles({ id, files: given }: LabSource, seed: number, problems: FileProblem[]): Lab | undefined {
  const templates = Object.entries(given).map(([name, text]) => [name, normalizeLines(text)] as const);
  const template = openPlan(normalizeLines(given[PLAN_FILE] ?? ''), problems);
  const variant = template && chooseVariant(template, seed);
  if (variant !== undefined && variant.variables.size > 0) checkHeadings(given, problems);
  if (variant === undefined || problems.length > 0) return undefined;
  const all = Object.fromEntries(
    templates.map(([name, text]) => [name, substitute(name, text, variant.variables, problems)]),
  );
  const file = openPlan(all[PLAN_FILE] ?? '', problems);
  const plan = file?.read(labSchema);
  if (file === undefined || plan === undefined) return undefined;
  const reserved = [PLAN_FILE, ...Object.values(TEXT_FILES)];
  const files = Object.fromEntries(Object.entries(all).filter(([name]) => !reserved.includes(name)));
  return readVariant(id, seed, variant, { file, plan, files, texts: new LabTexts(all, problems) });
}

/** `seed` is a whole number from 0 up. */
export function readLab(source: LabSource, seed: number): ReadLab {
  const found: FileProblem[] = [];
  const lab = readFiles(source, seed, found);
  if (lab !== undefined && found.length === 0) return { lab, problems: [] };
  const { id, origin } = source;
  const located = found.map(({ file, line, text }) =>
    origin === undefined
      ? { file: `${id}/${file}`, line, text }
      : { file: origin.name, line: line + (origin.linesBefore[file] ?? 0), text },
  );
  const unique = new Map(located.map((problem) => [JSON.stringify(problem), problem]));
  return { lab: undefined, problems: [...unique.values()] };
}
