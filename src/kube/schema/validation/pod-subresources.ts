/** What a write through pods/ephemeralcontainers and pods/resize may change, and what is wrong with it. Models the strategies in registry/core/pod and ValidatePodEphemeralContainersUpdate, ValidatePodResize. */
import { put } from '../defaults/fill.ts';
import { type FieldError, forbiddenValue, invalidValue } from '../../api/field-error.ts';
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

/** The stored Pod with what its containers are to get from now on. */
export function withResources(old: Pod, next: Pod): Pod {
  const resized = (container: Container) => {
    const wanted = next.spec.containers.find(({ name }) => name === container.name);
    return wanted === undefined ? container : put(container, 'resources', wanted.resources);
  };
  return withSpec(old, next, { ...old.spec, containers: old.spec.containers.map(resized) });
}

function validateNoResourceRemoved(next: Container, old: Container, field: string, out: FieldError[]): void {
  for (const kind of ['requests', 'limits'] as const) {
    const before = Object.keys(old.resources?.[kind] ?? {});
    const now = next.resources?.[kind] ?? {};
    if (before.some((name) => !Object.hasOwn(now, name)))
      out.push(forbiddenValue(`${field}.resources.${kind}`, `resource ${kind} cannot be removed`));
  }
}

/** A resize keeps the class of quality, takes nothing away, and needs a kubelet that can do it. */
export function validateResize(next: Pod, old: Pod, out: FieldError[]): void {
  const quality = qosClassOf(next);
  if (quality !== old.status?.qosClass)
    out.push(
      invalidValue('spec', old.status?.qosClass, 'Pod QOS Class may not change as a result of resizing'),
    );
  // The kubelets of the model start containers with what they are given, and change nothing later.
  out.push(forbiddenValue('spec', 'Pod running on node without support for resize'));
  next.spec.containers.forEach((container, i) =>
    validateNoResourceRemoved(container, old.spec.containers[i] as Container, `spec.containers[${i}]`, out),
  );
}
