/** Models kubectl pkg/cmd/set/set_env.go and pkg/cmd/set/env. */
import type { Container, EnvVar, PodSpec } from '../../../../kube/types/pod.ts';
import { isOn, listOfFlag, takesFiles, valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, findObjects } from '../objects.ts';
import { endWithErrors, fail, print, printNotice } from '../script.ts';
import type { Script, Shell, Step } from '../types.ts';
import { envNameError } from '../env-file.ts';
import { missingArgument } from '../results.ts';
import {
  changeContainers,
  containerFits,
  noPodSpec,
  resourceSlashName,
  podSpecOf,
  sendChange,
  withPodSpec,
} from './pod-spec-change.ts';

interface EnvChanges {
  readonly set: readonly EnvVar[];
  readonly remove: readonly string[];
}

function readEnv(words: readonly string[]): EnvChanges | string {
  const set: EnvVar[] = [];
  const remove: string[] = [];
  for (const word of words) {
    const equals = word.indexOf('=');
    if (equals < 0 && !word.endsWith('-')) return `unknown environment variable: ${word}`;
    if (equals < 0) remove.push(word.slice(0, -1));
    else {
      const name = word.slice(0, equals);
      const error = envNameError(name);
      if (error !== undefined) return error;
      set.push({ name, value: word.slice(equals + 1) });
    }
  }
  return remove.some((name) => set.some((one) => one.name === name))
    ? 'can not both modify and remove the same environment variable in the same command'
    : { set, remove };
}

/** Variables that refer to every key of a ConfigMap or Secret. */
function* referredEnv(line: CommandLine, shell: Shell): Step<readonly EnvVar[] | string> {
  const from = valueOfFlag(line, 'from');
  if (from === '') return [];
  const { found, errors } = yield* findObjects(line, shell, { args: [from] });
  const [source] = found;
  if (source === undefined) return errors[0] ?? 'error: unsupported resource specified in --from';
  const { kind, metadata } = source.object;
  if (kind !== 'ConfigMap' && kind !== 'Secret') return 'error: unsupported resource specified in --from';
  const wanted = listOfFlag(line, 'keys');
  const out: EnvVar[] = [];
  for (const key of Object.keys((source.object['data'] ?? {}) as object).sort()) {
    if (wanted.length > 0 && !wanted.includes(key)) continue;
    const name = key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase();
    if (name !== key) yield* printNotice(`Warning: key ${key} transferred to ${name}`);
    const ref = { name: metadata.name ?? '', key };
    out.push({ name, valueFrom: kind === 'Secret' ? { secretKeyRef: ref } : { configMapKeyRef: ref } });
  }
  return out;
}

/** Variables keep their places; new ones come last. */
function updated(now: readonly EnvVar[], { set, remove }: EnvChanges): readonly EnvVar[] {
  const kept = now.filter(({ name }) => !remove.includes(name));
  const names = new Set(kept.map(({ name }) => name));
  const latest = (name: string) => set.find((one) => one.name === name);
  return [
    ...kept.map((one) => latest(one.name) ?? one),
    ...set.filter(({ name }, i) => !names.has(name) && set.findIndex((one) => one.name === name) === i),
  ];
}

function sourceText({ valueFrom }: EnvVar): string {
  if (valueFrom?.configMapKeyRef)
    return `configmap ${valueFrom.configMapKeyRef.name}, key ${valueFrom.configMapKeyRef.key}`;
  if (valueFrom?.secretKeyRef)
    return `secret ${valueFrom.secretKeyRef.name}, key ${valueFrom.secretKeyRef.key}`;
  return valueFrom?.fieldRef ? `field path ${valueFrom.fieldRef.fieldPath}` : 'invalid valueFrom';
}

function* listEnv(found: Found, containers: readonly Container[], changes: EnvChanges): Step<void> {
  for (const container of containers) {
    yield* print(`# ${found.object.kind} ${found.object.metadata.name ?? ''}, container ${container.name}`);
    for (const one of updated(container.env ?? [], changes))
      yield* print(
        one.valueFrom ? `# ${one.name} from ${sourceText(one)}` : `${one.name}=${one.value ?? ''}`,
      );
  }
}

