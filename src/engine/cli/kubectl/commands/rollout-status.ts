/** Models kubectl pkg/cmd/rollout/rollout_status.go. */
import { isOn, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import { type Found, visitObjects } from '../objects.ts';
import { missingArgument, report } from '../results.ts';
import { endWithErrors, fail, printNotice } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { isNothingNamed, NOTHING_NAMED } from './rollout.ts';
import { rolloutStatus } from './rollout-status-text.ts';
import { watchUntil } from './watch-until.ts';

/** Tells every state that the workload goes through, until its rollout is over. */
function* statusOf(line: CommandLine, found: Found, untilUs: number | undefined): Step<readonly string[]> {
  const { resource, namespace, object } = found;
  if (!['deployments', 'daemonsets', 'statefulsets'].includes(resource.plural))
    return [
      `error: no status viewer has been implemented for ${resource.kind}${resource.group === '' ? '' : `.${resource.group}`}`,
    ];
  const name = object.metadata.name ?? '';
  const once = !isOn(line, 'watch', true);
  const ended = yield* watchUntil({ resource, namespace, name }, { kind: 'rollout', once }, untilUs);
  if (ended.kind === 'timed-out') return ['error: timed out waiting for the condition'];
  const broken = failureOf(ended);
  if (broken !== undefined) return [broken];
  const last = ended.kind === 'followed' && ended.object ? rolloutStatus(ended.object) : undefined;
  if (!last?.done) yield* report({ kind: 'unfinished' });
  return last?.failed ? [last.text] : [];
}

/** kubectl rollout status deployment/NAME. */
export function* rolloutStatusCommand(line: CommandLine, shell: Shell): Script {
  if (isNothingNamed(line)) return yield* fail(missingArgument(NOTHING_NAMED));
  const timeoutInUs = parseDurationUs(valueOfFlag(line, 'timeout') || '0s') ?? 0;
  const untilUs = timeoutInUs > 0 ? shell.startedAtUs + timeoutInUs : undefined;
  const search = { args: line.args, allowsAll: true };
  let isAny = false;
  const errors = yield* visitObjects(line, shell, search, (one) => {
    isAny = true;
    return statusOf(line, one, untilUs);
  });
  if (!isAny && errors.length === 0)
    yield* printNotice(`No resources found in ${namespaceOf(line)} namespace.`);
  return yield* endWithErrors(errors);
}
