/** The log line and time formats of the controller (klog) and of nginx. */
import { fnv1a32 } from '../../../../base/hashing/hash.ts';
import { microTimeText, rfc1123Text, timeText } from '../../../../kube/notation/time.ts';
import { printOutput } from '../../../os/container-output.ts';
import type { ContainerInfo } from './container-info.ts';
import type { Context } from '../../../sim/part.ts';

type Clock = Pick<Context, 'nowUs' | 'epochSeconds'>;

/** `key="value"` pairs behind a message in quotes, as klog.InfoS writes them. */
export function structured(message: string, pairs: Readonly<Record<string, string>> = {}): string {
  return [`"${message}"`, ...Object.entries(pairs).map(([key, value]) => `${key}="${value}"`)].join(' ');
}

/** `place` is the upstream line that says it: `controller.go:217`. */
export function klogLine(
  { nowUs, epochSeconds }: Clock,
  severity: 'I' | 'W' | 'E' | 'F',
  place: string,
  text: string,
): string {
  const time = microTimeText(nowUs, epochSeconds);
  return `${severity}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}       7 ${place}] ${text}`;
}

export function print(
  { container }: ContainerInfo,
  text: string,
  context: Context,
  stream: 'stdout' | 'stderr' = 'stderr',
): void {
  context.log(`pods/${container}`, stream, text);
}

/** Unlike `print`, which only writes to the trace, this reaches `kubectl logs`. */
export function printProblem(config: ContainerInfo, text: string, context: Context): void {
  printOutput(config, 'stderr', text, fnv1a32(text), context);
}

/** `Mon, 05 Jan 2026 09:00:12`; many lines are written within a second. */
let latest = { time: '', text: '' };

function dayAndTime({ nowUs, epochSeconds }: Clock): string {
  const time = timeText(nowUs, epochSeconds);
  if (time !== latest.time) latest = { time, text: rfc1123Text(time).slice(0, 25) };
  return latest.text;
}

/** `05/Jan/2026:09:00:12 +0000` */
export function accessTime(clock: Clock): string {
  const [, day, month, year, time] = dayAndTime(clock).split(' ');
  return `${day}/${month}/${year}:${time} +0000`;
}

/** `Mon, 05 Jan 2026 09:00:12 GMT` */
export const httpDate = (clock: Clock): string => `${dayAndTime(clock)} GMT`;

/** `2026/01/05 09:00:12` */
export const errorTime = ({ nowUs, epochSeconds }: Clock): string =>
  timeText(nowUs, epochSeconds).slice(0, 19).replaceAll('-', '/').replace('T', ' ');
