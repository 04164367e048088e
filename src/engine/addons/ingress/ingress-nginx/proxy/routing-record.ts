/** Records the latest routing decision and the requests per endpoint, for the view state. */
import { endpointCountKey } from '../../../../../protocol/addons/ingress.ts';
import type { Entry } from '../gateway/table.ts';
import { hostOf } from '../headers.ts';
import { ruleListOf } from '../rule-list.ts';
import type { Location } from '../table/types.ts';
import type { Dispatch } from './dispatch.ts';
import type { ClientRequest } from './types.ts';

/** Call after the request has been proxied, or before the controller responds to it itself. */
export function recordRouting(
  { traffic, table, config }: Dispatch,
  { socket, exchange, port, request }: ClientRequest,
  match: Location | Entry | null,
): void {
  const rule = (match && ruleListOf(table).byMatch.get(match)?.id) ?? '';
  const proxied = traffic.passages.get(traffic.askers.get(socket) ?? '');
  const backend = proxied === undefined ? '' : proxied.alternative || proxied.backend;
  const address = proxied?.connection.to.address ?? '';
  const { method, path, headers } = request;
  const receivedOn = `${config.address}:${port}`;
  const host = hostOf(request.host);
  traffic.latest = { exchange, method, host, path, headers, receivedOn, rule, backend, address, code: 0 };
  if (proxied === undefined) return;
  const key = endpointCountKey(rule, backend, address);
  traffic.counts = traffic.counts.with(key, (traffic.counts.get(key) ?? 0) + 1);
}
