/** Hints for Services that prefer endpoints in the zone or on the node of whoever asks. Models endpointslice/trafficdist/trafficdist.go. */
import type { Endpoint, EndpointSlice } from '../../../../kube/types/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import { isReady, type SliceSet, withHints } from './types.ts';

/** What a Service may prefer, and whether nodes get hints of their own. */
export const DISTRIBUTIONS: ReadonlyMap<unknown, boolean> = new Map([
  ['PreferClose', false],
  ['PreferSameZone', false],
  ['PreferSameNode', true],
]);

function hintsFor({ zone, nodeName }: Endpoint, withNodes: boolean): Endpoint['hints'] {
  const forNode = withNodes && nodeName !== undefined;
  if (zone === undefined && !forNode) return undefined;
  return {
    ...(zone === undefined ? {} : { forZones: [{ name: zone }] }),
    ...(forNode ? { forNodes: [{ name: nodeName }] } : {}),
  };
}

/** The slices with hints on every ready endpoint; those whose hints were wrong are written, too. */
export function withPreference(
  { create, update, remove, unchanged }: SliceSet,
  withNodes: boolean,
): SliceSet {
  const hinted = (slice: EndpointSlice) =>
    withHints(slice, (endpoint) => {
      const wanted = isReady(endpoint) ? hintsFor(endpoint, withNodes) : endpoint.hints;
      return jsonEqual(wanted, endpoint.hints) ? endpoint.hints : wanted;
    });
  const isRight = (slice: EndpointSlice) => hinted(slice) === slice;
  return {
    create: create.map(hinted),
    update: [...update, ...unchanged.filter((slice) => !isRight(slice))].map(hinted),
    remove,
    unchanged: unchanged.filter(isRight),
  };
}
