/** Models kubectl pkg/cmd/proxy. The terminal does the listening (terminal/api-connections.ts). */
import { isLoopbackAddress } from '../../../wires/packet.ts';
import { type CommandLine, valueOfFlag } from '../command-line.ts';
import { fail } from '../script.ts';
import type { Script } from '../types.ts';

export function* proxy(line: CommandLine): Script {
  const port = Number(valueOfFlag(line, 'port') || 8001);
  const address = valueOfFlag(line, 'address') || '127.0.0.1';
  if (port < 0 || port > 65_535) return yield* fail(`error: listen tcp: address ${port}: invalid port`);
  if (!isLoopbackAddress(address) && address !== 'localhost' && address !== '0.0.0.0')
    return yield* fail(`error: listen tcp ${address}:${port}: bind: cannot assign requested address`);
  const host = address === '0.0.0.0' ? '[::]' : address.replace('localhost', '127.0.0.1');
  yield { do: 'proxy', host, port, ask: { method: 'GET', path: '/' } };
  return yield* fail(`error: listen tcp ${address}:${port}: bind: address already in use`);
}
