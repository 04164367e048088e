/** The record that a manifest becomes: stored, previewed, refused or not there yet. */
import { scanFlags } from '../../../../base/getopt.ts';
import { isObject, type KubeObject, objectKey, parseApiVersion } from '../../../../kube/json/value.ts';
import { isWorkload } from '../../../../kube/relations/app.ts';
import { ObjectIndex } from '../../../../kube/relations/object-index.ts';
import type { Relation } from '../../../../kube/relations/relation.ts';
import { relationsOf } from '../../../../kube/relations/relations.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { type Cited, type Evidence, inferred } from '../../../../protocol/evidence.ts';
import type { FieldPath, StepManifest, TaskState } from '../../../../protocol/step-manifest.ts';
import { listeningPortsAt } from '../../../trace/listening-ports.ts';
import { podsOf } from '../../../trace/pods-of.ts';
import { relationsAt } from '../../../trace/relations-at.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { listedResources } from '../../../widgets/listings/listed-resources.ts';

export interface ManifestRecord extends Cited {
  readonly key: string;
  readonly state: 'stored' | 'preview' | 'refused' | 'absent';
  /** Undefined unless it is stored, or a dry run has returned it. */
  readonly object: KubeObject | undefined;
  /** The values of the blanks that it was made with. Undefined outside a task. */
  readonly values: readonly string[] | undefined;
  /** The keys of the Pods that it is, owns, selects or is used by. */
  readonly pods: readonly string[];
  /** Its own selectors and references. */
  readonly relations: readonly Relation[];
}

/** Of the program that takes the file. The lesson's line may not have run yet, so nothing has reported its flags. */
function namespaceFlagOf(line: string): string | undefined {
  const flags = line
    .split(/[;&|#]/)
    .map((part) => new Map(scanFlags(part.split(/\s+/))))
    .find((one) => one.has('f') || one.has('filename'));
  return flags?.get('n') ?? flags?.get('namespace');
}

export function keyOfWritten(
  trace: TraceWindow,
  us: number,
  { object, command }: Pick<StepManifest, 'object' | 'command'>,
): string {
  const { group } = parseApiVersion(object.apiVersion);
  const [name, resource] =
    [...listedResources(trace.objectsAt(us, 'customresourcedefinitions.'))].find(
      ([, one]) => one.kind === object.kind && one.group === group,
    ) ?? [];
  const namespace = object.namespace || namespaceFlagOf(command) || 'default';
  const scope = resource?.namespaced === false ? '' : namespace;
  return `${name ?? object.kind.toLowerCase()}/${objectKey(scope, object.name)}`;
}

/** Whether a relation's field is this one, inside it or around it. */
export function concerns({ field }: Relation, path: FieldPath): boolean {
  const [a, b] = [`${field.replaceAll(/\[(\d+)\]/g, '.$1')}.`, `${path.join('.')}.`];
  return a.startsWith(b) || b.startsWith(a);
}

function relationsWith(trace: TraceWindow, us: number, key: string, object: KubeObject) {
  const others = relationsAt(trace, us).index.all.filter((entry) => entry.key !== key);
  const index = new ObjectIndex([...others, { key, object }]);
  return { index, relations: relationsOf(index, listeningPortsAt(trace, us)) };
}

function stateOf(task: TaskState | undefined, isStored: boolean): ManifestRecord['state'] {
  if (task === undefined || task.phase === 'solved') return isStored ? 'stored' : 'absent';
  if (task.dryRun?.error !== undefined) return 'refused';
  return task.phase === 'applied' && isStored ? 'stored' : 'preview';
}

/** A dry run is not part of the trace. */
const citeRecord = (trace: TraceWindow, us: number, key: string, state: ManifestRecord['state']): Evidence =>
  state === 'stored' || state === 'absent' ? evidenceAt(trace, key, us) : inferred('supposed');

export function readRecord(
  trace: TraceWindow,
  us: number,
  manifest: StepManifest,
  task: TaskState | undefined,
): ManifestRecord {
  const key = keyOfWritten(trace, us, manifest);
  const stored = trace.objectAt(key, us)?.object;
  const state = stateOf(task, stored !== undefined);
  const evidence = citeRecord(trace, us, key, state);
  const found = state === 'stored' ? stored : state === 'preview' ? task?.dryRun?.object : undefined;
  const values =
    state === 'stored' ? task?.values : task && (task.dryRun?.values ?? task.values.map(() => ''));
  if (!isObject(found)) {
    // Until an answer is applied, a workload keeps the Pods that it has.
    const now = relationsAt(trace, us);
    const pods =
      isObject(stored) && isWorkload(stored as KubeObject) ? podsOf(key, now.index, now.relations) : [];
    return { key, evidence, state, values, object: undefined, pods, relations: [] };
  }
  const object = found as KubeObject;
  const { index, relations: all } =
    state === 'stored' ? relationsAt(trace, us) : relationsWith(trace, us, key, object);
  // A dry run has the right answer in each empty blank, and what follows from that must not show.
  const open = manifest.fields.filter(({ blank }) => blank !== undefined && values?.[blank] === '');
  const relations = all.filter((one) => one.from !== key || !open.some(({ path }) => concerns(one, path)));
  return {
    key,
    evidence,
    state,
    values,
    object,
    pods: key.startsWith('pods/') ? [key] : podsOf(key, index, relations),
    relations: relations.filter(({ from, type }) => from === key && type !== 'owns'),
  };
}
