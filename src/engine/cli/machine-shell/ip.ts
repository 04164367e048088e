/** `ip address`, `ip link` and `ip route` on a machine. Models iproute2. */
import { NAME_SERVER } from '../../os/clients/outside.ts';
import type { NetworkDump } from '../../wires/netlink.ts';
import { ask, fail, type Machine, print, type Program, type Subroutine } from './program.ts';

const NOTHING: NetworkDump = { bridge: '', veths: [], serviceAddresses: [], listeners: [] };

export function* networkDump({ kernel }: Machine): Subroutine<NetworkDump> {
  if (kernel === undefined) return NOTHING;
  const heard = yield* ask({ to: kernel, wire: 'netlink', verb: 'dump', body: { kind: 'dump' } }, 5_000_000);
  return heard.kind === 'message' ? (heard.body as NetworkDump) : NOTHING;
}

interface Device {
  readonly name: string;
  readonly flags: string;
  readonly state: string;
  readonly addresses: readonly string[];
}

function devicesOf(
  { address }: Machine,
  { bridge, veths, serviceAddresses }: NetworkDump,
): readonly Device[] {
  const up = (name: string, addresses: readonly string[], master = '') => ({
    name,
    flags: `<BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500${master}`,
    state: 'UP',
    addresses,
  });
  const ipvs = {
    name: 'kube-ipvs0',
    flags: '<BROADCAST,NOARP> mtu 1500',
    state: 'DOWN',
    addresses: serviceAddresses.map((one) => `${one}/32`),
  };
  return [
    { name: 'lo', flags: '<LOOPBACK,UP,LOWER_UP> mtu 65536', state: 'UNKNOWN', addresses: ['127.0.0.1/8'] },
    up('eth0', [`${address}/24`]),
    ...(serviceAddresses.length === 0 ? [] : [ipvs]),
    ...(bridge === '' ? [] : [up('cni0', [`${bridge}/24`])]),
    ...veths.map((name) => up(name, [], ' master cni0')),
  ];
}

function routesOf({ address, podRoutes, kernel }: Machine, { bridge }: NetworkDump): readonly string[] {
  const pods = (kernel === undefined ? [] : (podRoutes?.() ?? [])).flatMap(([cidr, via]) => {
    if (via !== address) return [`${cidr} via ${via} dev eth0`];
    return bridge === '' ? [] : [`${cidr} dev cni0 proto kernel scope link src ${bridge}`];
  });
  return [
    `default via ${NAME_SERVER} dev eth0`,
    ...pods,
    `${address.replace(/\d+$/, '0')}/24 dev eth0 proto kernel scope link src ${address}`,
  ];
}

function deviceLines(
  { name, flags, state, addresses }: Device,
  index: number,
  isBrief: boolean,
): readonly string[] {
  if (isBrief) return [`${name.padEnd(16)} ${state.padEnd(14)} ${addresses.join(' ')}`.trimEnd()];
  const scope = name === 'lo' ? 'host' : 'global';
  return [
    `${index + 1}: ${name}: ${flags} state ${state}`,
    ...addresses.map((one) => `    inet ${one} scope ${scope} ${name}`),
  ];
}

export const ip: Program = function* showNetwork({ machine, args }) {
  const isBrief = args.some((word) => /^-br(?:ief)?$/.test(word));
  const [typed = '?', verb = 'show', ...rest] = args.filter(
    (word) => !/^-(?:4|br|brief|c|color)$/.test(word),
  );
  const object = ['address', 'link', 'route'].find((name) => name.startsWith(typed));
  const wanted = rest.filter((word) => word !== 'dev');
  if (
    object === undefined ||
    !/^(?:s|sh|show|l|ls|list)$/.test(verb) ||
    wanted.length > (object === 'route' ? 0 : 1)
  )
    return yield* fail(
      `kube-orrery: ip ${args.join(' ')} is not simulated. Try: ip address, ip link or ip route`,
    );
  const dump = yield* networkDump(machine);
  const lines =
    object === 'route'
      ? routesOf(machine, dump)
      : devicesOf(machine, dump).flatMap((device, i) =>
          (wanted[0] ?? device.name) === device.name
            ? deviceLines(object === 'link' ? { ...device, addresses: [] } : device, i, isBrief)
            : [],
        );
  if (lines.length === 0) return yield* fail(`Device "${wanted[0]}" does not exist.`);
  yield* print(lines.join('\n'));
  return 0;
};
