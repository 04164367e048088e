/** The packet, with the addresses that the step is about. */
import { type Box, column, row } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Connection } from '../../../trace/traffic/connection.ts';
import { dnsAnswerOf } from '../../../trace/traffic/dns-answer.ts';
import { bold, code, GROUND, icon, type Scale, surface, TONES } from '../../../shapes/basics.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import { isDirect, isTranslated, type Part } from './packet-step.ts';
import type { Scene } from './scene.ts';

type Line = readonly [word: string, address: string];

export interface Capsule {
  readonly lines: readonly Line[];
  /** A request is filled, a reply outlined, and the copy that keeps an old address dashed. */
  readonly look: 'request' | 'reply' | 'copy';
  readonly colour: string;
}

export function capsuleBox({ lines, look, colour }: Capsule, { subject, label, gap }: Scale): Box {
  const [fill, ink] = look === 'request' ? [colour, GROUND] : [GROUND, colour];
  const paint = surface(fill, {
    stroke: colour,
    strokeWidth: 2,
    radius: subject * 0.7,
    isDashed: look === 'copy',
  });
  const width = Math.max(...lines.map(([word]) => bold(word, label).width));
  return row(
    { gap, padding: [2, subject * 0.4], paint },
    icon('packet', label, ink),
    column(
      {},
      ...lines.map(([word, address]) =>
        row({ gap }, word !== '' && row({ width }, bold(word, label, ink)), code(address, subject, ink)),
      ),
    ),
  );
}

export const requestCapsule = (...lines: readonly Line[]): Capsule => ({
  lines,
  look: 'request',
  colour: PACKET_COLOUR,
});

export const answerColourOf = (answer: string): string =>
  /^(?:\d|NOERROR)/.test(answer) ? PACKET_COLOUR : TONES.bad;

function statusOf({ outcome, answer }: Connection): string {
  if (outcome === 'answered') return /^\d+$/.exec(answer?.verb ?? '')?.[0] ?? '';
  return outcome === 'refused' ? 'RST' : 'ICMP';
}

/** What the first node does to the packet of an SNAT step, or undoes for a reply. */
export function translationOf(
  part: Part,
  connection: Connection,
): Readonly<Record<'translation' | 'before' | 'after', string>> {
  const { source, newSource, destination, newDestination } = connection;
  if (part !== 'reply') return { translation: 'SNAT', before: source, after: newSource };
  return isTranslated(connection) || source === newSource || connection.server !== ''
    ? { translation: 'DNAT', before: newDestination, after: destination }
    : { translation: 'SNAT', before: newSource, after: source };
}

/** The packet before and after its rewrite. A DNS query turns into its answer. */
export function capsulesOf(
  { step: { part }, reading: { t, trace }, sketch }: Scene,
  connection: Connection,
): readonly [Capsule, Capsule] {
  const { source, newSource, destination, newDestination, first, outcome } = connection;
  const [from, to] = [t('packet.from'), t(first.verb === 'ping' ? 'packet.ping' : 'packet.to')];
  if (part === 'dns') {
    const name = first.label.replace(/\.[^.]+\.svc\.cluster\.local\.$|\.$/, '');
    const query = requestCapsule(['', `${elide(name, sketch.isNarrow ? 16 : sketch.scale.lettersMax + 4)}?`]);
    const answer = dnsAnswerOf(trace, connection);
    return [
      query,
      connection.answer ? { lines: [['', answer]], look: 'reply', colour: answerColourOf(answer) } : query,
    ];
  }
  if (part === 'snat') return [requestCapsule([from, source]), requestCapsule([from, newSource])];
  if (part === 'reply') {
    const { translation, before, after } = translationOf(part, connection);
    const reply = (address: string): Capsule => ({
      lines: [[`${statusOf(connection)} ${translation === 'SNAT' ? t('packet.to') : from}`.trim(), address]],
      look: 'reply',
      colour: outcome === 'answered' ? PACKET_COLOUR : TONES.bad,
    });
    return [reply(before), reply(after)];
  }
  // Between two Pods, the point is that neither address changes.
  const lead: readonly Line[] = isDirect(connection) ? [[from, source]] : [];
  // On a phone, an endpoint's row has room for the address alone.
  const word = part === 'dnat' && sketch.isNarrow && lead.length === 0 ? '' : to;
  return [requestCapsule(...lead, [to, destination]), requestCapsule(...lead, [word, newDestination])];
}
