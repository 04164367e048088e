/** Models validation of what runs Pods for ever: Deployments, ReplicaSets, StatefulSets, DaemonSets, ReplicationControllers. */
import {
  asImmutable,
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
  selectorMismatch,
  unsupportedValue,
} from '../../api/field-error.ts';
import { compileLabelSelector, matchesLabels, matchesLabelSelector } from '../../notation/labels.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors } from '../../notation/names.ts';
import type { PodTemplateSpec } from '../../types/pod.ts';
import type {
  DaemonSet,
  Deployment,
  DeploymentSpec,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
  StatefulSetSpec,
} from '../../types/workload.ts';
import { jsonEqual, type IntOrString, type KubeObject, type LabelSelector } from '../../json/value.ts';
import { validateLabelSelector } from './label-selector.ts';
import {
  validateAnnotations,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from './metadata.ts';
import { validatePodTemplate } from './pod.ts';
import {
  numberOfShare,
  sortedMap,
  validateName,
  validateNonNegative,
  validateOneOf,
  validatePodShare,
  validatePositiveIntOrPercent,
  validateUnchanged,
} from './primitives.ts';
import { validateClaimSpec } from './storage.ts';

function isEmpty(selector: LabelSelector): boolean {
  return Object.keys(selector.matchLabels ?? {}).length + (selector.matchExpressions?.length ?? 0) === 0;
}

/** A selector that must be there and select something. */
function validateSelector(
  selector: LabelSelector | null | undefined,
  owner: string,
  out: FieldError[],
): void {
  if (!selector) return void out.push(requiredValue('spec.selector'));
  validateLabelSelector(selector, 'spec.selector', out);
  if (isEmpty(selector))
    out.push(invalidValue('spec.selector', selector, `empty selector is invalid for ${owner}`));
}

/** What a controller makes must be what it finds again. An empty selector is a complaint of its own. */
function validateMatch(
  selector: LabelSelector | null | undefined,
  template: PodTemplateSpec,
  out: FieldError[],
): void {
  const labels = template.metadata?.labels;
  if ((selector && isEmpty(selector)) || matchesLabelSelector(selector, labels)) return;
  out.push(selectorMismatch(sortedMap(labels)));
}

/** Pods of these run for ever: they are started again whatever happens, and have no deadline. */
function validateRunsForEver({ spec }: PodTemplateSpec, owner: string, out: FieldError[]): void {
  if (spec.restartPolicy !== 'Always')
    out.push(unsupportedValue('spec.template.spec.restartPolicy', spec.restartPolicy ?? '', ['Always']));
  if (spec.activeDeadlineSeconds !== undefined)
    out.push(
      forbiddenValue(
        'spec.template.spec.activeDeadlineSeconds',
        `activeDeadlineSeconds in ${owner} is not Supported`,
      ),
    );
}

function validateSelectorAndTemplate(
  selector: LabelSelector | null | undefined,
  template: PodTemplateSpec | undefined,
  out: FieldError[],
): void {
  validateSelector(selector, 'deployment', out);
  if (typeof compileLabelSelector(selector) === 'string')
    return void out.push(invalidValue('spec.selector', selector, 'invalid label selector'));
  if (template === undefined) return void out.push(requiredValue('spec.template'));
  validateMatch(selector, template, out);
  validatePodTemplate(template, 'spec.template', out);
  validateRunsForEver(template, 'ReplicaSet', out);
}

/** A strategy as Go prints its own struct. */
const shownStrategy = (type: string | undefined, rollingUpdate: unknown) => ({
  Type: type ?? '',
  RollingUpdate: rollingUpdate ?? null,
});

const shownShares = (rolling: NonNullable<DeploymentSpec['strategy']>['rollingUpdate']) =>
  rolling && { MaxUnavailable: rolling.maxUnavailable ?? 0, MaxSurge: rolling.maxSurge ?? 0 };

function validateStrategy(spec: DeploymentSpec, out: FieldError[]): void {
  const { type, rollingUpdate } = spec.strategy ?? {};
  const field = 'spec.strategy';
  if (type === 'Recreate') {
    if (rollingUpdate)
      out.push(
        forbiddenValue(`${field}.rollingUpdate`, "may not be specified when strategy `type` is 'Recreate'"),
      );
    return;
  }
  if (type !== 'RollingUpdate')
    return void out.push(
      unsupportedValue(field, shownStrategy(type, shownShares(rollingUpdate)), ['Recreate', 'RollingUpdate']),
    );
  if (!rollingUpdate)
    return void out.push(
      requiredValue(`${field}.rollingUpdate`, 'this should be defaulted and never be nil'),
    );
  const { maxUnavailable, maxSurge } = rollingUpdate;
  const at = `${field}.rollingUpdate.maxUnavailable`;
  validatePositiveIntOrPercent(maxUnavailable, at, out);
  validatePositiveIntOrPercent(maxSurge, `${field}.rollingUpdate.maxSurge`, out);
  if (numberOfShare(maxUnavailable) === 0 && numberOfShare(maxSurge) === 0)
    out.push(invalidValue(at, maxUnavailable ?? 0, 'may not be 0 when `maxSurge` is 0'));
  validateNotAboveAll(maxUnavailable, at, out);
}

function validateNotAboveAll(value: IntOrString | undefined, field: string, out: FieldError[]): void {
  if (typeof value === 'string' && numberOfShare(value) > 100)
    out.push(invalidValue(field, value, 'must not be greater than 100%'));
}

function validateDeploymentSpec(spec: DeploymentSpec, out: FieldError[]): void {
  validateNonNegative(spec.replicas, 'spec.replicas', out);
  validateSelectorAndTemplate(spec.selector, spec.template, out);
  validateStrategy(spec, out);
  validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds', out);
  validateNonNegative(spec.revisionHistoryLimit, 'spec.revisionHistoryLimit', out);
  validateNonNegative(spec.progressDeadlineSeconds, 'spec.progressDeadlineSeconds', out);
  const deadline = spec.progressDeadlineSeconds;
  if (deadline !== undefined && deadline <= (spec.minReadySeconds ?? 0))
    out.push(invalidValue('spec.progressDeadlineSeconds', deadline, 'must be greater than minReadySeconds'));
}

export function validateDeployment(object: Deployment, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateDeploymentSpec(object.spec, out);
}

export function validateDeploymentUpdate(next: Deployment, old: Deployment, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateDeploymentSpec(next.spec, out);
  validateUnchanged(next.spec.selector, old.spec.selector, 'spec.selector', out);
}

function validateReplicaSetSpec(object: ReplicaSet, out: FieldError[]): void {
  validateNonNegative(object.spec.replicas, 'spec.replicas', out);
  validateNonNegative(object.spec.minReadySeconds, 'spec.minReadySeconds', out);
  validateSelectorAndTemplate(object.spec.selector, object.spec.template, out);
}

export function validateReplicaSet(object: ReplicaSet, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateReplicaSetSpec(object, out);
}

export function validateReplicaSetUpdate(next: ReplicaSet, old: ReplicaSet, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateReplicaSetSpec(next, out);
  validateUnchanged(next.spec.selector, old.spec.selector, 'spec.selector', out);
}

function validateControllerSpec({ spec }: ReplicationController, out: FieldError[]): void {
  const { selector = {}, template } = spec;
  validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds', out);
  if (Object.keys(selector).length === 0) out.push(requiredValue('spec.selector'));
  validateNonNegative(spec.replicas, 'spec.replicas', out);
  if (!template) return void out.push(requiredValue('spec.template'));
  validateMatch({ matchLabels: selector }, template, out);
  validatePodTemplate(template, 'spec.template', out);
  validateRunsForEver(template, 'ReplicationController', out);
}

export function validateReplicationController(object: ReplicationController, out: FieldError[]): void {
  // Of a drawn name only the result is checked, not what it was drawn from.
  const { metadata } = object;
  validateObjectMeta(
    metadata.name ? { ...metadata, generateName: '' } : metadata,
    true,
    dns1123SubdomainErrors,
    'metadata',
    out,
  );
  validateControllerSpec(object, out);
}

export function validateReplicationControllerUpdate(
  next: ReplicationController,
  old: ReplicationController,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateControllerSpec(next, out);
}

function validateDaemonStrategy({ updateStrategy = {} }: DaemonSet['spec'], out: FieldError[]): void {
  const { type, rollingUpdate } = updateStrategy;
  const field = 'spec.updateStrategy';
  if (type === 'OnDelete') return;
  if (type !== 'RollingUpdate')
    return void out.push(
      unsupportedValue(field, shownStrategy(type, shownShares(rollingUpdate)), ['RollingUpdate', 'OnDelete']),
    );
  if (!rollingUpdate) return void out.push(requiredValue(`${field}.rollingUpdate`));
  const { maxUnavailable, maxSurge } = rollingUpdate;
  const at = `${field}.rollingUpdate`;
  validatePositiveIntOrPercent(maxUnavailable, `${at}.maxUnavailable`, out);
  validatePositiveIntOrPercent(maxSurge, `${at}.maxSurge`, out);
  validateNotAboveAll(maxUnavailable, `${at}.maxUnavailable`, out);
  validateNotAboveAll(maxSurge, `${at}.maxSurge`, out);
  const [fewer, more] = [numberOfShare(maxUnavailable) !== 0, numberOfShare(maxSurge) !== 0];
  if (fewer && more)
    out.push(invalidValue(`${at}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero'));
  else if (!fewer && !more) out.push(requiredValue(`${at}.maxUnavailable`, 'cannot be 0 when maxSurge is 0'));
}

function validateDaemonSpec(spec: DaemonSet['spec'], out: FieldError[]): void {
  const { selector, template } = spec;
  const compiled = compileLabelSelector(selector);
  validateLabelSelector(selector, 'spec.selector', out);
  if (typeof compiled !== 'string' && !matchesLabels(compiled, template.metadata?.labels ?? {}))
    out.push(selectorMismatch(sortedMap(template.metadata?.labels)));
  if (selector && isEmpty(selector))
    out.push(invalidValue('spec.selector', selector, 'empty selector is invalid for daemonset'));
  validatePodTemplate(template, 'spec.template', out);
  validateRunsForEver(template, 'DaemonSet', out);
  validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds', out);
  validateDaemonStrategy(spec, out);
  validateNonNegative(spec.revisionHistoryLimit, 'spec.revisionHistoryLimit', out);
}

export function validateDaemonSet(object: DaemonSet, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateDaemonSpec(object.spec, out);
}

export function validateDaemonSetUpdate(next: DaemonSet, old: DaemonSet, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateUnchanged(next.spec.selector, old.spec.selector, 'spec.selector', out);
  validateDaemonSpec(next.spec, out);
}

function validateOrder(spec: StatefulSetSpec, out: FieldError[]): void {
  const { podManagementPolicy: policy = '', updateStrategy = {} } = spec;
  const { type, rollingUpdate } = updateStrategy;
  const field = 'spec.updateStrategy';
  if (policy !== 'OrderedReady' && policy !== 'Parallel')
    out.push(invalidValue('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"));
  const shown = rollingUpdate && {
    Partition: rollingUpdate.partition ?? 0,
    MaxUnavailable: rollingUpdate.maxUnavailable ?? null,
  };
  if (type === 'OnDelete') {
    if (rollingUpdate)
      out.push(
        invalidValue(`${field}.rollingUpdate`, shown, "only allowed for updateStrategy 'RollingUpdate'"),
      );
  } else if (type !== 'RollingUpdate')
    out.push(invalidValue(field, shownStrategy(type, shown), "must be 'RollingUpdate' or 'OnDelete'"));
  else if (rollingUpdate) {
    const at = `${field}.rollingUpdate.maxUnavailable`;
    const { maxUnavailable } = rollingUpdate;
    validateNonNegative(rollingUpdate.partition, `${field}.rollingUpdate.partition`, out);
    if (maxUnavailable === undefined) return;
    if (numberOfShare(maxUnavailable) === 0) {
      validatePositiveIntOrPercent(maxUnavailable, at, out);
      out.push(invalidValue(at, maxUnavailable, 'cannot be 0'));
    } else validatePodShare(maxUnavailable, at, out);
  }
}

/** The template as it will run: each claim is a volume of its name, and hostname and subdomain are the set's to give. */
function withClaims({ template, volumeClaimTemplates = [] }: StatefulSetSpec): PodTemplateSpec {
  const { hostname, subdomain, ...spec } = template.spec;
  const names = volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? '');
  if (!hostname && !subdomain && names.length === 0) return template;
  const claimed = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = (spec.volumes ?? []).filter((volume) => !names.includes(volume.name));
  return { ...template, spec: { ...spec, volumes: [...claimed, ...others] } };
}

function validateStatefulTemplate(spec: StatefulSetSpec, isSound: boolean, out: FieldError[]): void {
  const template = withClaims(spec);
  const { labels, annotations } = template.metadata ?? {};
  if (typeof compileLabelSelector(spec.selector) === 'string')
    out.push(invalidValue('spec.selector', spec.selector, ''));
  else {
    validateMatch(spec.selector, template, out);
    if (isSound) validatePodTemplate(template, 'spec.template', out);
    validateLabels(labels, 'spec.template.labels', out);
    validateAnnotations(annotations, 'spec.template.annotations', out);
  }
  validateRunsForEver(spec.template, 'StatefulSet', out);
}

/** On an update what cannot change any more is not held against the rules for new sets. */
function validateStatefulSpec(
  spec: StatefulSetSpec,
  isNew: boolean,
  checksTemplate: boolean,
  out: FieldError[],
): void {
  validateOrder(spec, out);
  const retention = spec.persistentVolumeClaimRetentionPolicy;
  for (const key of ['whenDeleted', 'whenScaled'] as const)
    validateOneOf(
      retention?.[key],
      ['Retain', 'Delete'],
      `spec.persistentVolumeClaimRetentionPolicy.${key}`,
      out,
    );
  if (isNew)
    spec.volumeClaimTemplates?.forEach((claim, i) =>
      validateClaimSpec(claim.spec ?? {}, `spec.volumeClaimTemplates[${i}].spec`, out),
    );
  validateNonNegative(spec.replicas, 'spec.replicas', out);
  validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds', out);
  validateNonNegative(spec.ordinals?.start, 'spec.ordinals.start', out);
  if (isNew && spec.serviceName) validateName(spec.serviceName, 'spec.serviceName', dns1123LabelErrors, out);
  validateSelector(spec.selector, 'statefulset', out);
  validateStatefulTemplate(spec, checksTemplate, out);
}

export function validateStatefulSet(object: StatefulSet, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123LabelErrors, 'metadata', out);
  validateStatefulSpec(object.spec, true, true, out);
}

const MAY_CHANGE = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
] as const;

export function validateStatefulSetUpdate(next: StatefulSet, old: StatefulSet, out: FieldError[]): void {
  const before: FieldError[] = [];
  validateStatefulSpec(old.spec, false, true, before);
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateStatefulSpec(next.spec, false, before.length === 0, out);
  const kept = Object.fromEntries(MAY_CHANGE.map((key) => [key, undefined]));
  if (jsonEqual({ ...next.spec, ...kept }, { ...old.spec, ...kept })) return;
  const names = MAY_CHANGE.map((key) => `'${key}'`);
  out.push(
    asImmutable(
      forbiddenValue(
        'spec',
        `updates to statefulset spec for fields other than ${names.slice(0, -1).join(', ')} and ${names.at(-1)} are forbidden`,
      ),
    ),
  );
}

/** core/v1 PodTemplate: a template that nobody makes Pods of. */
interface PodTemplate extends KubeObject {
  readonly template: PodTemplateSpec;
}

export function validatePodTemplateObject(object: PodTemplate, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validatePodTemplate(object.template, 'template', out);
}

export function validatePodTemplateObjectUpdate(
  next: PodTemplate,
  old: PodTemplate,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validatePodTemplate(next.template, 'template', out);
}
