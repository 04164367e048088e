/** Tab completion for `helm`. */
import { type FlagSpec, flagSpecs, GLOBAL_FLAGS, HELM_COMMANDS, resolveAlias } from './helm-grammar.ts';
import { type KnownObjects, objectNames } from './kubectl-grammar.ts';

/** `open` is the flag whose value comes next. */
function readWords(words: readonly string[], specs: readonly FlagSpec[]) {
  const operands: string[] = [];
  let namespace = 'default';
  let open: FlagSpec | undefined;
  for (const word of words) {
    const [flag, attached] = word.split('=');
    const spec = open ?? specs.find(({ name, short }) => flag === `--${name}` || flag === `-${short}`);
    const value = open === undefined ? attached : word;
    if (spec === undefined && !word.startsWith('-')) operands.push(word);
    if (spec?.name === 'namespace') namespace = value ?? namespace;
    open = spec?.takesValue && value === undefined ? spec : undefined;
  }
  return { operands, namespace, open };
}

function valuesOf({ name }: FlagSpec, objects: KnownObjects, paths: readonly string[]): readonly string[] {
  if (name === 'namespace') return objectNames(objects, 'namespaces', '');
  if (name === 'kube-context') return objectNames(objects, 'contexts', '');
  return name === 'output' ? ['json', 'table', 'yaml'] : paths;
}

/** Candidates for `word`, not yet filtered by it. `words` are those between `helm` and it. */
export function helmCandidates(
  words: readonly string[],
  word: string,
  objects: KnownObjects,
  pathsFor: (word: string) => readonly string[],
): readonly string[] {
  const [, flag, rest = ''] = /^(-[\w-]+)=(.*)/.exec(word) ?? [];
  if (flag !== undefined)
    return helmCandidates([...words, flag], rest, objects, pathsFor).map((value) => `${flag}=${value}`);
  const typed = readWords(words, flagSpecs(GLOBAL_FLAGS))
    .operands.map((one) => `${resolveAlias(one)} `)
    .join('');
  const command = HELM_COMMANDS.find(({ name }) => typed.startsWith(`${name} `));
  const specs = flagSpecs(`${command?.flags ?? ''} ${GLOBAL_FLAGS}`);
  const { operands, namespace, open } = readWords(words, specs);
  if (open !== undefined) return valuesOf(open, objects, pathsFor(word));
  if (word.startsWith('-')) return specs.flatMap(({ name, isSimulated }) => (isSimulated ? `--${name}` : []));
  if (command === undefined)
    return HELM_COMMANDS.flatMap(({ name }) =>
      name.startsWith(typed) ? name.slice(typed.length).split(' ', 1) : [],
    );
  const expected = `${command.name} ${command.usage}`.split(' ').filter((one) => one !== '...');
  if ((expected[operands.length] ?? expected.at(-1)) !== 'RELEASE') return pathsFor(word);
  return objectNames(objects, 'secrets', namespace).flatMap(
    (name) => /^sh\.helm\.release\.v1\.(.+)\.v\d+$/.exec(name)?.[1] ?? [],
  );
}
