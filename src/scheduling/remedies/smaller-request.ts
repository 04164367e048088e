/** Lowers a request to the largest round amount at which the Pod and its replicas have room. */
import type { PodSpec, ResourceRequirements } from '../../kube/types/pod.ts';
import { infoOf } from '../cluster.ts';
import { containersOf, limitRangesIn, mapContainers } from '../draft.ts';
import type { NodeInfo } from '../framework/node-info.ts';
import { amountOf } from '../framework/plugins/resource-shares.ts';
import { amountText, isInBytes, isOvercommittable, parseAmount } from '../requests.ts';
import { text } from '../texts.ts';
import type { Change } from './change.ts';
import { withoutKeys } from './manifest.ts';
import type { Target } from './target.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;
const SMALL_CPUS = [2500, 2000, 1500, 1000, 750, 500, 400, 300, 250, 200, 150, 100, 50, 25, 10];
const SMALL_SIZES = [1536, 1024, 768, 512, 384, 256, 128, 64, 32].map((size) => size * MIB);

function roundDown(resource: string, amount: number): number {
  const [unit, from, small] =
    resource === 'cpu'
      ? [1000, 3000, SMALL_CPUS]
      : isInBytes(resource)
        ? [GIB, 2 * GIB, SMALL_SIZES]
        : [1, 1, []];
  if (amount < from) return small.find((one) => one <= amount) ?? 0;
  let step = unit;
  while (amount >= step * 100) step *= 10;
  return amount - (amount % step);
}

function quantityOf(resource: string, amount: number): string {
  return isInBytes(resource) && amount % GIB !== 0
    ? `${Math.floor(amount / MIB)}Mi`
    : amountText(resource, amount);
}

function withRequest(
  resources: ResourceRequirements | undefined,
  resource: string,
  amount: number,
): ResourceRequirements {
  const set = (list: ResourceRequirements['requests']) => ({
    ...list,
    [resource]: quantityOf(resource, amount),
  });
  const { requests, limits } = resources ?? {};
  if (isOvercommittable(resource)) return { ...resources, requests: set(requests) };
  return amount === 0
    ? { ...resources, requests: withoutKeys(requests, [resource]), limits: withoutKeys(limits, [resource]) }
    : { ...resources, requests: set(requests), limits: set(limits) };
}

const requestIn = ({ resources }: Pick<PodSpec, 'resources'>, resource: string): number =>
  parseAmount(resource, resources?.requests?.[resource]);

/** Caps the requests of the containers, so that small sidecars keep theirs. `live` has the defaults that a template lacks. */
function capped(live: PodSpec, resource: string, cap: number, total: number): (spec: PodSpec) => PodSpec {
  const tooLarge = containersOf(live)
    .filter((one) => requestIn(one, resource) > cap)
    .map(({ name }) => name);
  return (spec) => ({
    ...mapContainers(spec, (one) =>
      tooLarge.includes(one.name) ? { ...one, resources: withRequest(one.resources, resource, cap) } : one,
    ),
    ...(requestIn(live, resource) > total && { resources: withRequest(spec.resources, resource, total) }),
  });
}

/** The smallest request that the namespace's LimitRanges admit. */
function minimumOf({ cluster, pod }: Target, resource: string): number {
  const limit = Math.max(
    ...containersOf(pod.spec).map(({ resources }) => parseAmount(resource, resources?.limits?.[resource])),
  );
  const minimums = limitRangesIn(cluster, pod.metadata.namespace).flatMap(({ min, maxLimitRequestRatio }) => {
    const milliRatio = parseAmount('cpu', maxLimitRequestRatio?.[resource]);
    return [parseAmount(resource, min?.[resource]), milliRatio === 0 ? 0 : (limit * 1000) / milliRatio];
  });
  return Math.max(isOvercommittable(resource) ? 1 : 0, ...minimums);
}

function titleOf(resource: string, amount: number): Change['title'] {
  if (amount === 0) return text('change.drop-request', { resource });
  if (resource === 'cpu') return text('change.request-cpu', { count: amount / 1000 });
  return text(resource === 'memory' ? 'change.request-memory' : 'change.request', {
    resource,
    amount: quantityOf(resource, amount),
  });
}

/** The new request is below `current`. `nodes` are without the Pods that the change replaces, and the first must have room. */
export function smallerRequest(
  target: Target,
  resource: string,
  current: number,
  nodes: readonly NodeInfo[],
): readonly Change[] {
  if (resource === 'pods') return [];
  const { pod, replacementCount } = target;
  const rooms = nodes.map(({ allocatable, requested }) =>
    Math.max(0, amountOf(allocatable, resource) - amountOf(requested, resource)),
  );
  const most = Math.min(current - 1, rooms[0] ?? 0);
  const hasRoom = (amount: number) =>
    amount === 0 ||
    (amount <= most && rooms.reduce((sum, room) => sum + Math.floor(room / amount), 0) >= replacementCount);
  const totalOf = (spec: PodSpec) => amountOf(infoOf({ ...pod, spec }).requests, resource);
  const minimum = minimumOf(target, resource);
  for (
    let cap = roundDown(resource, most);
    cap >= minimum;
    cap = cap === 0 ? -1 : roundDown(resource, cap - 1)
  ) {
    const ofContainers = totalOf({
      ...capped(pod.spec, resource, cap, cap)(pod.spec),
      resources: undefined,
      overhead: undefined,
    });
    const edit = capped(pod.spec, resource, cap, Math.max(cap, ofContainers));
    const total = totalOf(edit(pod.spec));
    if (!hasRoom(total)) continue;
    // The RuntimeClass adds its overhead to whatever is requested.
    const requested = total - parseAmount(resource, pod.spec.overhead?.[resource]);
    const kind = requested === 0 ? 'drop-request' : 'request';
    const extraCost = 1 - total / totalOf(pod.spec);
    return [
      {
        kind,
        subject: resource,
        field: `requests.${resource}`,
        title: titleOf(resource, requested),
        extraCost,
        edit,
      },
    ];
  }
  return [];
}
