/** Options of the smaller links of the chain: errors, log, prometheus, loadbalance, hosts, loop. Models their setup.go. */
import { parseIp } from '../../../../../kube/notation/ip-address.ts';
import { fullyQualified } from '../../../../../kube/resolver/domain-name.ts';
import type {
  AnswerClass,
  ErrorsConfig,
  HostsConfig,
  LoadBalanceConfig,
  LogConfig,
  LoopConfig,
  PrometheusConfig,
} from '../config.ts';
import { CorefileError, ONCE, type TokenReader } from './token-reader.ts';
import { readDuration, readInteger, readPort } from './values.ts';
import { zonesOf } from './zones.ts';

const COMMON_FORMAT =
  '{remote}:{port} - {>id} "{type} {class} {name} {proto} {size} {>do} {>bufsize}" {rcode} {>rflags} {rsize} {duration}';
const COMBINED_FORMAT = `${COMMON_FORMAT} "{>opcode}"`;
const CLASSES: readonly string[] = ['all', 'success', 'denial', 'error'] satisfies AnswerClass[];
const HOSTS_TTL_IN_SECONDS = 3600;

/** For plugins that may stand in a server block only once. */
function endOnce(reader: TokenReader): void {
  if (reader.next()) throw new CorefileError(ONCE);
}

export function readErrors(reader: TokenReader): ErrorsConfig {
  reader.next();
  const [output, more] = reader.remainingArguments();
  if (more !== undefined) throw reader.argumentError();
  if (output !== undefined && output !== 'stdout') throw reader.error(`invalid log file: ${output}`);
  while (reader.nextOption()) {
    if (reader.value === 'consolidate') throw reader.error('consolidate is not simulated');
    if (reader.value !== 'stacktrace') throw reader.syntaxError(`Unknown field ${reader.value}`);
  }
  endOnce(reader);
  return { plugin: 'errors' };
}

/** `log [NAMES...] [FORMAT] { class CLASSES... }`, as often as it stands in the block. */
export function readLog(reader: TokenReader): LogConfig {
  const rules: LogConfig['rules'][number][] = [];
  while (reader.next()) {
    const given = [...reader.remainingArguments()];
    const last = given.at(-1) ?? '';
    let format = COMMON_FORMAT;
    if (given.length > 1 && last.includes('{')) {
      format = last.replaceAll('{common}', COMMON_FORMAT).replaceAll('{combined}', COMBINED_FORMAT);
      given.pop();
    }
    const classes: AnswerClass[] = [];
    while (reader.nextOption()) {
      if (reader.value !== 'class') throw reader.argumentError();
      const named = reader.remainingArguments();
      if (named.length === 0) throw reader.argumentError();
      const wrong = named.find((name) => !CLASSES.includes(name));
      if (wrong !== undefined) throw new CorefileError(`invalid Class: ${wrong}`);
      classes.push(...(named as readonly AnswerClass[]));
    }
    const names = given.length === 0 ? ['.'] : given;
    rules.push(
      ...names.map((name) => ({
        zone: fullyQualified(name),
        format,
        classes: classes.length === 0 ? (['all'] as const) : classes,
      })),
    );
  }
  return { plugin: 'log', rules };
}

export function readPrometheus(reader: TokenReader, keys: readonly string[]): PrometheusConfig {
  reader.next();
  const [address, more] = reader.remainingArguments();
  if (more !== undefined) throw reader.argumentError();
  endOnce(reader);
  return {
    plugin: 'prometheus',
    zones: zonesOf([], keys),
    port: address === undefined ? 9153 : readPort(address),
  };
}

export function readLoadBalance(reader: TokenReader): LoadBalanceConfig {
  reader.next();
  const [policy = 'round_robin', more] = reader.remainingArguments();
  if (policy === 'weighted') throw reader.error('policy weighted is not simulated');
  if (policy !== 'round_robin') throw new CorefileError(`unknown policy: ${policy}`);
  if (more !== undefined) throw reader.error(`unknown property for ${policy}`);
  while (reader.nextOption())
    throw reader.error(
      reader.value === 'prefer' ? 'prefer is not simulated' : `unknown property '${reader.value}'`,
    );
  return { plugin: 'loadbalance' };
}

export function readLoop(reader: TokenReader, keys: readonly string[]): LoopConfig {
  reader.next();
  if (reader.nextArgument()) throw reader.argumentError();
  endOnce(reader);
  return { plugin: 'loop', zone: zonesOf([], keys.slice(0, 1))[0] ?? '.' };
}

/** `hosts [ZONES...] { ADDRESS NAMES... }`; the files that the real one reads beside it are none of a container's here. */
export function readHosts(reader: TokenReader, keys: readonly string[]): HostsConfig {
  reader.next();
  const [path] = reader.remainingArguments();
  if (path !== undefined) throw reader.error(`reading the hosts file '${path}' is not simulated`);
  const entries: HostsConfig['entries'][number][] = [];
  let ttlInSeconds = HOSTS_TTL_IN_SECONDS;
  let answersReverse = true;
  let fallthrough: readonly string[] = [];
  while (reader.nextOption()) {
    const option = reader.value;
    const given = reader.remainingArguments();
    if (option === 'fallthrough') fallthrough = zonesOf(given, ['.']);
    else if (option === 'no_reverse') answersReverse = false;
    else if (option === 'ttl') {
      ttlInSeconds = readInteger(given[0] ?? '');
      if (ttlInSeconds <= 0 || ttlInSeconds > 65_535) throw reader.error('ttl provided is invalid');
    } else if (option === 'reload') readDuration(given[0] ?? '');
    else if (fallthrough.length > 0) throw reader.error(`unknown property '${option}'`);
    // A line that begins with no address is passed over, as in every hosts file.
    else if (parseIp(option)) entries.push({ address: option, names: given.map(fullyQualified) });
  }
  endOnce(reader);
  return { plugin: 'hosts', zones: zonesOf([], keys), ttlInSeconds, answersReverse, fallthrough, entries };
}
