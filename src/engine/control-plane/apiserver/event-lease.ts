/** Events live for an hour (--event-ttl): they are written with a lease of etcd, which many of them share. Models storage/etcd3/lease_manager.go. */
import type { Context } from '../../sim/part.ts';
import type { EtcdResponse } from '../../wires/etcd.ts';
import type { EtcdRequestWithoutId } from './etcd-client.ts';
import type { Call, Draft, EventLease } from './types.ts';
import type { WritePlan } from './writes.ts';

const TTL_IN_SECONDS = 3600;
/** How long a lease is given to new Events. */
const REUSE_IN_SECONDS = 60;
const OBJECTS_MAX = 1000;
const SECOND = 1_000_000;

export const NO_LEASE: EventLease = { lease: 0, untilUs: 0, objects: 0 };
export const LEASE_GRANT: EtcdRequestWithoutId = {
  kind: 'lease-grant',
  ttlInSeconds: TTL_IN_SECONDS + REUSE_IN_SECONDS,
};

/** Whether what the plan writes goes by itself one day. */
export function isLeased({ info }: Call, { verb, dryRun }: WritePlan): boolean {
  return info.resource?.etcdPrefix === 'events' && verb !== 'DELETED' && !dryRun;
}

function setLease(draft: Draft, next: EventLease, { isIsolated }: Context): void {
  draft.eventLease = { ...draft.eventLease, ...(isIsolated ? { isolated: next } : next) };
}

/** The lease for an Event that is written now; 0 if one has to be granted first. */
export function takeLease(draft: Draft, context: Context): number {
  const { eventLease } = draft;
  const { lease, untilUs, objects } = context.isIsolated ? (eventLease.isolated ?? NO_LEASE) : eventLease;
  if (lease === 0 || context.nowUs + TTL_IN_SECONDS * SECOND >= untilUs || objects >= OBJECTS_MAX) return 0;
  setLease(draft, { lease, untilUs, objects: objects + 1 }, context);
  return lease;
}

export function noteLease(
  draft: Draft,
  { lease, ttlInSeconds }: Extract<EtcdResponse, { kind: 'lease' }>,
  context: Context,
): void {
  setLease(draft, { lease, untilUs: context.nowUs + ttlInSeconds * SECOND, objects: 0 }, context);
}

/** Whether a lease is on its way. */
export const isGranting = ({ flights }: Draft) => flights.some(({ etcd }) => etcd?.kind === 'lease-grant');
