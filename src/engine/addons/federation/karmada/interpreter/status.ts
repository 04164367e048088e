/** What Karmada keeps of the status of an object in a member cluster, and what the template's status comes to from all of them. Models pkg/resourceinterpreter/default/native reflectstatus.go and aggregatestatus.go. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { jsonEqual, type JsonObject, type KubeObject } from '../../../../../kube/json/value.ts';
import { TEMPLATE_GENERATION } from '../names.ts';
import type { AggregatedStatusItem } from '../types.ts';
import { jobStatus } from './job-status.ts';

/** By kind, the numbers that are kept and summed up. */
const NUMBERS: Readonly<Record<string, readonly string[]>> = lookupTable({
  'apps/v1/Deployment': [
    'replicas',
    'updatedReplicas',
    'readyReplicas',
    'availableReplicas',
    'unavailableReplicas',
  ],
  'apps/v1/ReplicaSet': ['replicas', 'readyReplicas', 'availableReplicas'],
  'apps/v1/StatefulSet': [
    'availableReplicas',
    'currentReplicas',
    'readyReplicas',
    'replicas',
    'updatedReplicas',
  ],
  'apps/v1/DaemonSet': [
    'currentNumberScheduled',
    'numberMisscheduled',
    'desiredNumberScheduled',
    'numberReady',
    'updatedNumberScheduled',
    'numberAvailable',
    'numberUnavailable',
  ],
});

const JOB = 'batch/v1/Job';
const JOB_FIELDS = ['active', 'succeeded', 'failed', 'conditions', 'startTime', 'completionTime'];
const kindOf = ({ apiVersion, kind }: KubeObject): string => `${apiVersion}/${kind}`;

/** The fields that are there; a zero is none. */
const picked = (status: JsonObject, fields: readonly string[]): JsonObject =>
  Object.fromEntries(fields.flatMap((field) => (status[field] ? [[field, status[field]]] : [])));

/** Undefined when there is nothing to be told. */
export function reflectedStatus(object: KubeObject): JsonObject | undefined {
  const status = object['status'] as JsonObject | undefined;
  if (status === undefined) return undefined;
  const fields = NUMBERS[kindOf(object)];
  if (fields !== undefined) {
    const { generation = 0, annotations } = object.metadata;
    const resourceTemplateGeneration = Number(annotations?.[TEMPLATE_GENERATION] ?? 0);
    return {
      ...picked({ generation, resourceTemplateGeneration }, ['generation', 'resourceTemplateGeneration']),
      ...picked(status, ['observedGeneration', ...fields]),
    };
  }
  if (kindOf(object) === JOB) return picked(status, JOB_FIELDS);
  if (kindOf(object) !== 'v1/Service') return status;
  const { type } = object['spec'] as { readonly type?: string };
  return type === 'LoadBalancer' ? picked(status, ['loadBalancer']) : undefined;
}

const numberIn = (status: JsonObject | undefined, field: string): number => (status?.[field] as number) ?? 0;

function summed(
  template: KubeObject,
  fields: readonly string[],
  items: readonly AggregatedStatusItem[],
): JsonObject {
  const old = template['status'] as JsonObject | undefined;
  const { generation = 0 } = template.metadata;
  // Every member has seen the template as it is now, and has looked at its own object.
  const isObserved = items.every(
    ({ status }) =>
      numberIn(status, 'observedGeneration') >= numberIn(status, 'generation') &&
      numberIn(status, 'resourceTemplateGeneration') >= generation &&
      status !== undefined,
  );
  const sums = fields.map((field) => [
    field,
    items.reduce((sum, { status }) => sum + numberIn(status, field), 0),
  ]);
  const observedGeneration = isObserved ? generation : numberIn(old, 'observedGeneration');
  const status = { ...old, observedGeneration, ...Object.fromEntries(sums) } as JsonObject;
  // Other kinds write their zeros down.
  return template.kind === 'Deployment' ? withoutZeros(status) : status;
}

interface Ingress {
  readonly ip?: string;
  readonly hostname?: string;
}

/** The addresses of all members, each once, in order. */
function addresses(items: readonly AggregatedStatusItem[]): JsonObject {
  const all = items.flatMap(
    ({ status }) =>
      (status?.['loadBalancer'] as { readonly ingress?: readonly Ingress[] } | undefined)?.ingress ?? [],
  );
  const textOf = ({ ip = '', hostname = '' }: Ingress) => `${hostname}/${ip}`;
  const byText = new Map(all.map((ingress) => [textOf(ingress), ingress]));
  const ingress = [...byText].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
  return { loadBalancer: ingress.length === 0 ? {} : { ingress } };
}

/** The template with the status that its objects in the members add up to; the same template when that is no news. */
export function withAggregatedStatus(
  template: KubeObject,
  items: readonly AggregatedStatusItem[],
  time: string,
): KubeObject {
  const kind = kindOf(template);
  const fields = NUMBERS[kind];
  let status: unknown;
  if (fields !== undefined) status = summed(template, fields, items);
  else if (kind === JOB) status = jobStatus(template, items, time);
  else if (kind === 'networking.k8s.io/v1/Ingress') status = addresses(items);
  else if (kind === 'v1/Service' && (template['spec'] as JsonObject)['type'] === 'LoadBalancer')
    status = addresses(items);
  return status === undefined || jsonEqual(withoutZeros(template['status']), withoutZeros(status))
    ? template
    : { ...template, status };
}

/** The API leaves numbers out that are zero. */
const withoutZeros = (status: unknown): JsonObject =>
  Object.fromEntries(Object.entries((status ?? {}) as JsonObject).filter(([, value]) => value !== 0));
