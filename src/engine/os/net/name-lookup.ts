/** The address of a name as a program in a container looks it up, in Go's way: question by question at the name servers of its Pod. Immutable. */
import {
  continueLookup,
  type LookupState,
  type LookupStep,
  startLookup,
} from '../../../kube/resolver/lookup.ts';
import type { ResolverQuestion, ResolverReply } from '../../../kube/resolver/types.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import { type DnsMessage, queryOf } from '../../wires/dns.ts';
import type { ProgramEnvironment } from '../../wires/program.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';

export type NetworkEnvironment = Pick<ProgramEnvironment, 'kernel' | 'address' | 'resolvConf' | 'hosts'>;

export interface NameLookup {
  /** Unique among the lookups of a part. */
  readonly id: string;
  readonly state: LookupState;
  /** Replies to the questions under way; null: not yet there. */
  readonly replies: readonly (ResolverReply | null)[];
  /** Counts rounds of questions, so that no late reply is taken for a new one. */
  readonly round: number;
}

/** What became of a lookup: it goes on, or it is over. */
export type NameLookupStep =
  | NameLookup
  /** The first address, and all of them. */
  | { readonly address: string; readonly addresses: readonly string[] }
  | { readonly error: string };

const DNS = 'dns/';
const LIMIT = 'dns-limit/';
const DNS_PORT = 53;

function sendSyscall(
  place: NetworkEnvironment,
  body: Syscall,
  verb: string,
  label: string,
  context: Context,
): void {
  context.send({ to: place.kernel, wire: 'syscall', verb, label, body, role: 'event' });
}

function ask(
  place: NetworkEnvironment,
  { server, transport, type, name, ...rest }: ResolverQuestion,
  socket: string,
  id: number,
  context: Context,
): void {
  const message = queryOf({ server, transport, type, name, ...rest }, id);
  const payload = { verb: `${type}?`, label: name, body: message };
  const body: Syscall = {
    call: 'connect',
    socket,
    protocol: transport,
    address: place.address,
    to: { address: server, port: DNS_PORT },
    payload,
  };
  sendSyscall(place, body, payload.verb, name, context);
}

/** Goes on with what a lookup wants: more questions, or its end. */
function follow(
  place: NetworkEnvironment,
  id: string,
  before: number,
  step: LookupStep,
  context: Context,
): NameLookupStep {
  if (step.kind === 'found') {
    const { addresses: found, error } = step.result;
    const addresses = found.filter((each) => !each.includes(':'));
    const [address] = addresses;
    return address === undefined
      ? { error: `dial tcp: ${error || 'no suitable address found'}` }
      : { address, addresses };
  }
  const round = before + 1;
  step.questions.forEach((question, i) =>
    ask(place, question, `${DNS}${round}/${i}/${id}`, round * 8 + i, context),
  );
  const longestInUs = Math.max(...step.questions.map(({ timeoutInUs }) => timeoutInUs));
  context.timer({ name: LIMIT + id, afterInUs: longestInUs });
  return { id, round, state: step.state, replies: step.questions.map(() => null) };
}

export function lookUpName(
  place: NetworkEnvironment,
  id: string,
  name: string,
  context: Context,
): NameLookupStep {
  const { resolvConf, hosts } = place;
  return follow(place, id, 0, startLookup({ resolver: 'go', name, resolvConf, hosts }), context);
}

/** Gives a lookup up without a word. */
export const dropLookup = ({ id }: NameLookup, context: Context): void => context.cancel(LIMIT + id);

/** The lookup that a delivery is for, by its id; null when it is for none. */
export function lookupIdOf(delivery: Delivery): string | null {
  if (delivery.kind === 'timer')
    return delivery.name.startsWith(LIMIT) ? delivery.name.slice(LIMIT.length) : null;
  if (delivery.kind !== 'message' || delivery.wire !== 'syscall') return null;
  const { socket = '' } = delivery.body as Partial<SocketEvent>;
  return socket.startsWith(DNS) ? socket.split('/').slice(3).join('/') : null;
}

function replyOf(event: SocketEvent): ResolverReply {
  if (event.event === 'failed') return event.why === 'ECONNREFUSED' ? 'refused' : 'timeout';
  if (event.event === 'closed') return 'timeout';
  const { rcode, isAuthoritative, isTruncated, answers } = event.payload.body as DnsMessage;
  return { rcode, isAuthoritative, isTruncated, answers };
}

/** Hands over a delivery that `lookupIdOf` says is for this lookup; undefined: it is over already. */
export function handleLookup(
  lookup: NameLookup | undefined,
  place: NetworkEnvironment,
  delivery: Delivery,
  context: Context,
): NameLookupStep | undefined {
  let replies = lookup?.replies ?? [];
  if (delivery.kind === 'timer') replies = replies.map((reply) => reply ?? 'timeout');
  else if (delivery.kind === 'message') {
    const event = delivery.body as SocketEvent;
    if (event.event === 'data')
      sendSyscall(place, { call: 'close', socket: event.socket }, 'close', '', context);
    const [, round, index] = event.socket.split('/');
    if (Number(round) !== lookup?.round) return lookup;
    replies = replies.map((reply, i) => (i === Number(index) ? replyOf(event) : reply));
  }
  if (lookup === undefined) return undefined;
  const complete = replies.filter((reply) => reply !== null);
  if (complete.length < replies.length) return { ...lookup, replies };
  context.cancel(LIMIT + lookup.id);
  return follow(place, lookup.id, lookup.round, continueLookup(lookup.state, complete), context);
}
