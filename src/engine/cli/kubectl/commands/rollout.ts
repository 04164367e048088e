/** Models kubectl pkg/cmd/rollout: pause, resume, restart; history and undo have files of their own. */
import { timeText } from '../../../../kube/notation/time.ts';
import type { Deployment } from '../../../../kube/types/workload.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { namespaceOf, takesFiles, type CommandLine } from '../command-line.ts';
import { type Found, findObjects, resourceAndName } from '../objects.ts';
import { missingArgument, raise } from '../results.ts';
import { endWithErrors, fail, printNotice } from '../script.ts';
import type { Script, Shell } from '../types.ts';
import { sendChange } from './pod-spec-change.ts';

export function isNothingNamed(line: CommandLine): boolean {
  return line.args.length === 0 && !takesFiles(line);
}

export const NOTHING_NAMED = 'error: required resource not specified';

type Change = (object: KubeObject) => KubeObject | string;

function* changeRollouts(line: CommandLine, shell: Shell, done: string, change: Change): Script {
  if (isNothingNamed(line)) return yield* fail(missingArgument(NOTHING_NAMED));
  const { found, errors } = yield* findObjects(line, shell, { args: line.args, allowsAll: true });
  if (found.length === 0 && errors.length === 0) {
    yield* printNotice(`No resources found in ${namespaceOf(line)} namespace.`);
    return 0;
  }
  const failed = [...errors];
  for (const one of found) {
    const to = change(one.object);
    failed.push(
      ...(typeof to === 'string'
        ? [`error: error: ${resourceAndName(one)} ${to}`]
        : yield* sendChange(line, one, {
            to,
            manager: 'kubectl-rollout',
            done,
            failing: 'failed to patch: ',
            unchanged: `failed to create patch for ${one.object.metadata.name ?? ''}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
          })),
    );
  }
  return yield* endWithErrors(failed);
}

function paused(object: KubeObject, isPaused: boolean): KubeObject {
  const { paused: _, ...spec } = (object as unknown as Deployment).spec;
  return { ...object, spec: isPaused ? { ...spec, paused: true } : spec };
}

const isPaused = (object: KubeObject) => (object as unknown as Deployment).spec.paused === true;

/** kubectl rollout pause deployment/NAME. */
export function rolloutPause(line: CommandLine, shell: Shell): Script {
  return changeRollouts(line, shell, 'paused', (object) => {
    if (object.kind !== 'Deployment') return 'pausing is not supported';
    return isPaused(object)
      ? raise({ kind: 'mismatch', field: 'paused' }, 'is already paused')
      : paused(object, true);
  });
}

/** kubectl rollout resume deployment/NAME. */
export function rolloutResume(line: CommandLine, shell: Shell): Script {
  return changeRollouts(line, shell, 'resumed', (object) => {
    if (object.kind !== 'Deployment') return 'resuming is not supported';
    return isPaused(object)
      ? paused(object, false)
      : raise({ kind: 'mismatch', field: 'paused' }, 'is not paused');
  });
}

const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** kubectl rollout restart deployment/NAME. */
export function rolloutRestart(line: CommandLine, shell: Shell): Script {
  const now = timeText(shell.startedAtUs, shell.epochSeconds);
  return changeRollouts(line, shell, 'restarted', (object) => {
    if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(object.kind))
      return 'restarting is not supported';
    if (object.kind === 'Deployment' && isPaused(object))
      return raise(
        { kind: 'mismatch', field: 'paused' },
        "can't restart paused deployment (run rollout resume first)",
      );
    const { spec } = object as unknown as Deployment;
    const { template } = spec;
    const annotations = { ...template.metadata?.annotations, [RESTARTED_AT]: now };
    return {
      ...object,
      spec: { ...spec, template: { ...template, metadata: { ...template.metadata, annotations } } },
    };
  });
}

/** Kinds without a history of their templates. */
export function noHistoryError({ resource }: Found, what: string): string | undefined {
  return ['deployments', 'daemonsets', 'statefulsets'].includes(resource.plural)
    ? undefined
    : `error: no ${what} has been implemented for ${JSON.stringify(`${resource.kind}${resource.group === '' ? '' : `.${resource.group}`}`)}`;
}