/** Why a value that is there already stays. */
function conflictOf(spec: PodSpec, wanted: string, set: readonly EnvVar[]): string | undefined {
  for (const container of spec.containers.filter(({ name }) => containerFits(name, wanted)))
    for (const now of container.env ?? [])
      if (set.some(({ name, value }) => name === now.name && value !== now.value))
        return `'${now.name}' already has a value (${now.value ?? ''}), and --overwrite is false`;
  return undefined;
}

function* changeOne(line: CommandLine, found: Found, changes: EnvChanges): Step<readonly string[]> {
  const spec = podSpecOf(found.object);
  if (spec === undefined) return [noPodSpec(found)];
  const wanted = valueOfFlag(line, 'containers') || '*';
  const fitting = [...spec.containers, ...(spec.initContainers ?? [])].filter(({ name }) =>
    containerFits(name, wanted),
  );
  if (fitting.length === 0) {
    yield* printNotice(
      `Warning: ${found.object.kind}/${found.object.metadata.name ?? ''} does not have any containers matching ${JSON.stringify(wanted)}`,
    );
    return [];
  }
  const conflict = isOn(line, 'overwrite', true) ? undefined : conflictOf(spec, wanted, changes.set);
  if (conflict !== undefined) return [`error: error: ${resourceSlashName(found)} ${conflict}\n`];
  if (isOn(line, 'list')) {
    yield* listEnv(found, fitting, changes);
    return [];
  }
  const next = changeContainers(spec, wanted, (container) => {
    const { env = [], ...rest } = container;
    const all = updated(env, changes);
    return all.length === 0 ? rest : { ...rest, env: all };
  });
  return yield* sendChange(line, found, {
    to: withPodSpec(found.object, next.spec),
    manager: 'kubectl-set',
    done: 'env updated',
    failing: 'failed to patch env update to pod template: ',
  });
}

function lineError(line: CommandLine, resources: readonly string[]): string | undefined {
  if (isOn(line, 'all') && valueOfFlag(line, 'selector') !== '')
    return 'cannot set --all and --selector at the same time';
  if (resources.length === 0 && !takesFiles(line))
    return missingArgument(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  if (isOn(line, 'list') && line.flags.has('output'))
    return '--list and --output may not be specified together';
  return line.flags.has('keys') && !line.flags.has('from')
    ? 'when specifying --keys, a configmap or secret must be provided with --from'
    : undefined;
}

const isEnvWord = (word: string) => word.indexOf('=') > 0 || word.endsWith('-');

/** kubectl set env deployment/NAME KEY=VALUE … KEY- */
export function* setEnv(line: CommandLine, shell: Shell): Script {
  const first = line.args.findIndex(isEnvWord);
  const resources = first < 0 ? line.args : line.args.slice(0, first);
  const words = first < 0 ? [] : line.args.slice(first);
  if (!words.every(isEnvWord))
    return yield* fail(
      `error: all resources must be specified before environment changes: ${line.args.join(' ')}`,
    );
  const wrong = lineError(line, resources);
  if (wrong !== undefined) return yield* fail(`error: ${wrong}`);
  const read = readEnv([...(line.flags.get('env') ?? []), ...words]);
  if (typeof read === 'string') return yield* fail(`error: ${read}`);
  const referred = yield* referredEnv(line, shell);
  if (typeof referred === 'string') return yield* fail(referred);
  const prefix = valueOfFlag(line, 'prefix');
  const set = [...read.set, ...referred].map((one) => ({ ...one, name: prefix + one.name }));
  const { found, errors } = yield* findObjects(line, shell, { args: resources });
  if (errors.length > 0) return yield* endWithErrors(errors);
  const failed: string[] = [];
  for (const one of found) failed.push(...(yield* changeOne(line, one, { set, remove: read.remove })));
  return yield* endWithErrors(failed);
}
