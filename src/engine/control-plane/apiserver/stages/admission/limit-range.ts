/** What a LimitRange gives and asks of Pods and claims. Models plugin/pkg/admission/limitranger. */
import { podLimits, podRequests, resourceListOf } from '../../../../../kube/pods/pod-requests.ts';
import { parseQuantity, quantityText, scaledInt64 } from '../../../../../kube/notation/quantity.ts';
import type { Container, Pod } from '../../../../../kube/types/pod.ts';
import type { KubeObject, ResourceList } from '../../../../../kube/json/value.ts';

interface LimitRangeItem {
  readonly type: string;
  readonly default?: ResourceList;
  readonly defaultRequest?: ResourceList;
  readonly min?: ResourceList;
  readonly max?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
}

const itemsOf = (range: KubeObject): readonly LimitRangeItem[] =>
  (range['spec'] as { readonly limits?: readonly LimitRangeItem[] } | undefined)?.limits ?? [];

interface Filled {
  readonly container: Container;
  readonly said: readonly string[];
}

/** A container with the defaults where it says nothing, and what was set for the annotation. */
function fillContainer(container: Container, defaults: Required<Resources>, what: string): Filled {
  const said: string[] = [];
  let { resources } = container;
  for (const part of ['requests', 'limits'] as const) {
    const own = resources?.[part];
    const missing = Object.keys(defaults[part])
      .filter((name) => own?.[name] === undefined)
      .sort();
    if (missing.length === 0) continue;
    const added = Object.fromEntries(missing.map((name) => [name, defaults[part][name] as string]));
    resources = { ...resources, [part]: { ...own, ...added } };
    said.push(`${missing.join(', ')} ${part.slice(0, -1)} for ${what} ${container.name}`);
  }
  return said.length === 0 ? { container, said } : { container: { ...container, resources }, said };
}

interface Resources {
  readonly requests?: ResourceList;
  readonly limits?: ResourceList;
}

/** The Pod with the range's defaults in its containers, and an annotation that tells of them. */
export function withRangeDefaults(pod: Pod, range: KubeObject): Pod {
  const own = itemsOf(range).filter(({ type }) => type === 'Container');
  const defaults = {
    requests: Object.assign({}, ...own.map((item) => item.defaultRequest)) as ResourceList,
    limits: Object.assign({}, ...own.map((item) => item.default)) as ResourceList,
  };
  const main = pod.spec.containers.map((c) => fillContainer(c, defaults, 'container'));
  const init = (pod.spec.initContainers ?? []).map((c) => fillContainer(c, defaults, 'init container'));
  const said = [...main, ...init].flatMap((filled) => filled.said);
  if (said.length === 0) return pod;
  const annotation = `LimitRanger plugin set: ${said.join('; ')}`;
  const containers = main.map((filled) => filled.container);
  const initContainers = init.map((filled) => filled.container);
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      annotations: { ...pod.metadata.annotations, 'kubernetes.io/limit-ranger': annotation },
    },
    spec: { ...pod.spec, containers, ...(initContainers.length > 0 ? { initContainers } : {}) },
  };
}

const MILLI_MAX = 9_223_372_036_854_775n;

/** Amounts at one precision: in thousandths, unless that would not fit. */
function atOnePrecision(texts: readonly (string | undefined)[]): readonly bigint[] {
  const quantities = texts.map((text) => parseQuantity(text ?? '0'));
  const whole = quantities.map((quantity) => scaledInt64(quantity, 0));
  return whole.every((value) => value <= MILLI_MAX)
    ? quantities.map((quantity) => scaledInt64(quantity, -3))
    : whole;
}

const shown = (text: string | undefined) => quantityText(parseQuantity(text ?? '0'));

interface Asked extends Resources {
  /** What the item speaks of: Container, Pod, PersistentVolumeClaim. */
  readonly type: string;
  readonly resource: string;
}

