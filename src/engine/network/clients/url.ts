/** Where a request goes. */
import { parseIp } from '../../../kube/notation/ip-address.ts';
import type { Endpoint } from '../../wires/packet.ts';

export interface UrlTarget {
  readonly to: Endpoint;
  readonly host: string;
  readonly path: string;
}

/** `http://192.0.2.10:30080/cart` → its parts; undefined when the host is no address, or it is no HTTP. */
export function parseTargetUrl(url: string): UrlTarget | undefined {
  const [, host = '', port = '80', path = '/'] = /^http:\/\/([^/:]+)(?::(\d{1,5}))?(\/.*)?$/.exec(url) ?? [];
  if (parseIp(host) === undefined || Number(port) < 1 || Number(port) > 65_535) return undefined;
  return { to: { address: host, port: Number(port) }, host: port === '80' ? host : `${host}:${port}`, path };
}
