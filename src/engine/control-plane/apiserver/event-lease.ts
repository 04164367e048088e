/** Events live for an hour (--event-ttl): they are written with a lease of etcd, which many of them share. Models storage/etcd3/lease_manager.go. */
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

/** The lease for an Event that is written now; 0 if one has to be granted first. */
export function takeLease(draft: Draft, nowUs: number): number {
  const { lease, untilUs, objects } = draft.eventLease;
  if (lease === 0 || nowUs + TTL_IN_SECONDS * SECOND >= untilUs || objects >= OBJECTS_MAX) return 0;
  draft.eventLease = { lease, untilUs, objects: objects + 1 };
  return lease;
}

export function noteLease(
  draft: Draft,
  { lease, ttlInSeconds }: Extract<EtcdResponse, { kind: 'lease' }>,
  nowUs: number,
): void {
  draft.eventLease = { lease, untilUs: nowUs + ttlInSeconds * SECOND, objects: 0 };
}

/** Whether a lease is on its way. */
export const isGranting = ({ flights }: Draft) => flights.some(({ etcd }) => etcd?.kind === 'lease-grant');
