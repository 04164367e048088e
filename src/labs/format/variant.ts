/** Chooses a lab's variant from a seed: which faults are planted, and the values of its variables. */
import type * as v from 'valibot';
import { type RandomStream, streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { FileProblem } from '../../base/schema/file-problem.ts';
import type { YamlFile } from '../../base/schema/yaml-file.ts';
import { templateSchema, variableSchema } from './variant-schema.ts';

export type Variables = ReadonlyMap<string, string>;

export interface Variant {
  readonly faults: readonly string[];
  readonly variables: Variables;
}

const VARIABLE = /<<([a-z][\w-]*)>>/gi;
const VALUE_LENGTH_MAX = 500;

export const hasVariables = (text: string): boolean => text.search(VARIABLE) >= 0;

/** One stream for each choice, so that adding a variable does not change the others. */
export function streamOf(seed: number, name: string): RandomStream {
  const stream = new WordStream(Int32Array.from(streamSeed(seed, name)), 0);
  // The first numbers of similar seeds are similar.
  for (let i = 0; i < 12; i += 1) stream.next();
  return stream;
}

function plantedFaults(
  { faults, plant }: v.InferOutput<typeof templateSchema>,
  seed: number,
): readonly string[] {
  const ids = [...faults.keys()];
  const stream = streamOf(seed, 'faults');
  const count = typeof plant === 'number' ? plant : stream.between(plant.from, plant.to);
  const groupOf = (id: string): string => faults.get(id)?.group || id;
  const planted: string[] = [];
  // The first fault rotates with the seed, so that a few consecutive seeds cover every fault.
  for (let next = ids[seed % ids.length]; next !== undefined && planted.length < count;) {
    planted.push(next);
    const left = ids.filter((id) => !planted.some((other) => groupOf(other) === groupOf(id)));
    next = left.length === 0 ? undefined : stream.pick(left);
  }
  return ids.filter((id) => planted.includes(id));
}

function valueAt(file: YamlFile, path: readonly string[], stream: RandomStream): string {
  const variable = file.read(variableSchema, ...path);
  if (variable === undefined) return '';
  return 'from' in variable ? String(stream.between(variable.from, variable.to)) : stream.pick(variable);
}

/** Undefined if the fields that choose it cannot be read. */
export function chooseVariant(file: YamlFile, seed: number): Variant | undefined {
  const template = file.read(templateSchema);
  if (template === undefined) return undefined;
  const planted = plantedFaults(template, seed);
  const paths = new Map([...template.vars.keys()].map((name) => [name, ['vars', name]]));
  for (const [id, { set }] of template.faults)
    for (const name of set.keys()) {
      const path = ['faults', id, 'set', name];
      if (!paths.has(name)) file.report(`"${name}" needs a default value in "vars"`, ...path);
      else if (planted.includes(id)) paths.set(name, path);
    }
  const variables = new Map<string, string>();
  for (const [name, path] of paths) {
    const value = valueAt(file, path, streamOf(seed, name)).replaceAll(VARIABLE, (whole, other: string) => {
      if (!variables.has(other)) file.report(`${whole} must be defined above "${name}" in "vars"`, ...path);
      return variables.get(other) ?? '';
    });
    if (value.length > VALUE_LENGTH_MAX)
      file.report(`${path.join('.')} is longer than ${VALUE_LENGTH_MAX} characters`, ...path);
    variables.set(name, value.slice(0, VALUE_LENGTH_MAX));
  }
  return { faults: planted, variables };
}

/** Replaces each `<<name>>`, in a lab that has variables. Values have no line breaks, so line numbers stay the same. */
export function substitute(
  file: string,
  text: string,
  variables: Variables,
  problems: FileProblem[],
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
