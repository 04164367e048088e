/** Amounts of resources, and where a Pod's request comes from. */
import { milliValueOf, valueOf } from '../kube/notation/quantity.ts';
import type { ObjectIndex } from '../kube/relations/object-index.ts';
import type { Container, Pod, PodSpec } from '../kube/types/pod.ts';
import { containersOf } from './draft.ts';
import { ownerOf, templateOf } from './owners.ts';

/** CPU in thousandths, everything else in bytes or whole units. */
export const parseAmount = (resource: string, quantity: string | undefined): number =>
  (resource === 'cpu' ? milliValueOf : valueOf)(quantity);

export const isInBytes = (resource: string): boolean =>
  /^(memory$|ephemeral-storage$|hugepages-)/.test(resource);

/** For all other resources, the request must equal the limit. */
export const isOvercommittable = (resource: string): boolean =>
  ['cpu', 'memory', 'ephemeral-storage'].includes(resource);

/** Rounded down, so that what is left never looks like enough. */
export function amountText(resource: string, amount: number): string {
  if (resource === 'cpu') return amount % 1000 === 0 ? String(amount / 1000) : `${amount}m`;
  if (!isInBytes(resource) || amount === 0) return String(amount);
  return amount >= 2 ** 30
    ? `${Math.floor((amount * 10) / 2 ** 30) / 10}Gi`
    : `${Math.floor(amount / 2 ** 20)}Mi`;
}

export interface RequestSource {
  /** Relative to the Pod spec. */
  readonly field: string;
  readonly value: string;
  readonly container: string;
  /** `maybe-limit`: the request equals the limit, and the original manifest is not known. */
  readonly origin: 'request' | 'limit' | 'maybe-limit' | 'limit-range' | 'init' | 'overhead';
}

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
export const LIMIT_RANGER = 'kubernetes.io/limit-ranger';

/** A container as the user wrote it, before defaults. */
function writtenContainer(objects: ObjectIndex, pod: Pod, name: string): Container | undefined {
  try {
    const { spec } =
      templateOf(ownerOf(objects, pod)) ??
      (JSON.parse(pod.metadata.annotations?.[LAST_APPLIED] ?? '') as { spec: PodSpec });
    return containersOf(spec).find((one) => one.name === name);
  } catch {
    // The annotation is missing, or is not a Pod.
    return undefined;
  }
}

function defaultedFrom(
  objects: ObjectIndex,
  pod: Pod,
  { name, resources }: Container,
  resource: string,
): RequestSource['origin'] | undefined {
  const isFromRange = pod.metadata.annotations?.[LIMIT_RANGER]
    ?.split('; ')
    .some(
      (part) =>
        part.includes(' request for ') && part.endsWith(` ${name}`) && part.split(/,? /).includes(resource),
    );
  if (isFromRange) return 'limit-range';
  const limit = resources?.limits?.[resource];
  if (limit === undefined || limit !== resources?.requests?.[resource]) return undefined;
  const written = writtenContainer(objects, pod, name);
  if (written === undefined) return 'maybe-limit';
  return written.resources?.requests?.[resource] === undefined ? 'limit' : undefined;
}

/** The largest contribution to the Pod's request. */
export function requestSourceOf(objects: ObjectIndex, pod: Pod, resource: string): RequestSource {
  const { spec } = pod;
  const ofContainers = (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i): RequestSource => {
      const origin =
        defaultedFrom(objects, pod, container, resource) ?? (list === 'containers' ? 'request' : 'init');
      const field = `${list}[${i}].resources.${origin === 'limit' ? 'limits' : 'requests'}.${resource}`;
      return {
        field,
        value: container.resources?.requests?.[resource] ?? '0',
        container: container.name,
        origin,
      };
    }),
  );
  const ofPod = (field: string, origin: RequestSource['origin'], value = '0'): RequestSource => ({
    field: `${field}.${resource}`,
    value,
    container: '',
    origin,
  });
  return [
    ...ofContainers,
    ofPod('resources.requests', 'request', spec.resources?.requests?.[resource]),
    ofPod('overhead', 'overhead', spec.overhead?.[resource]),
  ].reduce((a, b) => (parseAmount(resource, b.value) > parseAmount(resource, a.value) ? b : a));
}
