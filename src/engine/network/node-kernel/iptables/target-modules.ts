/** The modules of `-j`: what they read, and how they are listed. Models extensions/libxt_MARK.c, libxt_NAT.c and libipt_REJECT.c of iptables 1.8.9. */
import { lookupTable } from '../../../../base/lookup.ts';
import { ipText, parseIp } from '../../../../kube/notation/ip-address.ts';
import type { IpFamily } from '../../../wires/netlink.ts';
import { find, type GivenOption, hex, markOf, type Options, portOf } from './module-options.ts';
import { misuse } from './refusal.ts';
import type { Target } from './rules.ts';

export interface ReadTarget {
  readonly target: Target;
  /** As iptables-save lists it behind `-j NAME`; empty or beginning with a blank. */
  readonly text: string;
}

export interface TargetModule {
  readonly options: Options;
  read(given: readonly GivenOption[], family: IpFamily): ReadTarget;
}

const plain = (kind: 'accept' | 'drop' | 'return'): TargetModule => ({
  options: {},
  read: () => ({ target: { kind }, text: '' }),
});

/** How each option makes the two numbers of `--set-xmark`. */
const MARKS: Readonly<Record<string, (value: number, mask: number) => readonly [number, number]>> =
  lookupTable({
    'set-xmark': (value, mask) => [value, mask],
    'set-mark': (value, mask) => [value, value | mask],
    'and-mark': (value) => [0, ~value],
    'or-mark': (value) => [value, value],
    'xor-mark': (value) => [value, 0],
  });

const MARK: TargetModule = {
  options: Object.fromEntries(Object.keys(MARKS).map((name) => [name, 'value'])),
  read(given) {
    const [one] = given;
    const make = one === undefined ? undefined : MARKS[one.option];
    if (one === undefined || make === undefined)
      return misuse('MARK: One of the --set-xmark, --{and,or,xor,set}-mark options is required');
    const [value, mask] = make(...markOf('MARK', one));
    return { target: { kind: 'mark', value, mask }, text: ` --set-xmark ${hex(value)}/${hex(mask)}` };
  },
};

/** `10.0.0.1`, `10.0.0.1:80`, `fd00::1`, `[fd00::1]:80`. */
function destinationOf(text: string, family: IpFamily): { readonly address: string; readonly port: number } {
  const parts = family === 'ipv4' ? /^([^:]*):(.*)$/ : /^\[(.*)\]:(.*)$/;
  const [, address = text.replaceAll(/[[\]]/g, ''), port] = parts.exec(text) ?? [];
  const bytes = parseIp(address);
  if (bytes === undefined || bytes.length !== (family === 'ipv4' ? 4 : 16))
    return misuse(`Bad IP address "${address}"`);
  return { address: ipText(bytes), port: port === undefined ? 0 : portOf(port) };
}

const DNAT: TargetModule = {
  options: { 'to-destination': 'value', random: 'flag', persistent: 'flag' },
  read(given, family) {
    const { value } =
      find(given, 'to-destination') ?? misuse('DNAT: option "--to-destination" must be specified');
    const { address, port } = destinationOf(value, family);
    const host = family === 'ipv6' && port > 0 ? `[${address}]` : address;
    const flags = ['random', 'persistent'].filter((flag) => find(given, flag) !== undefined);
    const text = ` --to-destination ${host}${port > 0 ? `:${port}` : ''}${flags.map((flag) => ` --${flag}`).join('')}`;
    return { target: { kind: 'dnat', address, port }, text };
  },
};

const MASQUERADE: TargetModule = {
  options: { random: 'flag', 'random-fully': 'flag' },
  read(given) {
    const flags = ['random', 'random-fully'].filter((flag) => find(given, flag) !== undefined);
    return { target: { kind: 'masquerade' }, text: flags.map((flag) => ` --${flag}`).join('') };
  },
};

/** The first is what it answers when nothing is said. */
const REJECT_TYPES: Readonly<Record<IpFamily, readonly string[]>> = {
  ipv4: [
    'icmp-port-unreachable',
    'icmp-net-unreachable',
    'icmp-host-unreachable',
    'icmp-proto-unreachable',
    'icmp-net-prohibited',
    'icmp-host-prohibited',
    'icmp-admin-prohibited',
    'tcp-reset',
  ],
  ipv6: [
    'icmp6-port-unreachable',
    'icmp6-no-route',
    'icmp6-adm-prohibited',
    'icmp6-addr-unreachable',
    'tcp-reset',
  ],
};

const REJECT: TargetModule = {
  options: { 'reject-with': 'value' },
  read(given, family) {
    const types = REJECT_TYPES[family];
    const type = find(given, 'reject-with')?.value ?? types[0];
    if (type === undefined || !types.includes(type)) misuse(`unknown reject type "${type}"`);
    return { target: { kind: 'reject' }, text: ` --reject-with ${type}` };
  },
};

export const TARGET_MODULES: ReadonlyMap<string, TargetModule> = new Map([
  ['ACCEPT', plain('accept')],
  ['DROP', plain('drop')],
  ['RETURN', plain('return')],
  ['MARK', MARK],
  ['DNAT', DNAT],
  ['MASQUERADE', MASQUERADE],
  ['REJECT', REJECT],
]);
