/** Turns a lab's files and a seed into one variant of the lab. */
import { normalizeLines } from '../../base/encoding/user-text.ts';
import {
  type LessonProblem,
  openYaml,
  reportProblem,
  type YamlCursor,
  yamlEnum,
} from '../../lessons/format/yaml-cursor.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import { readPreset } from '../../protocol/presets.ts';
import { UPLOAD } from '../../protocol/terminal.ts';
import { COMPETENCIES } from '../competencies.ts';
import { Fields } from './fields.ts';
import { asLine, LabTexts, TEXT_FILES } from './lab-texts.ts';
import {
  type GradedCheck,
  type Lab,
  LAB_KINDS,
  LAB_LEVELS,
  LAB_TOPICS,
  type LabCard,
  type LabProblem,
  type LabSource,
  PLAN_FILE,
} from './lab.ts';
import { readConditions } from './read-conditions.ts';
import { type Files, readAttempt, readSteps, scheduleSetup } from './read-steps.ts';
import { chooseVariant, hasVariables, substitute } from './variant.ts';

export type ReadLab =
  | { readonly lab: Lab; readonly problems: readonly [] }
  | { readonly lab: undefined; readonly problems: readonly LessonProblem[] };

const PLAN_FIELDS = [
  ...'kind level topic minutes competencies lesson world seed vars'.split(' '),
  ...'setup starts-after checks plant faults solutions cheats'.split(' '),
];
const FAULT_FIELDS = 'group set setup clue fixed solutions cheats lesson'.split(' ');
const CHECK_FIELDS = 'guard weight experiment within expect'.split(' ');
const HOME_FOLDER = 'home/';
const SECOND = 1_000_000;
/** By then the control plane has its leaders and the nodes are ready. */
const BOOTED_US = 12 * SECOND;
const SIMULATED_TIME_MAX_IN_US = 3 * 3600 * SECOND;

interface Reader {
  readonly plan: Fields;
  /** The files that the setup and the checks can name. */
  readonly files: Files;
  readonly texts: LabTexts;
}

function readCard(id: string, { plan, texts }: Reader): LabCard {
  return {
    id,
    kind: plan.oneOf('kind', LAB_KINDS),
    level: plan.oneOf('level', LAB_LEVELS),
    topic: plan.oneOf('topic', LAB_TOPICS),
    minutes: plan.number('minutes', 1, 120, 10),
    competencies: plan.list('competencies').map((place) => yamlEnum(place, COMPETENCIES)),
    title: texts.each(({ title }) => title),
    summary: texts.each(({ summary }) => summary),
  };
}

function readWorld(plan: Fields, seed: number): Lab['world'] {
  const preset = plan.string('world', 'standard+dns');
  try {
    readPreset(preset);
  } catch (error) {
    reportProblem(plan.get('world') ?? plan.place, (error as Error).message);
  }
  return { preset, seed: plan.number('seed', 0, 2 ** 32 - 1, seed) };
}

function readCheck(id: string, place: YamlCursor, { files, texts }: Reader): GradedCheck {
  const check = new Fields(place, CHECK_FIELDS);
  const conditions = readConditions(check.list('expect'), files);
  if (conditions.length === 0) reportProblem(place, `${place.path} needs a condition in "expect"`);
  return {
    id,
    label: asLine(texts.required(`check.${id}`)),
    isGuard: check.flag('guard'),
    weight: check.number('weight', 1, 100, 1),
    experiment: readSteps(check.list('experiment'), files),
    withinUs: check.durationInUs('within', 0),
    conditions,
  };
}

