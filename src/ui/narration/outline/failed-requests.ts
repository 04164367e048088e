/** The clients' requests that fail while a command takes effect. */
import type { Text } from '../../../protocol/text.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { trafficHealthAt } from '../../trace/traffic/responses.ts';
import { isSample, requestsBetween } from '../../trace/traffic/sent-requests.ts';
import { outlineText } from './texts.ts';

/** Undefined if none fail, or if they failed before the command too. */
export function failedRequestsOf(trace: TraceWindow, fromUs: number, toUs: number): Text | undefined {
  if (trafficHealthAt(trace, fromUs) !== 'ok') return undefined;
  const requests = requestsBetween(trace, fromUs, toUs);
  const n = requests.filter(({ isLost }) => isLost).length;
  if (n === 0) return undefined;
  return outlineText(isSample(trace, fromUs, toUs, requests.length) ? 'failed.at-least' : 'failed', { n });
}
