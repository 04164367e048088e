/** Models kubectl pkg/cmd/wait. */
import { parseDurationUs } from '../../../../base/go/duration.ts';
import { qualifiedResource } from '../../../../kube/kinds/kinds.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, findObjects, visitObjects } from '../objects.ts';
import { printResult } from '../output.ts';
import { raise } from '../results.ts';
import { endWithErrors, fail, sleep } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell, Step, WaitCondition } from '../types.ts';
import { readCondition, checkCondition } from './wait-condition.ts';
import { waitUntilGone } from './wait-until-gone.ts';
import { watchUntil } from './watch-until.ts';

const TIMED_OUT = 'timed out waiting for the condition';
const WEEK_IN_US = 168 * 3600 * 1_000_000;
const LOOK_AGAIN_IN_US = 500_000;

interface WaitOptions {
  readonly condition: WaitCondition | 'create' | 'delete';
  /** Virtual time at which it is given up. */
  readonly untilUs: number;
  /** One look, and no waiting: `--timeout=0`. */
  readonly once: boolean;
}

function* waitForGone(found: Found, { untilUs, once }: WaitOptions): Step<string | undefined> {
  const name = found.object.metadata.name ?? '';
  const place = `${found.resource.plural}/${name}`;
  if (once) return `error: condition not met for ${place}`;
  const target = { resource: found.resource, name };
  return yield* waitUntilGone({ target, namespace: found.namespace }, found.object.metadata.uid ?? '', {
    untilUs,
    error: raise({ kind: 'timeout' }, `error: ${TIMED_OUT} on ${place}`),
  });
}

function lookOnce(condition: WaitCondition, found: Found): string | undefined {
  const met = checkCondition(condition, found.object);
  if (typeof met === 'string') return `error: ${met}`;
  return met
    ? undefined
    : `error: condition not met for ${found.resource.plural}/${found.object.metadata.name ?? ''}`;
}

function* waitForCondition(
  found: Found,
  condition: WaitCondition,
  wish: WaitOptions,
): Step<string | undefined> {
  if (wish.once) return lookOnce(condition, found);
  const { resource, namespace, object } = found;
  const name = object.metadata.name ?? '';
  const answer = yield* watchUntil(
    { resource, namespace, name },
    { kind: 'condition', condition, seen: false },
    wish.untilUs,
  );
  if (answer.kind === 'timed-out') return `error: ${TIMED_OUT} on ${resource.plural}/${name}`;
  const failure = failureOf(answer);
  if (failure !== undefined || answer.kind !== 'followed') return failure;
  if (answer.object === undefined)
    return `Error from server (NotFound): ${qualifiedResource(resource)} ${JSON.stringify(name)} not found`;
  const met = checkCondition(condition, answer.object);
  return typeof met === 'string' ? `error: ${met}` : undefined;
}

/** `--for=create`: looks every half second until there is one. */
function* waitForCreation(line: CommandLine, shell: Shell, untilUs: number): Step<string | undefined> {
  for (;;) {
    const { found, errors } = yield* findObjects(line, shell, { args: line.args });
    if (found.length > 0) return undefined;
    const other = errors.find((error) => !isNotFound(error));
    if (other !== undefined) return other;
    if ((yield* sleep(LOOK_AGAIN_IN_US)) >= untilUs) return raise({ kind: 'timeout' }, `error: ${TIMED_OUT}`);
  }
}

const isNotFound = (error: string) => error.startsWith('Error from server (NotFound)');

function waitOptionsOf(line: CommandLine, shell: Shell): WaitOptions | string {
  const timeoutInUs = parseDurationUs(valueOfFlag(line, 'timeout') || '30s') ?? 0;
  const condition = readCondition(line.flags.get('for') ?? []);
  if (typeof condition === 'string' && condition !== 'create' && condition !== 'delete')
    return `error: ${condition}`;
  return {
    condition,
    untilUs: shell.startedAtUs + (timeoutInUs < 0 ? WEEK_IN_US : timeoutInUs),
    once: timeoutInUs === 0,
  };
}

function* waitForOne(line: CommandLine, found: Found, wish: WaitOptions): Step<readonly string[]> {
  const { condition } = wish;
  let error: string | undefined;
  if (condition === 'delete') error = yield* waitForGone(found, wish);
  else if (condition !== 'create') error = yield* waitForCondition(found, condition, wish);
  if (error !== undefined) return [error];
  yield* printResult(line, found.resource, found.object, 'condition met');
  return [];
}

/** kubectl wait TYPE/NAME --for=condition=Ready. */
export function* wait(line: CommandLine, shell: Shell): Script {
  const wish = waitOptionsOf(line, shell);
  if (typeof wish === 'string') return yield* fail(wish);
  if (wish.condition === 'create') {
    const error = yield* waitForCreation(line, shell, wish.untilUs);
    if (error !== undefined) return yield* fail(error);
  }
  let count = 0;
  const errors = yield* visitObjects(line, shell, { args: line.args }, (found) => {
    count += 1;
    return waitForOne(line, found, wish);
  });
  if (wish.condition === 'delete') return yield* endWithErrors(errors.filter((error) => !isNotFound(error)));
  return yield* endWithErrors(
    count === 0 && errors.length === 0 ? ['error: no matching resources found'] : errors,
  );
}
