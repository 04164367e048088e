/** What a write through pods/ephemeralcontainers and pods/resize may change, and what is wrong with it. Models the strategies in registry/core/pod and ValidatePodEphemeralContainersUpdate, ValidatePodResize. */
import { put } from '../defaults/fill.ts';
import { asImmutable, type FieldError, forbiddenValue, invalidValue } from '../../api/field-error.ts';
import { internalDiff } from '../../json/internal-json.ts';
import { qosClassOf } from '../../pods/pod-requests.ts';
import type { Container, Pod } from '../../types/pod.ts';
import { jsonEqual } from '../../json/value.ts';
import { validateObjectMetaUpdate } from './metadata.ts';
import { validateWholePod } from './pod.ts';

function withSpec(old: Pod, next: Pod, spec: Pod['spec']): Pod {
  const { generation = 0 } = old.metadata;
  const metadata = jsonEqual(spec, old.spec)
    ? next.metadata
    : put(next.metadata, 'generation', generation + 1);
  return { ...old, metadata, spec };
}

/** The stored Pod with the ephemeral containers of the new one. */
export function withEphemeralContainers(old: Pod, next: Pod): Pod {
  const wanted = next.spec.ephemeralContainers;
  return withSpec(old, next, put(old.spec, 'ephemeralContainers', wanted?.length ? wanted : undefined));
}

/** Ephemeral containers come and stay as they are. */
export function validateEphemeralUpdate(next: Pod, old: Pod, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateWholePod(next, out);
  const wanted = new Map((next.spec.ephemeralContainers ?? []).map((one) => [one.name, one]));
  for (const container of old.spec.ephemeralContainers ?? []) {
    const now = wanted.get(container.name);
    if (jsonEqual(now, container)) continue;
    const what =
      now === undefined ? 'removed\n' : `changed\n${internalDiff('EphemeralContainer', container, now)}`;
    out.push(
      forbiddenValue(
        'spec.ephemeralContainers',
        `existing ephemeral containers "${container.name}" may not be ${what}`,
      ),
    );
  }
}

const LISTS = ['containers', 'initContainers'] as const;

const namesOf = (containers: readonly Container[] = []) => containers.map(({ name }) => name);

/** The stored Pod with the resources and resize policies of the new one. Changed lists are left to validation. */
export function withResources(old: Pod, next: Pod): Pod {
  let spec = put(old.spec, 'resources', next.spec.resources);
  for (const list of LISTS) {
    const wanted = next.spec[list];
    const resized = old.spec[list]?.map((container, i) =>
      put(put(container, 'resources', wanted?.[i]?.resources), 'resizePolicy', wanted?.[i]?.['resizePolicy']),
    );
    spec = put(spec, list, jsonEqual(namesOf(wanted), namesOf(resized)) ? resized : wanted);
  }
  return withSpec(old, next, spec);
}

const PARTS = ['requests', 'limits'] as const;

type Resources = Container['resources'];

function validateNothingRemoved(next: Resources, old: Resources, field: string, out: FieldError[]): void {
  const level = field === 'spec.resources' ? 'pod-level ' : '';
  for (const part of PARTS)
    if (Object.keys(old?.[part] ?? {}).some((name) => !Object.hasOwn(next?.[part] ?? {}, name)))
      out.push(forbiddenValue(`${field}.${part}`, `${level}resource ${part} cannot be removed`));
}

function immutablePart(resources: Resources): unknown {
  const others = PARTS.map((part) => {
    const { cpu: _cpu, memory: _memory, ...rest } = resources?.[part] ?? {};
    return rest;
  });
  return [...others, resources?.claims ?? []];
}

function validateContainerOrder(next: Pod, old: Pod, out: FieldError[]): void {
  for (const list of LISTS) {
    const [wanted, before] = [namesOf(next.spec[list]), namesOf(old.spec[list])];
    if (wanted.length !== before.length)
      out.push(forbiddenValue(`spec.${list}`, `${list} may not be added or removed on resize`));
    else
      for (const [i, name] of before.entries())
        if (wanted[i] !== name)
          out.push(
            forbiddenValue(`spec.${list}[${i}].name`, `${list} may not be renamed or reordered on resize`),
          );
  }
}

function validateContainerResizes(next: Pod, old: Pod, out: FieldError[]): void {
  for (const list of LISTS)
    for (const [i, before] of (old.spec[list] ?? []).entries()) {
      const now = next.spec[list]?.[i] as Container;
      const field = `spec.${list}[${i}]`;
      validateNothingRemoved(now.resources, before.resources, `${field}.resources`, out);
      if (jsonEqual(immutablePart(now.resources), immutablePart(before.resources))) continue;
      out.push(
        list === 'containers'
          ? forbiddenValue('spec', 'only cpu and memory resources are mutable')
          : forbiddenValue(field, 'only cpu and memory resources for init or sidecar containers are mutable'),
      );
    }
}

/** A resize changes only CPU and memory, removes nothing and keeps the QoS class. */
export function validateResize(next: Pod, old: Pod, out: FieldError[]): void {
  if (old.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) {
    out.push(forbiddenValue('[]', 'static pods cannot be resized'));
    return;
  }
  validateWholePod(next, out);
  if (qosClassOf(next) !== old.status?.qosClass)
    out.push(
      asImmutable(
        invalidValue('spec', old.status?.qosClass, 'Pod QOS Class may not change as a result of resizing'),
      ),
    );
  // A kubelet that can resize reports the resources of running containers.
  const running = old.status?.containerStatuses?.find(({ state }) => state?.running);
  if (running !== undefined && running.resources === undefined)
    out.push(forbiddenValue('spec', 'Pod running on node without support for resize'));
  validateNothingRemoved(next.spec.resources, old.spec.resources, 'spec.resources', out);
  const count = out.length;
  validateContainerOrder(next, old, out);
  if (out.length === count) validateContainerResizes(next, old, out);
}
