/** Models kubectl pkg/cmd/label and pkg/cmd/annotate. */
import { ownValue } from '../../../../base/lookup.ts';
import { labelValueErrors } from '../../../../kube/notation/names.ts';
import { parseApiVersion, type KubeObject } from '../../../../kube/json/value.ts';
import { isOn, takesFiles, valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, findObjects, patchObject, visitObjects } from '../objects.ts';
import { dryRunOf, printResult } from '../output.ts';
import { missingArgument, raise } from '../results.ts';
import { endWithErrors, fail, MERGE_PATCH, print } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { type KeyChanges, readPairs, splitPairs } from './key-value-args.ts';

type Keys = Readonly<Record<string, string>>;

/** What tells labels and annotations apart. */
interface Kind {
  readonly field: 'labels' | 'annotations';
  /** Singular. */
  readonly word: 'label' | 'annotation';
  /** What is wrong with the pairs, if anything. */
  readonly check: (pairs: readonly string[], changes: KeyChanges) => string | undefined;
  /** Why an object that has other values keeps them. */
  readonly conflicts: (now: Keys, set: Keys) => readonly string[];
  /** What was done to an object. */
  readonly done: (added: boolean, removed: boolean) => string;
}

const CHANGE_CAUSE = 'kubernetes.io/change-cause';

function labelError(pairs: readonly string[], { set, remove }: KeyChanges): string | undefined {
  for (const pair of pairs.filter((word) => word.includes('='))) {
    const [, value = '', ...more] = pair.split('=');
    if (more.length > 0) return `invalid label spec: ${pair}`;
    const errors = labelValueErrors(value);
    if (errors.length > 0) return `invalid label value: ${JSON.stringify(pair)}: ${errors.join(';')}`;
  }
  return remove.some((key) => Object.hasOwn(set, key))
    ? 'can not both modify and remove a label in the same command'
    : undefined;
}

const changedKeys = (now: Keys, set: Keys) =>
  Object.keys(set).filter((key) => Object.hasOwn(now, key) && now[key] !== set[key]);

const LABELS: Kind = {
  field: 'labels',
  word: 'label',
  check: labelError,
  conflicts: (now, set) =>
    changedKeys(now, set).map((key) =>
      raise(
        { kind: 'taken-key', name: key },
        `error: '${key}' already has a value (${ownValue(now, key)}), and --overwrite is false`,
      ),
    ),
  done: (added, removed) =>
    added ? (removed ? 'modified' : 'labeled') : removed ? 'unlabeled' : 'not labeled',
};

const ANNOTATIONS: Kind = {
  field: 'annotations',
  word: 'annotation',
  check: (_, { set, remove }) => {
    const both = remove.filter((key) => Object.hasOwn(set, key));
    return both.length === 0
      ? undefined
      : `can not both modify and remove the following annotation(s) in the same command: ${both.join(', ')}`;
  },
  conflicts: (now, set) => {
    const found = changedKeys(now, set).filter((key) => key !== CHANGE_CAUSE);
    return found.length === 0
      ? []
      : [
          `error: --overwrite is false but found the following declared annotation(s): ${found
            .map((key) =>
              raise({ kind: 'taken-key', name: key }, `'${key}' already has a value (${ownValue(now, key)})`),
            )
            .join('; ')}`,
        ];
  },
  done: () => 'annotated',
};

function lineError(line: CommandLine, resources: readonly string[]): string | undefined {
  if (isOn(line, 'list') && line.flags.has('output'))
    return '--list and --output may not be specified together';
  for (const name of ['selector', 'field-selector'])
    if (isOn(line, 'all') && valueOfFlag(line, name) !== '')
      return `cannot set --all and --${name} at the same time`;
  return resources.length === 0 && !takesFiles(line)
    ? missingArgument('one or more resources must be specified as <resource> <name> or <resource>/<name>')
    : undefined;
}

function* list(kind: Kind, { object }: Found, several: boolean): Step<void> {
  const keys = object.metadata[kind.field] ?? {};
  const { group } = parseApiVersion(object.apiVersion);
  if (several)
    yield* print(`Listing ${kind.field} for ${object.kind}.${group}/${object.metadata.name ?? ''}:`);
  for (const key of Object.keys(keys).sort()) yield* print(`${several ? ' ' : ''}${key}=${keys[key]}`);
}

function* changeOne(
  line: CommandLine,
  kind: Kind,
  found: Found,
  { set, remove }: KeyChanges,
): Step<readonly string[]> {
  const now = found.object.metadata[kind.field] ?? {};
  const gone = remove.filter((key) => Object.hasOwn(now, key));
  const fresh = Object.keys(set).filter((key) => now[key] !== set[key]);
  const sends = dryRunOf(line) !== 'client' && !isOn(line, 'local');
  if (kind === LABELS && sends)
    for (const key of remove.filter((one) => !gone.includes(one)))
      yield* print(`label ${JSON.stringify(key)} not found.`);
  const conflicts = isOn(line, 'overwrite') ? [] : kind.conflicts(now, set);
  if (conflicts.length > 0) return conflicts;
  const next = Object.fromEntries(
    Object.entries({ ...now, ...set }).filter(([key]) => !remove.includes(key)),
  );
  const object: KubeObject = {
    ...found.object,
    metadata: { ...found.object.metadata, [kind.field]: next },
  };
  if (sends && (kind === ANNOTATIONS || fresh.length + gone.length > 0)) {
    const changes = Object.fromEntries([
      ...fresh.map((key) => [key, set[key]]),
      ...gone.map((key) => [key, null]),
    ]);
    const version = valueOfFlag(line, 'resource-version');
    const metadata = {
      ...(Object.keys(changes).length === 0 ? {} : { [kind.field]: changes }),
      ...(version === '' ? {} : { resourceVersion: version }),
    };
    const answer = yield* patchObject(line, found, {
      contentType: MERGE_PATCH,
      body: Object.keys(metadata).length === 0 ? {} : { metadata },
      manager: `kubectl-${line.command.name}`,
    });
    const failure = failureOf(answer);
    if (failure !== undefined) return [failure];
  }
  yield* printResult(line, found.resource, object, kind.done(fresh.length > 0, gone.length > 0));
  return [];
}

function* changeKeys(line: CommandLine, shell: Shell, kind: Kind): Script {
  const split = splitPairs(line.args, kind.word);
  if (typeof split === 'string') return yield* fail(split);
  const changes = readPairs(split.pairs);
  const wrong = kind.check(split.pairs, changes) ?? lineError(line, split.resources);
  if (wrong !== undefined) return yield* fail(`error: ${wrong}`);
  if (split.pairs.length === 0 && !isOn(line, 'list'))
    return yield* fail(missingArgument(`error: at least one ${kind.word} update is required`));
  const search = { args: split.resources };
  if (!isOn(line, 'list'))
    return yield* endWithErrors(
      yield* visitObjects(line, shell, search, (one) => changeOne(line, kind, one, changes)),
    );
  const { found, errors } = yield* findObjects(line, shell, search);
  for (const one of found) yield* list(kind, one, found.length > 1);
  return yield* endWithErrors(errors);
}

/** kubectl label TYPE NAME KEY=VALUE … KEY- */
export function label(line: CommandLine, shell: Shell): Script {
  return changeKeys(line, shell, LABELS);
}

/** kubectl annotate TYPE NAME KEY=VALUE … KEY- */
export function annotate(line: CommandLine, shell: Shell): Script {
  return changeKeys(line, shell, ANNOTATIONS);
}
