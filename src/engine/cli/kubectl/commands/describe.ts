/** Models kubectl pkg/cmd/describe. */
import type { KubeList, KubeObject } from '../../../../kube/json/value.ts';
import { isOn, namespaceOf, takesFiles, valueOfFlag, type CommandLine } from '../command-line.ts';
import { namesError } from '../path-segments.ts';
import { pathOf, type Target, targetsOf } from '../resource-args.ts';
import { missingArgument } from '../results.ts';
import { ask, endWithErrors, fail, isDown, JSON_ONLY, learnKinds, print, printNotice } from '../script.ts';
import { bodyOf, failureOf, listFailureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { describeOneObject } from './describe-text.ts';
import { targetNamespaceOf, readManifests } from './manifests.ts';

function* namesOf(line: CommandLine, target: Target): Step<readonly Found[] | string> {
  const scope = isOn(line, 'all-namespaces') ? '' : namespaceOf(line);
  const selector = valueOfFlag(line, 'selector');
  const query: [string, string][] =
    target.name === ''
      ? [...(selector === '' ? [] : [['labelSelector', selector] as [string, string]]), ['limit', '500']]
      : [];
  const answer = yield* ask({ method: 'GET', path: pathOf(target, scope), query, accept: JSON_ONLY });
  const failure = target.name === '' ? listFailureOf(answer, target, line) : failureOf(answer);
  if (failure !== undefined) return failure;
  const found = target.name === '' ? bodyOf<KubeList>(answer).items : [bodyOf<KubeObject>(answer)];
  return found.map(({ metadata }) => ({
    target: { ...target, name: metadata.name ?? '' },
    namespace: metadata.namespace ?? '',
  }));
}

/** Resources by the line's words, or what its files name. */
function wantedOf(line: CommandLine, shell: Shell): readonly Target[] | string {
  if (!takesFiles(line)) {
    const found = targetsOf(line.args, shell.custom);
    return typeof found === 'string' ? found : found.targets;
  }
  const { items: written, errors } = readManifests(line, shell);
  if (errors.length > 0) return errors.join('\n');
  const targets = written.map((item) => ({
    resource: item.resource,
    name: item.object.metadata.name ?? '',
    namespace: targetNamespaceOf(item, namespaceOf(line)),
  }));
  return namesError(targets.map(({ name }) => name)) ?? targets;
}

interface Found {
  readonly target: Target;
  readonly namespace: string;
}

/** A name that nothing has may be the beginning of other names. */
function* byPrefix(line: CommandLine, target: Target): Step<readonly Found[]> {
  const all = yield* namesOf(line, { ...target, name: '' });
  return typeof all === 'string' ? [] : all.filter((one) => one.target.name.startsWith(target.name));
}

const isExact = ([target]: readonly Target[], [found]: readonly Found[]) =>
  !target?.name || target.name === found?.target.name;

function* findAll(
  line: CommandLine,
  targets: readonly Target[],
): Step<{ readonly found: readonly Found[]; readonly errors: string[] }> {
  const found: Found[] = [];
  const errors: string[] = [];
  for (const target of targets) {
    const some = yield* namesOf(line, target);
    if (typeof some === 'string') errors.push(some);
    else found.push(...some);
  }
  const [only] = targets;
  if (line.args.length !== 2 || !only || !errors[0]?.includes('(NotFound)')) return { found, errors };
  const others = yield* byPrefix(line, only);
  return others.length > 0 ? { found: others, errors: [] } : { found, errors };
}

/** kubectl describe. */
export function* describe(line: CommandLine, shell: Shell): Script {
  if (line.args.length === 0 && !takesFiles(line))
    return yield* fail(
      missingArgument(
        'error: You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
        'TYPE',
      ),
    );
  const known = yield* learnKinds(shell);
  if (isDown(known)) return yield* fail(failureOf(known) ?? '');
  const targets = wantedOf(line, known);
  if (typeof targets === 'string') return yield* fail(targets);
  const { found, errors } = yield* findAll(line, targets);
  // Events are told of a single object that was named in full.
  const isAlone = found.length === 1 && errors.length === 0 && isExact(targets, found);
  for (const [i, { target, namespace }] of found.entries()) {
    const result = yield* describeOneObject(target, namespace, shell, isOn(line, 'show-events', isAlone));
    if ('error' in result) errors.push(result.error);
    else yield* print(`${i === 0 ? '' : '\n\n'}${result.text}`);
  }
  if (found.length === 0 && errors.length === 0)
    yield* printNotice(`No resources found in ${namespaceOf(line)} namespace.`);
  return yield* endWithErrors(errors);
}
