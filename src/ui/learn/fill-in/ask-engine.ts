/** Tries an answer on a hidden copy of the run. Neither function changes the cluster. */
import type { LessonAction, TaskCheck } from '../../../lessons/format/lesson.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { CheckResult } from '../../../protocol/lab.ts';
import type { ActionOutcome } from '../../../protocol/preview.ts';
import type { DryRun, StepManifest } from '../../../protocol/step-manifest.ts';
import type { Update } from '../../../protocol/update.ts';
import type { Session } from '../../session/session.ts';

export type Command = Extract<LessonAction, { readonly kind: 'kubectl' }>;

const DRY_RUN_IN_US = 5_000_000;
/** kube-proxy takes up to a second to write its rules. */
const SETTLE_IN_US = 2_000_000;
const CHECK_WITHIN_IN_US = 30_000_000;

/** Undefined if the engine has failed or was restarted. */
function ask(session: Session, command: Parameters<Session['ask']>[0]): Promise<Update | undefined> {
  return new Promise((resolve) => {
    const id = session.ask(command, (update) => {
      const isAnswer = 'id' in update && update.id === id;
      if (!isAnswer && update.kind !== 'started' && update.kind !== 'broken') return false;
      resolve(isAnswer ? update : undefined);
      return true;
    });
  });
}

/** kubectl prints one JSON value for each object, or a List. */
function printedObjects({ output }: ActionOutcome): readonly KubeObject[] {
  return [...output.join('\n').matchAll(/^\{$.*?^\}$/gms)].flatMap(([json]) => {
    const printed = JSON.parse(json) as KubeObject;
    return printed.kind === 'List' ? (printed['items'] as readonly KubeObject[]) : [printed];
  });
}

/** Without the patch that kubectl quotes before the server's reason. */
function reasonOf({ errors }: ActionOutcome): string {
  const lines = errors.filter((line) => line.trim() !== '' && !line.startsWith('Warning'));
  const text = lines
    .slice(
      Math.max(
        0,
        lines.findIndex((line) => line.startsWith('for: ')),
      ),
    )
    .join(' ');
  return text.replace(/^.*error when \w+ "[^"]*": /, '');
}

export async function dryRun(
  session: Session,
  atUs: number,
  { line, files }: Command,
  { kind, name }: StepManifest['object'],
): Promise<Omit<DryRun, 'values'> | undefined> {
  const action = { kind: 'kubectl', session: 't1', line: `${line} --dry-run=server -o json`, files } as const;
  const update = await ask(session, { kind: 'preview', atUs, action, forInUs: DRY_RUN_IN_US });
  const outcome = update?.kind === 'preview' ? update.outcome : null;
  if (outcome === null || outcome.exitCode === null) return undefined;
  if (outcome.exitCode !== 0) return { error: reasonOf(outcome) };
  return { object: printedObjects(outcome).find((one) => one.kind === kind && one.metadata.name === name) };
}

/** Each check applies the answer to a copy of its own. */
export async function runChecks(
  session: Session,
  atUs: number,
  { line, files }: Command,
  checks: readonly TaskCheck[],
): Promise<readonly CheckResult[] | undefined> {
  const experiment = [
    { kind: 'run', line, files, mayFail: false },
    { kind: 'wait', durationInUs: SETTLE_IN_US },
  ] as const;
  const update = await ask(session, {
    kind: 'check-lab',
    atUs,
    startUs: atUs,
    isFinal: true,
    checks: checks.map(({ text, condition }) => ({
      id: text,
      experiment,
      withinUs: CHECK_WITHIN_IN_US,
      conditions: [condition],
    })),
  });
  return update?.kind === 'lab-checked' ? update.results : undefined;
}
