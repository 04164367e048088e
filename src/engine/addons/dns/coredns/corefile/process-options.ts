/** Options of the plugins that are no links of the chain: health, ready, reload. Models their setup.go. */
import type { ProcessConfig } from '../config.ts';
import { CorefileError, type TokenReader } from './token-reader.ts';
import { readDuration, readPort } from './values.ts';

const SECOND_IN_US = 1_000_000;
const RELOAD_INTERVAL_IN_US = 30 * SECOND_IN_US;
const RELOAD_INTERVAL_MIN_IN_US = 2 * SECOND_IN_US;
const RELOAD_JITTER_IN_US = 15 * SECOND_IN_US;
const RELOAD_JITTER_MIN_IN_US = SECOND_IN_US;

export function readHealth(reader: TokenReader): ProcessConfig['health'] {
  let port = 8080;
  let lameduckInUs = 0;
  while (reader.next()) {
    const given = reader.remainingArguments();
    if (given.length > 1) throw reader.argumentError();
    if (given[0] !== undefined) port = readPort(given[0]);
    while (reader.nextOption()) {
      if (reader.value !== 'lameduck') throw reader.argumentError();
      const [duration, more] = reader.remainingArguments();
      if (duration === undefined || more !== undefined) throw reader.argumentError();
      lameduckInUs = readDuration(duration);
    }
  }
  return { port, lameduckInUs };
}

export function readReady(reader: TokenReader): ProcessConfig['ready'] {
  reader.next();
  const given = reader.remainingArguments();
  if (given.length > 1) throw reader.argumentError();
  const port = given[0] === undefined ? 8181 : readPort(given[0]);
  let isContinuous = false;
  while (reader.nextOption()) {
    if (reader.value !== 'monitor') continue;
    const [kind = '', more] = reader.remainingArguments();
    if (kind === '' || more !== undefined) throw reader.argumentError();
    if (kind !== 'until-ready' && kind !== 'continuously')
      throw reader.error(`monitor type '${kind}' not supported`);
    isContinuous = kind === 'continuously';
  }
  return { port, isContinuous };
}

export function readReload(reader: TokenReader): ProcessConfig['reload'] {
  reader.next();
  const [interval, jitter, more] = reader.remainingArguments();
  if (more !== undefined) throw reader.argumentError();
  const intervalInUs = interval === undefined ? RELOAD_INTERVAL_IN_US : readDuration(interval);
  if (intervalInUs < RELOAD_INTERVAL_MIN_IN_US)
    throw new CorefileError('interval value must be greater or equal to 2s');
  const jitterInUs = jitter === undefined ? RELOAD_JITTER_IN_US : readDuration(jitter);
  if (jitterInUs !== 0 && jitterInUs < RELOAD_JITTER_MIN_IN_US)
    throw new CorefileError('jitter value must be 0 or greater or equal to 1s');
  return { intervalInUs, jitterInUs: Math.min(jitterInUs, Math.floor(intervalInUs / 2)) };
}
