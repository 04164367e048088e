/** What OverridePolicies change in a template for one cluster. Models pkg/util/overridemanager. */
import { ownValue } from '../../../../../base/lookup.ts';
import { jsonPatch, type JsonPatchOperation } from '../../../../../kube/patch/json-patch.ts';
import type { Container } from '../../../../../kube/types/pod.ts';
import type { JsonObject, KubeObject } from '../../../../../kube/json/value.ts';
import { selectorPriority, clusterMatches, isSelected } from '../selectors.ts';
import type {
  Cluster,
  ImageOverrider,
  LabelAnnotationOverrider,
  OverridePolicy,
  Overriders,
  CommandArgsOverrider,
} from '../types.ts';
import { withImagePart } from './image.ts';

const WITH_TEMPLATE = new Set(['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet', 'Job']);

/** Where the containers of a kind stand; nothing for a kind without any. */
function podPathOf({ kind }: KubeObject): readonly string[] | undefined {
  if (kind === 'Pod') return ['spec'];
  return WITH_TEMPLATE.has(kind) ? ['spec', 'template', 'spec'] : undefined;
}

const pointerOf = (path: readonly string[]): string =>
  path.map((step) => `/${step.replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

const valueAt = (object: unknown, path: readonly string[]): unknown =>
  path.reduce<unknown>((value, step) => (value as JsonObject | undefined)?.[step], object);

function containersOf(object: KubeObject): readonly (readonly [readonly string[], Container])[] {
  const path = podPathOf(object);
  if (path === undefined) return [];
  const containers = (valueAt(object, [...path, 'containers']) ?? []) as readonly Container[];
  return containers.map((container, i) => [[...path, 'containers', String(i)], container]);
}

function imageChanges(object: KubeObject, overrider: ImageOverrider): readonly JsonPatchOperation[] {
  const { predicate } = overrider;
  if (predicate !== undefined) {
    const path = predicate.path.split('/').filter((step) => step !== '');
    const image = valueAt(object, path);
    if (typeof image !== 'string')
      throw new Error(`failed to obtain imageValue with predicate path(${predicate.path})`);
    return [{ op: 'replace', path: pointerOf(path), value: withImagePart(image, overrider) }];
  }
  return containersOf(object).map(([path, { image = '' }]) => ({
    op: 'replace',
    path: pointerOf([...path, 'image']),
    value: withImagePart(image, overrider),
  }));
}

function wordChanges(
  object: KubeObject,
  field: 'command' | 'args',
  { containerName, operator, value = [] }: CommandArgsOverrider,
): readonly JsonPatchOperation[] {
  return containersOf(object)
    .filter(([, { name }]) => name === containerName)
    .map(([path, container]) => {
      const words = container[field] ?? [];
      const next = operator === 'add' ? [...words, ...value] : words.filter((word) => !value.includes(word));
      return { op: 'add', path: pointerOf([...path, field]), value: next };
    });
}

function markChanges(
  object: KubeObject,
  field: 'labels' | 'annotations',
  { operator, value = {} }: LabelAnnotationOverrider,
): readonly JsonPatchOperation[] {
  const marks = object.metadata[field];
  const path = ['metadata', field];
  const changes = Object.entries(value)
    .filter(([name]) => operator === 'add' || ownValue(marks, name) !== undefined)
    .map(([name, text]) => ({ op: operator, path: pointerOf([...path, name]), value: text }));
  return marks === undefined && operator === 'add'
    ? [{ op: 'add', path: pointerOf(path), value: {} }, ...changes]
    : changes;
}

/** The object after one policy's overriders, in upstream's order; throws with the reason when one of them cannot be applied. */
function overridden(object: KubeObject, overriders: Overriders): KubeObject {
  const steps: readonly ((now: KubeObject) => readonly JsonPatchOperation[])[] = [
    ...(overriders.imageOverrider ?? []).map((one) => (now: KubeObject) => imageChanges(now, one)),
    ...(overriders.commandOverrider ?? []).map(
      (one) => (now: KubeObject) => wordChanges(now, 'command', one),
    ),
    ...(overriders.argsOverrider ?? []).map((one) => (now: KubeObject) => wordChanges(now, 'args', one)),
    ...(overriders.labelsOverrider ?? []).map((one) => (now: KubeObject) => markChanges(now, 'labels', one)),
    ...(overriders.annotationsOverrider ?? []).map(
      (one) => (now: KubeObject) => markChanges(now, 'annotations', one),
    ),
    () => (overriders.plaintext ?? []).map(({ operator: op, path, value }) => ({ op, path, value })),
  ];
  return steps.reduce((now, step) => jsonPatch(now, step(now)) as KubeObject, object);
}

export interface AppliedOverride {
  readonly policyName: string;
  readonly overriders: Overriders;
}

export interface Overridden {
  readonly object: KubeObject;
  readonly applied: readonly AppliedOverride[];
}

/** Policies that mean an object less exactly come first, so that the others have the last word. */
export function applyOverrides(
  object: KubeObject,
  cluster: Cluster,
  policies: Iterable<OverridePolicy>,
): Overridden {
  const rankOf = ({ spec: { resourceSelectors = [] } }: OverridePolicy) =>
    resourceSelectors.length === 0 ? 1 : selectorPriority(object, resourceSelectors);
  const applied = [...policies]
    .filter(
      ({ spec: { resourceSelectors = [] } }) =>
        resourceSelectors.length === 0 || isSelected(object, resourceSelectors),
    )
    .sort((a, b) => rankOf(a) - rankOf(b) || ((a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1))
    .flatMap(({ metadata: { name: policyName = '' }, spec: { overrideRules = [] } }) =>
      overrideRules
        .filter(({ targetCluster }) => targetCluster === undefined || clusterMatches(cluster, targetCluster))
        .map(({ overriders }) => ({ policyName, overriders })),
    );
  return { object: applied.reduce((now, { overriders }) => overridden(now, overriders), object), applied };
}
