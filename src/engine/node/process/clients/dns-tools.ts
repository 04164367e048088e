/** DNS lookup commands: nslookup as BusyBox and BIND have it, and getent. */
import { lookUp, nameOfAddress } from '../../../os/clients/lookup.ts';
import { type Client, ended } from '../../../os/clients/client.ts';
import { inParallel, type Script } from '../../../os/clients/script.ts';
import type { ProgramEnvironment, ProgramResult } from '../../../wires/program.ts';

const printed = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join('');

const serverIn = (conf: string): string => /^nameserver\s+(\S+)/m.exec(conf)?.[1] ?? '127.0.0.1';

/** Up to 1.28, BusyBox asks the C library. Later versions do not use the search list for a name with a dot. */
function* oldBusyboxNslookup(place: ProgramEnvironment, name: string, conf: string): Script<ProgramResult> {
  const server = serverIn(conf);
  const line = function* (address: string, i: number): Script<string> {
    return `Address ${i + 1}: ${address} ${yield* nameOfAddress(address, server)}`.trimEnd();
  };
  const lines = [`Server:    ${server}`, yield* line(server, 0), ''];
  const { addresses } = (yield* lookUp(place, name, 'glibc', true, conf)).result;
  if (addresses.length === 0) return ended(1, printed(lines), `nslookup: can't resolve '${name}'\n`);
  lines.push(`Name:      ${name}`, ...(yield* inParallel(addresses.map(line))));
  return ended(0, printed(lines));
}

function* bindNslookup(place: ProgramEnvironment, name: string, conf: string): Script<ProgramResult> {
  const server = serverIn(conf);
  const {
    addresses,
    name: found,
    error,
  } = (yield* lookUp({ ...place, hosts: '' }, name, 'glibc', true, conf)).result;
  if (error.startsWith('Temporary'))
    return ended(1, ';; connection timed out; no servers could be reached\n\n');
  const lines = addresses.flatMap((address) => [`Name:\t${found}`, `Address: ${address}`]);
  const answer = lines.length === 0 ? [`** server can't find ${name}: NXDOMAIN`] : lines;
  return ended(
    lines.length === 0 ? 1 : 0,
    printed([`Server:\t\t${server}`, `Address:\t${server}#53`, '', ...answer, '']),
  );
}

export const nslookup: Client = function* nslookup({ place, args }) {
  const [name, server] = args.filter((word) => !word.startsWith('-'));
  if (name === undefined)
    return ended(1, '', 'Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n');
  // The server that is named is asked in the place of the usual ones; the search list stays.
  const conf =
    server === undefined
      ? place.resolvConf
      : `${place.resolvConf.replace(/^nameserver.*\n?/gm, '')}nameserver ${server}\n`;
  if (place.nslookup !== undefined && !/^[\d.]+$/.test(name))
    return yield* (place.nslookup === 'bind' ? bindNslookup : oldBusyboxNslookup)(place, name, conf);
  const found = yield* lookUp(place, name, 'nslookup', false, conf);
  return ended(found.printed.exitCode, printed(found.printed.out));
};

const DATABASES = new Map([
  ['hosts', 'getent hosts'],
  ['ahosts', 'getent ahosts'],
  ['ahostsv4', 'getent ahosts'],
] as const);

export const getent: Client = function* getent({ place, args }) {
  const [database = '', ...names] = args;
  const resolver = DATABASES.get(database as 'hosts');
  if (resolver === undefined) return ended(1, '', `Unknown database: ${database}\n`);
  let out = '';
  let status = 0;
  for (const name of names) {
    const found = yield* lookUp(place, name, resolver);
    out += printed(found.printed.out);
    status = found.printed.exitCode || status;
  }
  return ended(status, out);
};
