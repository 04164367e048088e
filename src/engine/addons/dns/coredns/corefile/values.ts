/** Numbers and durations in options, refused in the words of Go's strconv and time. */
import { parseDuration, toMicroseconds } from '../../../../../base/go/duration.ts';
import { CorefileError } from './token-reader.ts';

export function readInteger(text: string): number {
  if (!/^[-+]?\d+$/.test(text))
    throw new CorefileError(`strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
  return Number(text);
}

/** An integer of at least `min`; `what` names it in the complaint. */
export function readAtLeast(text: string, min: number, complaint: (value: number) => string): number {
  const value = readInteger(text);
  if (value < min) throw new CorefileError(complaint(value));
  return value;
}

export function readDuration(text: string): number {
  const parsed = parseDuration(text);
  if ('error' in parsed) throw new CorefileError(parsed.error);
  return toMicroseconds(parsed.nanoseconds);
}

/** The port of `:8080` or `localhost:8080`. */
export function readPort(address: string): number {
  const port = /^(?:\[[^\]]*\]|[^:]*):(\d+)$/.exec(address)?.[1];
  if (port === undefined) throw new CorefileError(`address ${address}: missing port in address`);
  return Number(port);
}
