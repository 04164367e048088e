/** DNS lookup commands: BusyBox's nslookup, and getent. */
import { lookUp } from '../lookup.ts';
import { type Client, ended } from './client.ts';

const printed = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join('');

export const nslookup: Client = function* nslookup({ place, args }) {
  const [name, server] = args.filter((word) => !word.startsWith('-'));
  if (name === undefined)
    return ended(1, '', 'Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n');
  // The server that is named is asked in the place of the usual ones; the search list stays.
  const conf =
    server === undefined
      ? place.resolvConf
      : `${place.resolvConf.replace(/^nameserver.*\n?/gm, '')}nameserver ${server}\n`;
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
