/** Tests conditions on API objects. An observation says what is there, never what was expected. */
import { matchesWildcard } from '../../base/wildcard.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { ObjectCondition } from '../../protocol/lab.ts';
import type { Text } from '../../protocol/text.ts';
import { matches, valuesAt } from './patterns.ts';
import { allOf, expecting, quoted, quotedPattern, type Verdict, verdict } from './verdict.ts';

export type Objects = ReadonlyMap<string, KubeObject>;

/** The conditions that mean "ready", in the order in which they are looked for. */
const READY_CONDITIONS = ['Ready', 'Complete', 'Established', 'Programmed', 'Available'];
const REPLICATED_KINDS = ['Deployment', 'StatefulSet', 'ReplicaSet'];

const resourceOf = (key: string): string => key.split(/[./]/, 1)[0] ?? '';
export const nameOf = (key: string): string => `${resourceOf(key)}/${key.split('/').at(-1)}`;
const numberAt = (object: KubeObject, path: string): number => Number(valuesAt(object, path)[0] ?? 0);
const isWorkload = ({ kind }: KubeObject): boolean => kind === 'DaemonSet' || REPLICATED_KINDS.includes(kind);

/** `containers[?(@.name=="web")]` becomes `containers[name=web]`. */
const readablePath = (path: string): string =>
  path.replaceAll(/\?\(@\.([\w.]+)=="?([^")]*)"?\)/g, '$1=$2').replaceAll(/\[\*\]|\\/g, '');

function isSelected(key: string, object: KubeObject, condition: ObjectCondition): boolean {
  const { labels = {}, deletionTimestamp } = object.metadata;
  if (key.startsWith('pods/') && deletionTimestamp && !condition.includesTerminatingPods) return false;
  return (
    Object.entries(condition.labels).every(([name, value]) => labels[name] === value) &&
    Object.entries(condition.where).every(([path, pattern]) =>
      valuesAt(object, path).some((value) => matches(value, pattern)),
    )
  );
}

function workloadReadiness(name: string, object: KubeObject): Verdict {
  const status = (field: string): number => numberAt(object, `status.${field}`);
  const [desired, ready, updated, total] =
    object.kind === 'DaemonSet'
      ? ['desiredNumberScheduled', 'numberReady', 'updatedNumberScheduled', 'currentNumberScheduled'].map(
          status,
        )
      : [numberAt(object, 'spec.replicas'), ...['readyReplicas', 'updatedReplicas', 'replicas'].map(status)];
  const counts = { ready: ready ?? 0, desired: desired ?? 0 };
  if (counts.desired === 0 || counts.ready < counts.desired) return verdict(false, 'replicas', counts);
  const isCurrent = status('observedGeneration') >= numberAt(object, 'metadata.generation');
  const isUpdated = object.kind === 'ReplicaSet' || updated === desired;
  return isCurrent && isUpdated && total === desired
    ? verdict(true, 'replicas', counts)
    : verdict(false, 'rollout', { object: name });
}

function readiness(name: string, object: KubeObject): Verdict {
  if (isWorkload(object)) return workloadReadiness(name, object);
  const [status] = READY_CONDITIONS.flatMap((type) =>
    valuesAt(object, `status.conditions[?(@.type=="${type}")].status`),
  );
  return verdict(status === 'True', status === 'True' ? 'ready' : 'not-ready', { object: name });
}

function readyEndpointsOf({ metadata }: KubeObject, objects: Objects): number {
  const prefix = `endpointslices.discovery.k8s.io/${metadata.namespace}/`;
  const addresses = [...objects]
    .filter(([key]) => key.startsWith(prefix))
    .filter(([, slice]) => slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name)
    .flatMap(([, slice]) => valuesAt(slice, 'endpoints[?(@.conditions.ready==true)].addresses[0]'));
  return new Set(addresses).size;
}

