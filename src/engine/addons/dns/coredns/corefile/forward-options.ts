/** Options of the forward plugin. Models plugin/forward/setup.go and plugin/pkg/parse/host.go. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { parseIp } from '../../../../../kube/notation/ip-address.ts';
import { parseResolvConf } from '../../../../../kube/resolver/resolv-conf.ts';
import type { ForwardConfig } from '../config.ts';
import { CorefileError, type TokenReader } from './token-reader.ts';
import { readAtLeast, readDuration } from './values.ts';
import { zonesOf } from './zones.ts';

type Draft = { -readonly [F in keyof ForwardConfig]: ForwardConfig[F] };

const SERVERS_MAX = 15;

/** Options that only matter where connections and health checks of upstreams are real. */
const NO_EFFECT: Readonly<Record<string, number>> = lookupTable({
  max_fails: 1,
  max_connect_attempts: 1,
  expire: 1,
  max_idle_conns: 1,
  failfast_all_unhealthy_upstreams: 0,
});

const withPort = (ip: string, port: string) => `${ip.includes(':') ? `[${ip}]` : ip}:${port}`;

/** `192.0.2.1`, `192.0.2.1:5300`, `[2001:db8::1]:53`, or a file like /etc/resolv.conf whose text `readFile` gives. */
function serversOf(text: string, readFile: (path: string) => string | undefined): readonly string[] {
  const [, transport = 'dns', host = ''] = /^(?:([a-z0-9]+):\/\/)?(.*)$/s.exec(text) ?? [];
  if (transport !== 'dns')
    throw new CorefileError(
      transport === 'tls'
        ? `forwarding over TLS is not simulated: ${text}`
        : `'${transport}' is not supported as a destination protocol in forward: ${text}`,
    );
  if (host === '') throw new CorefileError(`invalid address: ${JSON.stringify(text)}`);
  const [, bracketed, plain = host, port = '53'] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d+))?$/.exec(host) ?? [];
  const ip = bracketed ?? plain;
  if (parseIp(ip)) return [withPort(ip, port)];
  const file = readFile(host);
  if (file === undefined) throw new CorefileError(`not an IP address or file: ${JSON.stringify(host)}`);
  return parseResolvConf(file).servers.map((server) => withPort(server, '53'));
}

function readOption(reader: TokenReader, draft: Draft): void {
  const option = reader.value;
  const given = reader.remainingArguments();
  const [first = ''] = given;
  const wants = (count: number) => {
    if (given.length !== count) throw reader.argumentError();
    return true;
  };
  switch (option) {
    case 'except':
      if (first === '') throw reader.argumentError();
      draft.except = [...draft.except, ...zonesOf(given, [])];
      return;
    case 'force_tcp':
      draft.usesTcp = wants(0);
      return;
    case 'prefer_udp':
      draft.prefersUdp = wants(0);
      return;
    case 'policy':
      wants(1);
      if (first !== 'random' && first !== 'round_robin' && first !== 'sequential')
        throw reader.error(`unknown policy '${first}'`);
      draft.policy = first;
      return;
    case 'max_concurrent':
      wants(1);
      draft.concurrentMax = readAtLeast(first, 0, (n) => `max_concurrent can't be negative: ${n}`);
      return;
    case 'health_check':
      readDuration(first);
      return;
    default:
      if (['tls', 'tls_servername', 'next', 'failover'].includes(option))
        throw reader.error(`${option} is not simulated`);
      if (NO_EFFECT[option] === undefined) throw reader.error(`unknown property '${option}'`);
      wants(NO_EFFECT[option]);
  }
}

/** `forward FROM TO... { ... }`, as often as it stands in the block. */
export function readForwards(
  reader: TokenReader,
  readFile: (path: string) => string | undefined,
): readonly ForwardConfig[] {
  const found: ForwardConfig[] = [];
  while (reader.next()) {
    const [from, ...to] = reader.remainingArguments();
    if (from === undefined || to.length === 0) throw reader.argumentError();
    const servers = to.flatMap((server) => serversOf(server, readFile));
    if (servers.length > SERVERS_MAX)
      throw new CorefileError(`more than ${SERVERS_MAX} TOs configured: ${servers.length}`);
    const draft: Draft = {
      plugin: 'forward',
      from: zonesOf([from], [])[0] as string,
      servers,
      except: [],
      policy: 'random',
      concurrentMax: 0,
      usesTcp: false,
      prefersUdp: false,
    };
    while (reader.nextOption()) readOption(reader, draft);
    found.push(draft);
  }
  return found;
}
