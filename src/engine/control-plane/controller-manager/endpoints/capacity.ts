/** No more than 1000 addresses go into one Endpoints object; those that are ready go first. Models truncateEndpoints of endpoint/endpoints_controller.go. */
import type { EndpointSubset } from '../../../../kube/types/service.ts';

export const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';
const ADDRESSES_MAX = 1000;

type Kind = 'addresses' | 'notReadyAddresses';

function count(subsets: readonly EndpointSubset[], kind: Kind): number {
  return subsets.reduce((sum, subset) => sum + (subset[kind]?.length ?? 0), 0);
}

export function isOverCapacity(subsets: readonly EndpointSubset[]): boolean {
  return count(subsets, 'addresses') + count(subsets, 'notReadyAddresses') > ADDRESSES_MAX;
}

/** Each subset keeps its share of what there is room for. */
export function withinCapacity(subsets: readonly EndpointSubset[]): readonly EndpointSubset[] {
  if (!isOverCapacity(subsets)) return subsets;
  const ready = count(subsets, 'addresses');
  const kind: Kind = ready > ADDRESSES_MAX ? 'addresses' : 'notReadyAddresses';
  const room = kind === 'addresses' ? ADDRESSES_MAX : ADDRESSES_MAX - ready;
  const total = count(subsets, kind);
  let left = room;
  return subsets.map((subset) => {
    const own = subset[kind] ?? [];
    const kept = own.slice(0, Math.min(left, Math.ceil((own.length / total) * room)));
    left -= kept.length;
    const some = kept.length > 0 ? kept : undefined;
    return kind === 'addresses'
      ? { ...subset, addresses: some, notReadyAddresses: undefined }
      : { ...subset, notReadyAddresses: some };
  });
}
