/** Every program that talks to others once, by its name. */
import type { Client } from '../../../os/clients/client.ts';
import { nc, pgIsReady, ping, telnet } from '../../../os/clients/connectivity.ts';
import { curl } from '../../../os/clients/curl.ts';
import { mongosh, mysql, mysqladmin, psql } from './database-clients.ts';
import { dig, host } from '../../../os/clients/dig.ts';
import { getent, nslookup } from '../../../os/clients/dns-tools.ts';
import { redisCli } from './redis-cli.ts';
import { wget } from '../../../os/clients/wget.ts';

export const CLIENTS: ReadonlyMap<string, Client> = new Map<string, Client>([
  ['wget', wget],
  ['curl', curl],
  ['nslookup', nslookup],
  ['dig', dig],
  ['host', host],
  ['getent', getent],
  ['nc', nc],
  ['ping', ping],
  ['telnet', telnet],
  ['redis-cli', redisCli],
  ['pg_isready', pgIsReady],
  ['psql', psql],
  ['mysql', mysql],
  ['mariadb', mysql],
  ['mongosh', mongosh],
  ['mongo', mongosh],
  ['mysqladmin', mysqladmin],
  ['mariadb-admin', mysqladmin],
]);
