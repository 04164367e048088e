/** Every program that talks to others once, by its name. */
import type { Client } from '../../../os/clients/client.ts';
import { nc, pgIsReady, ping, telnet } from './connectivity.ts';
import { curl } from '../../../os/clients/curl.ts';
import { mongosh, mysql, mysqladmin, psql } from './database-clients.ts';
import { getent, nslookup } from './dns-tools.ts';
import { redisCli } from './redis-cli.ts';
import { wget } from '../../../os/clients/wget.ts';

export const CLIENTS: ReadonlyMap<string, Client> = new Map<string, Client>([
  ['wget', wget],
  ['curl', curl],
  ['nslookup', nslookup],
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
