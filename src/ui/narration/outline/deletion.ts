/** What a slow deletion waited for. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { objectName } from '../captions/caption-names.ts';
import { outlineText } from './texts.ts';
import { type CommandCase, type Moment, stepOf, type Write } from './writes.ts';

const SECOND_IN_US = 1_000_000;
const SLOW_IN_US = 3 * SECOND_IN_US;

/** Undefined if the object does not tell, as when its node is down. The narrator explains that. */
function reasonOf(object: KubeObject, waitedInUs: number, isGone: boolean): string | undefined {
  const { finalizers = [], deletionGracePeriodSeconds } = object.metadata;
  if (object.kind === 'Namespace') return 'contents';
  if (finalizers.includes('foregroundDeletion')) return 'dependents';
  if (finalizers.length > 0 && (object.kind !== 'Pod' || !isGone)) return 'finalizer';
  if (object.kind !== 'Pod' || !isGone) return undefined;
  const { spec, status } = object as unknown as Pod;
  const wasKilled = status?.containerStatuses?.some(({ state }) => state?.terminated?.exitCode === 137);
  if (wasKilled && waitedInUs >= (deletionGracePeriodSeconds ?? 0) * SECOND_IN_US) return 'grace';
  return spec.containers.some(({ lifecycle }) => lifecycle?.preStop) ? 'pre-stop' : 'shutdown';
}

/** Just before the wait ends, while the object is still as it was. */
const stepTimeOf = (markedUs: number, untilUs: number) => Math.max(markedUs, untilUs - SECOND_IN_US / 2);

function waitOf(command: CommandCase, marked: Write): Moment | undefined {
  const gone = command.writes.find(
    ({ key, after, atUs }) => key === marked.key && atUs > marked.atUs && after === undefined,
  );
  const untilUs = gone?.atUs ?? command.steps.at(-1)?.atUs ?? 0;
  const waitedInUs = untilUs - marked.atUs;
  const object = (gone?.before ?? marked.after) as KubeObject;
  // The kubelet sets the grace period to 0 when it confirms that the Pod has stopped.
  const { metadata } = marked.after as KubeObject;
  const seconds = metadata.deletionGracePeriodSeconds ?? 0;
  const [finalizer = ''] = metadata.finalizers ?? [];
  const reason = reasonOf({ ...object, metadata }, waitedInUs, gone !== undefined);
  if (reason === undefined || (gone !== undefined && waitedInUs < SLOW_IN_US)) return undefined;
  const span = Math.round(waitedInUs / SECOND_IN_US) * SECOND_IN_US;
  const params = { object: objectName(marked.key), span, seconds, finalizer };
  const atUs = stepTimeOf(marked.atUs, reason === 'grace' ? marked.atUs + seconds * SECOND_IN_US : untilUs);
  const step = stepOf(command, {
    name: `wait.${reason}`,
    params,
    chapter: 'store',
    subject: marked.key,
    atUs,
  });
  return { step, opens: outlineText(`wait.${reason}`, params) };
}

/** The wait of the object that the command deleted, or else that of the Pod whose end the narrator follows. */
export function deletionMoments(command: CommandCase): readonly Moment[] {
  const followed = new Set(command.steps.map(({ subject }) => subject));
  const marks = [...command.own, ...command.writes.filter(({ key }) => followed.has(key))].filter(
    ({ before, after }) => !before?.metadata.deletionTimestamp && after?.metadata.deletionTimestamp,
  );
  for (const marked of marks) {
    const wait = waitOf(command, marked);
    if (wait !== undefined) return [wait];
  }
  return [];
}
