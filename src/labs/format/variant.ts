/** Chooses a lab's variant from a seed: which faults are planted, and the values of its variables. */
import { isMap } from 'yaml';
import { type RandomStream, streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { LessonProblem, YamlCursor } from '../../lessons/format/yaml-cursor.ts';
import { reportProblem, yamlStrings } from '../../lessons/format/yaml-cursor.ts';
import { Fields } from './fields.ts';

export type Variables = ReadonlyMap<string, string>;

export interface Variant {
  readonly faults: readonly string[];
  readonly variables: Variables;
}

const VARIABLE = /<<([a-z][\w-]*)>>/gi;
const VALUE_LENGTH_MAX = 500;
const PLANTED_MAX = 5;

export const hasVariables = (text: string): boolean => text.search(VARIABLE) >= 0;

/** One stream for each choice, so that adding a variable does not change the others. */
export function streamOf(seed: number, name: string): RandomStream {
  const stream = new WordStream(Int32Array.from(streamSeed(seed, name)), 0);
  // The first numbers of similar seeds are similar.
  for (let i = 0; i < 12; i += 1) stream.next();
  return stream;
}

function rangeOf(place: YamlCursor, min: number, max: number): readonly [number, number] {
  const range = new Fields(place, ['from', 'to']);
  const from = range.require('from').number('from', min, max, min);
  return [from, range.require('to').number('to', from, max, from)];
}

function valueOf(place: YamlCursor, stream: RandomStream): string {
  if (isMap(place.node)) return String(stream.between(...rangeOf(place, 0, 1_000_000_000)));
  const choices = yamlStrings(place);
  if (choices.length === 0) reportProblem(place, `${place.path} needs at least one value`);
  if (choices.some((choice) => choice.includes('\n'))) reportProblem(place, `${place.path} must be one line`);
  return choices.length === 0 ? '' : stream.pick(choices);
}

function plantedFaults(plan: Fields, faults: ReadonlyMap<string, Fields>, seed: number): readonly string[] {
  const ids = [...faults.keys()];
  const plant = plan.get('plant');
  const stream = streamOf(seed, 'faults');
  const count =
    plant !== undefined && isMap(plant.node)
      ? stream.between(...rangeOf(plant, 1, PLANTED_MAX))
      : plan.number('plant', 1, PLANTED_MAX, 1);
  const groupOf = (id: string): string => faults.get(id)?.string('group') || id;
  const planted: string[] = [];
  // The first fault rotates with the seed, so that a few consecutive seeds cover every fault.
  for (let next = ids[seed % ids.length]; next !== undefined && planted.length < count; ) {
    planted.push(next);
    const left = ids.filter((id) => !planted.some((other) => groupOf(other) === groupOf(id)));
    next = left.length === 0 ? undefined : stream.pick(left);
  }
  return ids.filter((id) => planted.includes(id));
}

export function chooseVariant(plan: Fields, seed: number): Variant {
  const faults = new Map([...plan.mapping('faults')].map(([id, place]) => [id, new Fields(place)]));
  const planted = plantedFaults(plan, faults, seed);
  const declared = new Map(plan.mapping('vars'));
  for (const [id, fault] of faults)
    for (const [name, place] of fault.mapping('set')) {
      if (!declared.has(name)) reportProblem(place, `"${name}" needs a default value in "vars"`);
      else if (planted.includes(id)) declared.set(name, place);
    }
  const variables = new Map<string, string>();
  for (const [name, place] of declared) {
    const value = valueOf(place, streamOf(seed, name)).replaceAll(VARIABLE, (whole, other: string) => {
      if (!variables.has(other)) reportProblem(place, `${whole} must be defined above "${name}" in "vars"`);
      return variables.get(other) ?? '';
    });
    if (value.length > VALUE_LENGTH_MAX)
      reportProblem(place, `${place.path} is longer than ${VALUE_LENGTH_MAX} characters`);
    variables.set(name, value.slice(0, VALUE_LENGTH_MAX));
  }
  return { faults: planted, variables };
}

/** Replaces each `<<name>>`, in a lab that has variables. Values have no line breaks, so line numbers stay the same. */
export function substitute(
  file: string,
  text: string,
  variables: Variables,
  problems: LessonProblem[],
): string {
  if (variables.size === 0) return text;
  const replaceIn = (line: string, i: number): string =>
    line.replaceAll(VARIABLE, (whole, name: string) => {
      if (!variables.has(name))
        problems.push({ file, line: i + 1, text: `${whole} is not defined in "vars"` });
      return variables.get(name) ?? whole;
    });
  return text.split('\n').map(replaceIn).join('\n');
}
