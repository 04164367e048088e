/** Writes what became of GatewayClasses, Gateways and HTTPRoutes into their status. One that somebody else was faster to change is written at the next look. */
import { lookupTable } from '../../../../../base/lookup.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { Context } from '../../../../sim/part.ts';
import { request } from '../../../../client-go/client.ts';
import { GROUP } from '../gateway/objects.ts';
import { withClient } from './status-sync.ts';
import type { Reporting } from './types.ts';

const PLURALS: Readonly<Record<string, string>> = lookupTable({
  GatewayClass: 'gatewayclasses',
  Gateway: 'gateways',
  HTTPRoute: 'httproutes',
});

function writeStatus(reporting: Reporting, object: KubeObject, context: Context): Reporting {
  const { namespace, name = '' } = object.metadata;
  const plural = PLURALS[object.kind] ?? '';
  const home = namespace === undefined ? '' : `namespaces/${namespace}/`;
  const path = `/apis/${GROUP}/v1/${home}${plural}/${name}/status`;
  const subject = `${plural}.${GROUP}/${namespace === undefined ? '' : `${namespace}/`}${name}`;
  // It belongs to no round.
  const purpose = { for: 'reporting', step: 'gateway-status' };
  const spec = { method: 'PUT', path, body: object, subject, purpose } as const;
  return withClient(reporting, request(reporting.client, context, spec));
}

export const writeStatuses = (
  reporting: Reporting,
  objects: readonly KubeObject[],
  context: Context,
): Reporting => objects.reduce((now, object) => writeStatus(now, object, context), reporting);
