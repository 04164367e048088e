/** Models kubectl pkg/cmd/scale. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, visitObjects } from '../objects.ts';
import { dryRunOf, printResult } from '../output.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { missingArgument } from '../results.ts';
import { ask, endWithErrors, fail, JSON_OR_ANY, MERGE_PATCH } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';

function scaled(object: KubeObject, replicas: number): KubeObject {
  return { ...object, spec: { ...(object['spec'] as object), replicas } };
}

function* scaleOne(line: CommandLine, found: Found, replicas: number): Step<readonly string[]> {
  const { resource, namespace, object } = found;
  const name = object.metadata.name ?? '';
  const dry = dryRunOf(line);
  if (dry === 'client') {
    // kubectl checks nothing here, and knows where the replicas are only in these two groups.
    const isKnown = resource.group === 'apps' || resource.group === '';
    yield* printResult(line, resource, isKnown ? scaled(object, replicas) : object, 'scaled');
    return [];
  }
  if (!resource.subresources?.some((sub) => sub.name === 'scale'))
    return ['error: could not find the requested resource'];
  const current = Number(valueOfFlag(line, 'current-replicas') || '-1');
  const has = (object['spec'] as { readonly replicas?: number } | undefined)?.replicas ?? 0;
  if (current !== -1 && current !== has) return [`error: Expected replicas to be ${current}, was ${has}`];
  const answer = yield* ask({
    method: 'PATCH',
    path: pathOf({ resource, name }, namespace, 'scale'),
    ...(dry === 'server' ? { query: [['dryRun', 'All']] } : {}),
    accept: JSON_OR_ANY,
    contentType: MERGE_PATCH,
    body: { spec: { replicas } },
    subject: subjectOf(resource, namespace, name),
  });
  const failure = failureOf(answer);
  if (failure !== undefined) return [failure];
  yield* printResult(line, resource, scaled(object, replicas), 'scaled');
  return [];
}

/** kubectl scale. */
export function* scale(line: CommandLine, shell: Shell): Script {
  const replicas = Number(valueOfFlag(line, 'replicas'));
  if (replicas < 0)
    return yield* fail(
      missingArgument(
        'error: The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0',
        '--replicas',
      ),
    );
  let isAny = false;
  const errors = yield* visitObjects(line, shell, { args: line.args, asWritten: true }, (one) => {
    isAny = true;
    return scaleOne(line, one, replicas);
  });
  return yield* endWithErrors(isAny || errors.length > 0 ? errors : ['error: no objects passed to scale']);
}
