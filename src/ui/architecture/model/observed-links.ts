import { type CardIndex, type Link, legsOf, linkId } from './links.ts';
import type { MessageLog } from './message-log.ts';
import { type Message, SECOND_IN_US } from './messages.ts';

/** A wire stays for this long after its last message: two of Prometheus's scrape intervals. */
const OBSERVED_IN_SECONDS = 30;

const unique = (links: readonly Link[]): Link[] => [
  ...new Map(links.map(({ flow, from, to }) => [linkId({ flow, from, to }), { flow, from, to }])).values(),
];

/**
 * Returns a function that lists the links in use at an instant. It looks one second ahead, so that a wire is
 * there before its first message sets out.
 */
export function observedLinksReader(log: MessageLog, cards: CardIndex): (us: number) => readonly Link[] {
  const known = new WeakMap<readonly Message[], readonly Link[]>();
  const linksIn = (second: number) => {
    const messages = log.inSecond(second);
    const links = known.get(messages) ?? unique(messages.flatMap((message) => legsOf(message, cards)));
    known.set(messages, links);
    return links;
  };
  return (us) => {
    const last = Math.floor(us / SECOND_IN_US) + 1;
    const seconds = Array.from({ length: OBSERVED_IN_SECONDS }, (_, i) => last - i);
    return unique(seconds.flatMap(linksIn)).toSorted((a, b) => (linkId(a) < linkId(b) ? -1 : 1));
  };
}
