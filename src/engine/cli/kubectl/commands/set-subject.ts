/** Models kubectl pkg/cmd/set/set_subject.go. */
import { isObject, jsonEqual } from '../../../../kube/json/value.ts';
import type { CommandLine } from '../command-line.ts';
import { type Found, findObjects } from '../objects.ts';
import { endWithErrors, fail } from '../script.ts';
import type { Script, Shell, Step } from '../types.ts';
import { subjectsOf } from './create-access.ts';
import { resourceSlashName, sendChange } from './pod-spec-change.ts';

function* addTo(line: CommandLine, found: Found, subjects: readonly object[]): Step<readonly string[]> {
  if (!['RoleBinding', 'ClusterRoleBinding'].includes(found.object.kind))
    return [
      `error: error: ${resourceSlashName(found)} setting subjects is only supported for RoleBinding/ClusterRoleBinding`,
    ];
  const now = (found.object['subjects'] ?? []) as readonly object[];
  const fresh = subjects.filter((one) => !now.some((other) => isObject(other) && jsonEqual(one, other)));
  return yield* sendChange(line, found, {
    to: { ...found.object, subjects: [...now, ...fresh] },
    manager: 'kubectl-set',
    done: 'subjects updated',
    failing: 'failed to patch subjects to rolebinding: ',
  });
}

/** kubectl set subject rolebinding NAME --user=USER. */
export function* setSubject(line: CommandLine, shell: Shell): Script {
  const subjects = subjectsOf(line);
  if (typeof subjects === 'string') return yield* fail(`error: ${subjects}`);
  const { found, errors } = yield* findObjects(line, shell, { args: line.args });
  if (errors.length > 0) return yield* endWithErrors(errors);
  if (subjects.length === 0)
    return yield* fail('error: you must specify at least one value of user, group or serviceaccount');
  const failed: string[] = [];
  for (const one of found) failed.push(...(yield* addTo(line, one, subjects)));
  return yield* endWithErrors(failed);
}
