/** The output of `ss` for listening sockets, on a node and in a container. */
import { getopt } from '../../base/getopt.ts';

export interface ListeningSocket {
  readonly protocol: string;
  readonly address: string;
  readonly port: number;
  readonly name?: string;
  readonly pid?: number;
}

export const SS_GAP = 'only the listening sockets of ss are simulated; try ss -tlnp';

/** Undefined if the arguments ask for anything but listening sockets. */
export function socketList(args: readonly string[], sockets: readonly ListeningSocket[]): string | undefined {
  const { values, unknown, operands } = getopt(args, 'tulnpa4H', {
    tcp: 't',
    udp: 'u',
    listening: 'l',
    numeric: 'n',
    processes: 'p',
    all: 'a',
  });
  if (unknown !== undefined || operands.length > 0 || !(values.has('l') || values.has('a'))) return undefined;
  const hasBoth = values.has('t') === values.has('u');
  const rows = sockets
    .filter(({ protocol }) => hasBoth || values.has(protocol.charAt(0)))
    .map(({ protocol, address, port, name, pid }) => [
      protocol,
      protocol === 'tcp' ? 'LISTEN' : 'UNCONN',
      '0',
      protocol === 'tcp' ? '4096' : '0',
      `${address}:${port}`,
      '0.0.0.0:*',
      values.has('p') && name ? `users:(("${name.slice(0, 15)}"${pid ? `,pid=${pid}` : ''}))` : '',
    ]);
  const head = ['Netid', 'State', 'Recv-Q', 'Send-Q', 'Local Address:Port', 'Peer Address:Port', 'Process'];
  const widths = [5, 6, 6, 6, 21, 17, 0];
  return [...(values.has('H') ? [] : [head]), ...rows]
    .map(
      (row) =>
        `${row
          .map((cell, i) => cell.padEnd(widths[i] ?? 0))
          .slice(hasBoth ? 0 : 1)
          .join(' ')
          .trimEnd()}\n`,
    )
    .join('');
}