function fieldVerdict(passed: boolean, object: string, path: string, values: readonly string[]): Verdict {
  // Filters and indexes are noise to the reader, and a filter may give away the expected value.
  const params = { object, path: path.replaceAll(/\[[^\]]*\]|\\/g, '') };
  return values.length === 0
    ? verdict(passed, 'unset', params)
    : verdict(passed, 'field', { ...params, value: quoted(values.join(', ')) });
}

function unchangedVerdict(name: string, path: string, object: KubeObject, before?: KubeObject): Verdict {
  const isSame = before !== undefined && String(valuesAt(object, path)) === String(valuesAt(before, path));
  if (isSame) return verdict(true, 'unchanged', { object: name });
  if (before === undefined || path === 'metadata.uid') return verdict(false, 'replaced', { object: name });
  return verdict(false, 'changed', fieldVerdict(false, name, path, []).observed.params);
}

function* verdictsOn(
  key: string,
  condition: ObjectCondition,
  objects: Objects,
  atStart: () => Objects,
): Iterable<Verdict> {
  const [name, object] = [nameOf(key), objects.get(key) as KubeObject];
  for (const [patterns, isWanted] of [
    [condition.has, true],
    [condition.lacks, false],
  ] as const)
    for (const [path, pattern] of Object.entries(patterns)) {
      const values = valuesAt(object, path);
      const passed = values.some((value) => matches(value, pattern)) === isWanted;
      const code = `${isWanted ? 'has' : 'lacks'}${pattern.includes('*') ? '-any' : ''}`;
      const params = { path: readablePath(path), value: quotedPattern(pattern) };
      yield expecting(fieldVerdict(passed, name, path, values), code, params);
    }
  for (const path of condition.unchanged)
    yield expecting(
      unchangedVerdict(name, path, object, atStart().get(key)),
      path === 'metadata.uid' ? 'original' : 'unchanged',
      { path: readablePath(path) },
    );
  if (condition.isReady) yield expecting(readiness(name, object), isWorkload(object) ? 'replicas' : 'ready');
  if (condition.endpoints.length > 0) {
    const count = readyEndpointsOf(object, objects);
    const found = verdict(matches(count, condition.endpoints), 'endpoints', { count });
    yield expecting(found, 'endpoints', { count: quotedPattern(condition.endpoints) });
  }
}

function countVerdict({ key, count, labels, where }: ObjectCondition, found: number): Verdict {
  const passed = matches(found, count);
  const isNamed = !key.includes('*') && Object.keys({ ...labels, ...where }).length === 0;
  if (isNamed) {
    const [is, wanted] = found === 0 ? ['missing', 'exists'] : ['exists', 'missing'];
    return expecting(verdict(passed, is, { object: nameOf(key) }), wanted);
  }
  const params = { count: quotedPattern(count), resource: resourceOf(key) };
  const counted = verdict(passed, 'count', { ...params, count: found });
  const value = Object.entries(where)
    .map(([path, pattern]) => `${readablePath(path)}: ${quotedPattern(pattern)}`)
    .join('`, `');
  return value === ''
    ? expecting(counted, 'count', params)
    : expecting(counted, 'count-where', { ...params, value });
}

function lookupOf({ key, labels }: ObjectCondition): Text {
  const [, namespace = '*', name] = key.split('/');
  const selector = Object.entries(labels)
    .map(([label, value]) => `${label}=${value}`)
    .join(',');
  const object = nameOf(key).replace(/\/\*$/, '');
  const code = name === undefined || namespace === '*' ? 'objects' : 'objects-in';
  return { code, params: { object, namespace, ...(selector !== '' && { selector }) } };
}

export function testObjects(condition: ObjectCondition, objects: Objects, atStart: () => Objects): Verdict {
  const keys = [...objects]
    .filter(([key, object]) => matchesWildcard(key, condition.key) && isSelected(key, object, condition))
    .map(([key]) => key)
    .sort();
  const counted = countVerdict(condition, keys.length);
  const verdicts = counted.passed
    ? keys.flatMap((key) => [...verdictsOn(key, condition, objects, atStart)])
    : [];
  return { ...allOf(verdicts, counted), tried: lookupOf(condition) };
}
