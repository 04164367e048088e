/** A pipeline that can run: its configuration with every plugin made, or why one of them cannot be. Models logstash-core org/logstash/config/ir/CompiledPipeline.java. */
import type { Event } from '../event.ts';
import { DATE_SETTINGS, dateFilter } from '../filters/date.ts';
import type { Filter } from '../filters/filter.ts';
import { GROK_SETTINGS, grokFilter } from '../filters/grok.ts';
import { JSON_SETTINGS, jsonFilter } from '../filters/json.ts';
import { MUTATE_SETTINGS, mutateFilter } from '../filters/mutate.ts';
import { compileCondition } from './conditions.ts';
import { type BeatsInput, inputOf, type Output, outputOf } from './inputs-outputs.ts';
import { parsePipeline } from './parser.ts';
import { missingPlugin, SettingProblem, Settings } from './settings.ts';
import type { PluginNode, Statement } from './syntax.ts';

export interface Pipeline {
  readonly inputs: readonly BeatsInput[];
  readonly filter: Filter;
  readonly outputs: readonly Output[];
  /** Positions of the outputs that an event goes to. */
  readonly outputsFor: (event: Event) => readonly number[];
}

type FilterMaker = readonly [settings: readonly string[], make: (settings: Settings) => Filter];

function dropFilter(settings: Settings): Filter {
  const share = settings.number('percentage', 100);
  return (event, { chance }) => (share >= 100 || chance() * 100 < share ? null : event);
}

const FILTERS: ReadonlyMap<string, FilterMaker> = new Map([
  ['grok', [GROK_SETTINGS, grokFilter]],
  ['date', [DATE_SETTINGS, dateFilter]],
  ['json', [JSON_SETTINGS, jsonFilter]],
  ['mutate', [MUTATE_SETTINGS, mutateFilter]],
  ['drop', [['percentage'], dropFilter]],
] as readonly (readonly [string, FilterMaker])[]);

function filterOf(plugin: PluginNode): Filter {
  const maker = FILTERS.get(plugin.name);
  if (maker === undefined) throw missingPlugin('filter', plugin, [...FILTERS.keys()]);
  const [known, make] = maker;
  return make(new Settings('filter', plugin, known));
}

/** Filters one after the other, as far as their conditions let them. */
function filterChain(statements: readonly Statement[]): Filter {
  const steps = statements.map((statement): Filter => {
    if (statement.kind === 'plugin') return filterOf(statement.plugin);
    const arms = statement.arms.map(({ condition, body }) => ({
      test: condition === null ? () => true : compileCondition(condition),
      run: filterChain(body),
    }));
    return (event, clock) => {
      const arm = arms.find(({ test }) => test(event));
      return arm === undefined ? event : arm.run(event, clock);
    };
  });
  return (event, clock) => {
    let now: Event | null = event;
    for (const step of steps) {
      if (now === null) return null;
      now = step(now, clock);
    }
    return now;
  };
}

/** Outputs are numbered as they stand in the text. */
function outputTree(
  statements: readonly Statement[],
  outputs: Output[],
): (event: Event) => readonly number[] {
  const steps = statements.map((statement): ((event: Event) => readonly number[]) => {
    if (statement.kind === 'plugin') {
      const own = [outputs.length];
      outputs.push(outputOf(statement.plugin));
      return () => own;
    }
    const arms = statement.arms.map(({ condition, body }) => ({
      test: condition === null ? () => true : compileCondition(condition),
      find: outputTree(body, outputs),
    }));
    return (event) => arms.find(({ test }) => test(event))?.find(event) ?? [];
  });
  return (event) => steps.flatMap((step) => step(event));
}

function inputsOf(statements: readonly Statement[]): readonly BeatsInput[] {
  return statements.map((statement) => {
    if (statement.kind === 'plugin') return inputOf(statement.plugin);
    throw new SettingProblem('an input cannot depend on a condition: there is no event yet');
  });
}

function make(text: string): Pipeline | { readonly error: string } {
  const read = parsePipeline(text);
  if ('error' in read) return read;
  const { input, filter, output } = read.source;
  try {
    const outputs: Output[] = [];
    const outputsFor = outputTree(output, outputs);
    return { inputs: inputsOf(input), filter: filterChain(filter), outputs, outputsFor };
  } catch (problem) {
    if (problem instanceof SettingProblem) return { error: problem.message };
    throw problem;
  }
}

const REMEMBERED_MAX = 16;
const made = new Map<string, ReturnType<typeof make>>();

/** The pipeline that a text describes: the text alone is kept in state, and what is made of it is remembered here. */
export function pipelineOf(text: string): Pipeline | { readonly error: string } {
  let pipeline = made.get(text);
  if (pipeline === undefined) {
    if (made.size >= REMEMBERED_MAX) made.clear();
    pipeline = make(text);
    made.set(text, pipeline);
  }
  return pipeline;
}
