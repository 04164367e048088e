/** Checks the names and arguments of nginx's common directives. A missing semicolon shows up here. */
import { isTypo } from './typos.ts';

export interface Directive {
  readonly name: string;
  readonly words: readonly string[];
  readonly block: readonly Directive[] | null;
  /** `in /etc/nginx/nginx.conf:7` */
  readonly where: string;
}

const taking = (most: number, names: string) => names.split(/\s+/).map((name) => [name, most] as const);

/** Directives that end with a semicolon, and how many arguments they take at most. */
const SIMPLE: ReadonlyMap<string, number> = new Map([
  ...taking(
    1,
    `alias client_max_body_size default_type proxy_pass root sendfile ssl_certificate ssl_certificate_key
    worker_connections worker_processes`,
  ),
  ...taking(2, 'keepalive_timeout proxy_set_header return'),
  ...taking(3, 'add_header rewrite'),
  ...taking(Infinity, 'access_log error_log error_page index listen server_name try_files'),
]);

const COMMON = [...SIMPLE.keys(), 'events', 'include', 'location', 'server', 'upstream'];
/** Other blocks, such as `map` and `types`, hold data. */
const CONTEXTS: ReadonlySet<string> = new Set(['events', 'http', 'if', 'location', 'server', 'upstream']);
const LISTEN_PARAMETER =
  /=|^(?:bind|default|default_server|deferred|http2|multipath|proxy_protocol|quic|reuseport|spdy|ssl)$/;

/** The directives of a block and of the blocks inside it. */
export const flatten = (block: readonly Directive[]): readonly Directive[] =>
  block.flatMap((one) => [one, ...(CONTEXTS.has(one.name) ? flatten(one.block ?? []) : [])]);

function errorIn({ name, words, block }: Directive): string | undefined {
  const most = SIMPLE.get(name);
  if (most === undefined) return isTypo(name, COMMON) ? `unknown directive "${name}"` : undefined;
  if (block !== null) return `directive "${name}" is not terminated by ";"`;
  if (words.length === 0 || words.length > most) return `invalid number of arguments in "${name}" directive`;
  const invalid = name === 'listen' && words.slice(1).find((word) => !LISTEN_PARAMETER.test(word));
  return invalid ? `invalid parameter "${invalid}"` : undefined;
}

export function firstDirectiveError(directives: readonly Directive[]): string | undefined {
  for (const directive of directives) {
    const error = errorIn(directive);
    if (error !== undefined) return `${error} ${directive.where}`;
  }
  const tls = directives.find(({ name, words }) => name === 'listen' && words.includes('ssl'));
  return tls && !directives.some(({ name }) => /^ssl_(?:certificate|reject_handshake)$/.test(name))
    ? `no "ssl_certificate" is defined for the "listen ... ssl" directive ${tls.where}`
    : undefined;
}
