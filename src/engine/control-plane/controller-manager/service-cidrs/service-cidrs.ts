/** service-cidrs-controller: a range that Services have their addresses from does not go while one of them would be left without. Models pkg/controller/servicecidrs. */
import { contains, type IpRange, parseCidr, parseIp } from '../../../../kube/notation/ip-address.ts';
import { timeText, virtualTimeOf } from '../../../../kube/notation/time.ts';
import type { IpAddress, ServiceCidr } from '../../../../kube/types/administration.ts';
import type { Condition } from '../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { needsFinalizer, withFinalizer } from '../protection.ts';

const FINALIZER = 'networking.k8s.io/service-cidr-finalizer';
const MANAGER = 'ipaddress.kubernetes.io/managed-by';
/** By then every kube-apiserver knows that the range gives no more addresses. */
const GRACE_IN_US = 10_000_000;

const READY = { type: 'Ready', status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' };
const TERMINATING = {
  type: 'Ready',
  status: 'False',
  reason: 'Terminating',
  message:
    'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
};

const rangesOf = ({ spec }: ServiceCidr) => (spec?.cidrs ?? []).flatMap((cidr) => parseCidr(cidr) ?? []);
const holdsRange = (outer: IpRange, inner: IpRange) =>
  outer.prefixLength <= inner.prefixLength && contains(outer, inner.bytes);

/** Whether every address of the range is in another one, too, or nobody has one that is not. Models canDeleteCIDR. */
function mayGo(object: ServiceCidr, view: View<null>): boolean {
  const others = [...cacheOf<ServiceCidr>(view, 'servicecidrs').values()]
    .filter(({ metadata }) => metadata.name !== object.metadata.name)
    .flatMap(rangesOf);
  const own = rangesOf(object).filter((range) => !others.some((other) => holdsRange(other, range)));
  if (own.length === 0) return true;
  for (const { metadata } of cacheOf<IpAddress>(view, 'ipaddresses').values()) {
    const ip = parseIp(metadata.name ?? '') ?? [];
    const isOurs = metadata.labels?.[MANAGER] === 'ipallocator.k8s.io';
    if (isOurs && own.some((range) => contains(range, ip)) && !others.some((range) => contains(range, ip)))
      return false;
  }
  return true;
}

/** The object with this condition, unless it has it. */
function withCondition(
  object: ServiceCidr,
  wanted: Omit<Condition, 'lastTransitionTime'>,
  view: View<null>,
): Plan {
  const known = object.status?.conditions?.find(({ type }) => type === wanted.type);
  if (known?.status === wanted.status && known.reason === wanted.reason && known.message === wanted.message)
    return NOTHING_TO_DO;
  const condition = { ...wanted, lastTransitionTime: timeText(view.nowUs, view.epochSeconds) };
  const { path, subject } = serviceCidrLocationOf(object);
  const body = { ...object, status: { conditions: [condition] } };
  const put = { method: 'PUT' as const, path: `${path}/status`, subject, body, ignore: ['NotFound'] };
  return { batches: [{ actions: [put] }], saw: [wanted.message ?? ''] };
}

function serviceCidrLocationOf({ metadata }: ServiceCidr): {
  readonly path: string;
  readonly subject: string;
} {
  return {
    path: `/apis/networking.k8s.io/v1/servicecidrs/${metadata.name}`,
    subject: `servicecidrs.networking.k8s.io/${metadata.name}`,
  };
}

function reconcile(key: string, view: View<null>): Plan {
  const object = cacheOf<ServiceCidr>(view, 'servicecidrs').get(key);
  if (object === undefined) return NOTHING_TO_DO;
  const { deletionTimestamp, finalizers } = object.metadata;
  // Its own write wakes it again.
  if (needsFinalizer(object, FINALIZER))
    return withFinalizer(object, FINALIZER, true, serviceCidrLocationOf(object));
  if (deletionTimestamp === undefined) return withCondition(object, READY, view);
  if (finalizers?.includes(FINALIZER) !== true) return NOTHING_TO_DO;
  if (!mayGo(object, view)) return withCondition(object, TERMINATING, view);
  const left = (virtualTimeOf(deletionTimestamp, view.epochSeconds) ?? 0) + GRACE_IN_US - view.nowUs;
  return left > 0
    ? { ...NOTHING_TO_DO, requeueAfterInUs: left }
    : withFinalizer(object, FINALIZER, false, serviceCidrLocationOf(object));
}

export const serviceCidrsController: Controller<null> = {
  name: 'service-cidrs',
  workers: 5,
  informers: ['servicecidrs', 'ipaddresses'],
  initial: null,
  observe: (memory, change, caches) => {
    if (change.type === 'synced') return { memory, keys: [] };
    // Ranges that want to go may be held or freed by any other change.
    const leaving = [...cacheOf<ServiceCidr>({ caches }, 'servicecidrs')].flatMap(([key, { metadata }]) =>
      metadata.deletionTimestamp === undefined ? [] : [key],
    );
    const own = change.informer === 'servicecidrs' && change.type !== 'delete' ? [change.key] : [];
    return { memory, keys: [...new Set([...own, ...leaving])] };
  },
  reconcile,
};