function belowMinimum(asked: Asked, enforced: string): string | undefined {
  const request = asked.requests?.[asked.resource];
  const limit = asked.limits?.[asked.resource];
  const [r = 0n, l = 0n, e = 0n] = atOnePrecision([request, limit, enforced]);
  const text = `minimum ${asked.resource} usage per ${asked.type} is ${shown(enforced)}`;
  if (request === undefined) return `${text}.  No request is specified`;
  if (r < e) return `${text}, but request is ${shown(request)}`;
  return limit !== undefined && l < e ? `${text}, but limit is ${shown(limit)}` : undefined;
}

/** Claims have no limits: only their request is held against the maximum. */
function aboveMaximum(asked: Asked, enforced: string): string | undefined {
  const request = asked.requests?.[asked.resource];
  const limit = asked.limits?.[asked.resource];
  const [r = 0n, l = 0n, e = 0n] = atOnePrecision([request, limit, enforced]);
  const text = `maximum ${asked.resource} usage per ${asked.type} is ${shown(enforced)}`;
  if (asked.type === 'PersistentVolumeClaim') {
    if (request === undefined) return `${text}.  No request is specified`;
  } else if (limit === undefined) return `${text}.  No limit is specified`;
  else if (l > e) return `${text}, but limit is ${shown(limit)}`;
  return request !== undefined && r > e ? `${text}, but request is ${shown(request)}` : undefined;
}

function aboveRatio(asked: Asked, enforced: string): string | undefined {
  const [r = 0n, l = 0n] = atOnePrecision([
    asked.requests?.[asked.resource],
    asked.limits?.[asked.resource],
    enforced,
  ]);
  const text = `${asked.resource} max limit to request ratio per ${asked.type} is ${shown(enforced)}`;
  if (r === 0n) return `${text}, but no request is specified or request is 0`;
  if (l === 0n) return `${text}, but no limit is specified or limit is 0`;
  const ratio = Number(l) / Number(r);
  const allowed = Number(scaledInt64(parseQuantity(enforced), -3));
  return ratio * 1000 > allowed ? `${text}, but provided ratio is ${ratio.toFixed(6)}` : undefined;
}

const CHECKS = [
  ['min', belowMinimum],
  ['max', aboveMaximum],
  ['maxLimitRequestRatio', aboveRatio],
] as const;

function complaintsOf(item: LimitRangeItem, resources: Resources): readonly string[] {
  const { type } = item;
  const checks = type === 'PersistentVolumeClaim' ? CHECKS.slice(0, 2) : CHECKS;
  return checks.flatMap(([bound, check]) =>
    Object.entries(item[bound] ?? {})
      .map(([resource, enforced]) => check({ type, resource, ...resources }, enforced))
      .filter((complaint) => complaint !== undefined),
  );
}

/** What of a Pod is outside the range, container by container and as a whole. */
export function podOutsideRange(pod: Pod, range: KubeObject): readonly string[] {
  return itemsOf(range).flatMap((item) => {
    if (item.type === 'Container')
      return [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].flatMap((container) =>
        complaintsOf(item, container.resources ?? {}),
      );
    if (item.type !== 'Pod') return [];
    return complaintsOf(item, {
      requests: resourceListOf(podRequests(pod, { withoutOverhead: true })),
      limits: resourceListOf(podLimits(pod, { withoutOverhead: true })),
    });
  });
}

/** What of a PersistentVolumeClaim is outside the range. */
export function claimOutsideRange(claim: KubeObject, range: KubeObject): readonly string[] {
  const { resources } = (claim['spec'] ?? {}) as { readonly resources?: Resources };
  return itemsOf(range)
    .filter(({ type }) => type === 'PersistentVolumeClaim')
    .flatMap((item) => complaintsOf(item, { requests: resources?.requests }));
}

/** Several complaints as Go's aggregate of errors prints them: each once, in brackets. */
export function aggregateText(complaints: readonly string[]): string {
  const once = [...new Set(complaints)];
  return once.length === 1 ? (once[0] as string) : `[${once.join(', ')}]`;
}