/** A fault's own texts, solutions and lesson take the place of the lab's. Cheats add up. */
function readProblem(id: string, fault: Fields, reader: Reader, checks: readonly GradedCheck[]): LabProblem {
  const { plan, files, texts } = reader;
  const text = (name: string) => texts.optional(`${id}.${name}`, name);
  const cluePlace = fault.get('clue');
  const clue = cluePlace && new Fields(cluePlace, ['run', 'prints']).require('run').require('prints');
  const solutions = (fault.has('solutions') ? fault : plan).list('solutions').map(readAttempt);
  if (solutions.length === 0)
    reportProblem(fault.place, `${fault.place.path || 'the lab'} needs "solutions"`);
  return {
    id,
    fixed: fault.has('fixed')
      ? readConditions(fault.list('fixed'), files)
      : checks.flatMap((check) => (check.isGuard || check.experiment.length > 0 ? [] : check.conditions)),
    clue: clue ? { line: clue.string('run').trimEnd(), prints: clue.strings('prints') } : null,
    solutions,
    cheats: [...new Set([fault, plan])].flatMap((owner) => owner.list('cheats')).map(readAttempt),
    lesson: fault.string('lesson', plan.string('lesson')),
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

function readVariant(id: string, seed: number, planted: readonly string[], reader: Reader): Lab {
  const { plan, files, texts } = reader;
  const checks = [...plan.mapping('checks')].map(([name, place]) => readCheck(name, place, reader));
  if (checks.every((check) => check.isGuard))
    reportProblem(plan.get('checks') ?? plan.place, 'the lab needs a check in "checks" that is not a guard');
  const faults = [...plan.mapping('faults')].map(([name, place]) => {
    const fault = new Fields(place, FAULT_FIELDS);
    // Faults that this seed does not plant are read too, so that their mistakes are reported.
    if (!planted.includes(name)) scheduleSetup(fault.list('setup'), files, 0);
    return { fault, problem: readProblem(name, fault, reader, checks) };
  });
  const active = faults.filter(({ problem }) => planted.includes(problem.id));
  const steps = [plan, ...active.map(({ fault }) => fault)].flatMap((owner) => owner.list('setup'));
  const { journal, mayFail, endUs } = scheduleSetup(steps, files, BOOTED_US);
  const lab: Lab = {
    ...readCard(id, reader),
    seed,
    world: readWorld(plan, seed),
    setup: [...uploadOf(files), ...journal],
    mayFail,
    startUs: endUs + plan.durationInUs('starts-after', 30 * SECOND),
    task: texts.required('task'),
    checks,
    problems:
      faults.length > 0 ? active.map(({ problem }) => problem) : [readProblem('', plan, reader, checks)],
    faultCount: faults.length,
  };
  if (simulatedTimeInUs(lab) > SIMULATED_TIME_MAX_IN_US)
    reportProblem(plan.place, 'the setup and the experiments wait for more than 3 hours in total');
  texts.reportUnused();
  return lab;
}

function openPlan(text: string, problems: LessonProblem[]): Fields | undefined {
  const whole = openYaml(PLAN_FILE, text, problems, 'the lab');
  return whole && new Fields(whole, PLAN_FIELDS);
}

/** The index shows the title and the summary without choosing a variant. */
function checkHeadings(files: Files, problems: LessonProblem[]): void {
  for (const file of Object.values(TEXT_FILES))
    if (hasVariables(files[file]?.split(/^## /m, 1)[0] ?? ''))
      problems.push({ file, line: 1, text: 'the title and the summary cannot use variables' });
}

function readFiles(
  { id, files: given }: LabSource,
  seed: number,
  problems: LessonProblem[],
): Lab | undefined {
  const templates = Object.entries(given).map(([name, text]) => [name, normalizeLines(text)] as const);
  const template = openPlan(normalizeLines(given[PLAN_FILE] ?? ''), problems);
  const variant = template && chooseVariant(template, seed);
  if (variant !== undefined && variant.variables.size > 0) checkHeadings(given, problems);
  if (variant === undefined || problems.length > 0) return undefined;
  const all = Object.fromEntries(
    templates.map(([name, text]) => [name, substitute(name, text, variant.variables, problems)]),
  );
  const plan = openPlan(all[PLAN_FILE] ?? '', problems);
  const reserved = [PLAN_FILE, ...Object.values(TEXT_FILES)];
  const files = Object.fromEntries(Object.entries(all).filter(([name]) => !reserved.includes(name)));
  return plan && readVariant(id, seed, variant.faults, { plan, files, texts: new LabTexts(all, problems) });
}

/** `seed` is a whole number from 0 up. */
export function readLab(source: LabSource, seed: number): ReadLab {
  const found: LessonProblem[] = [];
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
