/** The pictures of requests that kube-apiserver passes on to a kubelet. */
import type { Translate } from '../../kit/i18n.ts';
import type { Command, Exchange } from '../command/command.ts';
import type { Picture } from '../parts/shot.ts';
import { execShots } from './exec.ts';
import { forwardShots } from './forward.ts';
import { logShots } from './log.ts';
import { relayOf } from './relay.ts';
import type { Stream } from './route-shots.ts';

const CALLS_MAX = 50;

const streamsOf = (exchange: Exchange, command: Command, t: Translate): readonly Stream[] =>
  exchange.calls.slice(-CALLS_MAX).flatMap((call) => {
    const relay = relayOf(command.trace, call.onward);
    return relay ? [{ ...relay, call, exchange, command, t }] : [];
  });

/** One program may attach and also read the log, with the same output. */
const siblingOf = (
  exchange: Exchange,
  { exchanges }: Command,
  kind: Exchange['kind'],
): Exchange | undefined => exchanges.find((one) => one.kind === kind && one.allCalls === exchange.allCalls);

export const execPicture: Picture = (exchange, command, t) => {
  // kubectl cp first tests whether its destination is a directory.
  const stream = streamsOf(exchange, command, t).at(-1);
  // If the container has already exited, kubectl reads its log instead.
  if (stream === undefined || (stream.outcome !== 'reached' && siblingOf(exchange, command, 'log')))
    return [];
  return execShots(stream);
};

export const logPicture: Picture = (exchange, command, t) => {
  const attach = siblingOf(exchange, command, 'exec');
  if (attach && streamsOf(attach, command, t).at(-1)?.outcome === 'reached') return [];
  const streams = streamsOf(exchange, command, t);
  // The simulator follows the log in place of an attach without input.
  const [first] = streams;
  const isAttach =
    exchange.program === 'kubectl attach' ||
    (exchange.program !== 'kubectl logs' && first?.outcome === 'reached' && first.call.query.has('follow'));
  return isAttach && first ? execShots(first) : logShots(streams);
};

export const portForwardPicture: Picture = (exchange, command, t) =>
  streamsOf(exchange, command, t).slice(-1).flatMap(forwardShots);
