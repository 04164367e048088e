/**
 * Connectivity checks: nc, telnet, ping and pg_isready. Models busybox networking/nc_bloaty.c,
 * nc.c, telnet.c, ping.c.
 */
import { type Flags, flagValue, getopt } from '../../../base/getopt.ts';
import { textOfRequest } from '../http-servers/message-text.ts';
import type { EchoReply } from '../../wires/packet.ts';
import type { ClientProgramConfig, ProgramEnvironment, ProgramResult } from '../../wires/program.ts';
import { isWebRequest } from '../../wires/web.ts';
import { addressOfName } from './lookup.ts';
import type { IoResult, Script } from './script.ts';
import { type Client, ended, notSimulated, type ClientContinuation } from './client.ts';
import { durationFlagInUs } from './duration-flag.ts';

const SECOND = 1_000_000;
const MINUTE = 60 * SECOND;

/** The C library's words for what went wrong. */
function socketErrorText(heard: IoResult | undefined, { resolver }: ProgramEnvironment): string {
  if (heard?.heard === 'failed' && heard.why === 'ECONNREFUSED') return 'Connection refused';
  if (heard?.heard === 'failed' && heard.why === 'ECONNRESET') return 'Connection reset by peer';
  return resolver === 'musl' ? 'Operation timed out' : 'Connection timed out';
}

const isThere = (heard: IoResult | undefined) => heard?.heard === 'answer' || heard?.heard === 'closed';

function* knock(
  place: ProgramEnvironment,
  address: string,
  port: number,
  connectInUs?: number,
): Script<IoResult | undefined> {
  const wish = { do: 'talk', protocol: 'tcp', to: { address, port }, payload: null } as const;
  const [heard] = yield [connectInUs === undefined ? wish : { ...wish, connectInUs }];
  return heard;
}

/** Text of what another program said; HTTP arrives as text too when it was asked as text. */
const textOf = (heard: IoResult | undefined) =>
  heard?.heard === 'answer' && typeof heard.payload.body === 'string' ? heard.payload.body : '';

/** Says what came on standard input, if anything did, and waits for one answer. */
function* talkOrKnock(
  place: ClientProgramConfig,
  address: string,
  port: number,
  flags: Flags,
): Script<IoResult | undefined> {
  const waitInUs = durationFlagInUs(flags, 'w');
  if (flags.values.has('z') || place.stdin === '') return yield* knock(place, address, port, waitInUs);
  const [line = ''] = place.stdin.split('\n');
  const payload = { verb: line.split(' ')[0]?.trim() || 'data', label: line.trim(), body: place.stdin };
  const protocol = flags.values.has('u') ? 'udp' : 'tcp';
  const withinUs = waitInUs ?? MINUTE;
  const [heard] = yield [{ do: 'talk', protocol, to: { address, port }, payload, withinUs }];
  return heard;
}

const isPort = (text: string) => /^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535;

/** `nc -l -p 8080`: one connection, to which it says its standard input; it prints what it was told. With -k it goes on. */
function* listen(place: ClientProgramConfig, flags: Flags): Script<ProgramResult | ClientContinuation> {
  const text = flagValue(flags, 'p') ?? flags.operands.at(-1) ?? '';
  if (!isPort(text)) return ended(1, '', `nc: bad port '${text}'\n`);
  const port = Number(text);
  const payload = { verb: 'data', label: '', body: place.stdin };
  const [heard] = yield [{ do: 'accept', port, payload }];
  if (heard?.heard === 'failed') return ended(1, '', 'nc: bind: Address already in use\n');
  const body = heard?.heard === 'answer' ? heard.payload.body : '';
  const out = isWebRequest(body) ? textOfRequest(body) : textOf(heard);
  return flags.values.has('k') ? { out, memory: '' } : ended(0, out);
}

function* connect(place: ClientProgramConfig, flags: Flags): Script<ProgramResult> {
  const [host = '', port = ''] = flags.operands;
  if (host === '') return ended(1, '', 'nc: no host given\n');
  if (!isPort(port)) return ended(1, '', `nc: bad port '${port}'\n`);
  const number = Number(port);
  const { address } = yield* addressOfName(place, host);
  if (address === '') return ended(1, '', `nc: bad address '${host}'\n`);
  const [isVerbose, isScan] = [flags.values.has('v'), flags.values.has('z')];
  const where = `${host} (${address}:${number})`;
  const opened = isVerbose ? `${where} open\n` : '';
  // A scan of UDP ports hears nothing from those that are open.
  if (isScan && flags.values.has('u')) return ended(0, '', opened);
  const heard = yield* talkOrKnock(place, address, number, flags);
  if (isThere(heard) || heard?.heard === 'nothing') return ended(0, textOf(heard), opened);
  const why = socketErrorText(heard, place);
  if (isVerbose) return ended(1, '', `nc: ${where}: ${why}\n`);
  return ended(1, '', isScan ? '' : `nc: can't connect to remote host (${address}): ${why}\n`);
}

export const nc: Client = function* nc({ place, args }) {
  const flags = getopt(args, 'lkzvunw:p:i:q:Ne:s:');
  const gap = flags.unknown ?? (flags.values.has('e') ? '-e' : undefined);
  if (gap !== undefined) return notSimulated(`nc ${gap}`);
  return yield* (flags.values.has('l') ? listen : connect)(place, flags);
};

export const telnet: Client = function* telnet({ place, args }) {
  const [host = '', port = '23'] = args.filter((word) => !word.startsWith('-'));
  const { address } = yield* addressOfName(place, host);
  if (address === '') return ended(1, '', `telnet: bad address '${host}'\n`);
  const heard = yield* knock(place, address, Number(port) || 23);
  if (isThere(heard))
    return {
      ...ended(0, `Connected to ${host}\n`),
      notices: ['telnet only connects here; pipe text into nc to send it'],
    };
  return ended(
    1,
    '',
    `telnet: can't connect to remote host (${address}): ${socketErrorText(heard, place)}\n`,
  );
};

const inMilliseconds = (us: number) => (us / 1000).toFixed(3);

/** One ping and the second behind it, which the last one does not wait for. */
function* pingOnce(
  address: string,
  sequence: number,
  waitInUs: number,
  isLast: boolean,
): Script<(EchoReply & { readonly tookInUs: number }) | null> {
  const restInUs = isLast ? 0 : SECOND;
  const payload = { verb: 'ping', label: address, body: sequence };
  const [heard, beat] = yield [
    { do: 'talk', protocol: 'icmp', to: { address, port: 0 }, payload, withinUs: waitInUs },
    { do: 'rest', inUs: restInUs },
  ];
  if (heard?.heard !== 'answer' || !beat) return null;
  const { ttl } = heard.payload.body as EchoReply;
  // The rest began with the ping, and so tells when that was.
  return { ttl, tookInUs: heard.atUs - (beat.atUs - restInUs) };
}

function pingSummary(host: string, count: number, timesInUs: readonly number[]): string {
  const lost = Math.round(((count - timesInUs.length) * 100) / count);
  const totals = `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${timesInUs.length} packets received, ${lost}% packet loss\n`;
  if (timesInUs.length === 0) return totals;
  const mean = timesInUs.reduce((sum, one) => sum + one, 0) / timesInUs.length;
  const times = [Math.min(...timesInUs), mean, Math.max(...timesInUs)].map(inMilliseconds);
  return `${totals}round-trip min/avg/max = ${times.join('/')} ms\n`;
}

/** One echo request a turn. It remembers the address and, for the summary, the round-trip times. */
export const ping: Client = function* ping({ place, args }, sent, memory) {
  const flags = getopt(args, 'c:W:w:i:qs:4n');
  if (flags.unknown !== undefined) return notSimulated(`ping ${flags.unknown}`);
  const [host = ''] = flags.operands;
  const count = Math.min(1000, Number(flagValue(flags, 'c'))) || 0;
  const [known, ...earlier] = memory.split(' ');
  const address = known || (yield* addressOfName(place, host)).address;
  if (address === '') return ended(1, '', `ping: bad address '${host}'\n`);
  const head = sent === 0 ? `PING ${host} (${address}): 56 data bytes\n` : '';
  if (place.user?.canPing === false) return ended(1, head, 'ping: permission denied (are you root?)\n');
  const isLast = sent === count - 1;
  const waitInUs = isLast ? (durationFlagInUs(flags, 'W') ?? 10 * SECOND) : SECOND;
  const reply = yield* pingOnce(address, sent, waitInUs, isLast);
  const replies = reply === null ? [] : [reply];
  const lines = replies.map(
    ({ ttl, tookInUs }) =>
      `64 bytes from ${address}: seq=${sent} ttl=${ttl} time=${inMilliseconds(tookInUs)} ms\n`,
  );
  const out = head + lines.join('');
  const timesInUs = count > 0 ? [...earlier.map(Number), ...replies.map(({ tookInUs }) => tookInUs)] : [];
  if (!isLast) return { out, memory: [address, ...timesInUs].join(' ') };
  return ended(timesInUs.length > 0 ? 0 : 1, out + pingSummary(host, count, timesInUs));
};

/** The default host. To libpq, a host that starts with a slash is the directory of a Unix socket. */
export const POSTGRES_SOCKET_DIRECTORY = '/var/run/postgresql';

export const pgIsReady: Client = function* pgIsReady({ place, args }) {
  const { values } = getopt(args, 'h:p:U:d:t:q', { host: 'h:', port: 'p:', username: 'U:', dbname: 'd:' });
  const host = values.get('h')?.at(-1) || POSTGRES_SOCKET_DIRECTORY;
  const port = Number(values.get('p')?.at(-1) ?? 5432);
  const { address } = host.startsWith('/') ? { address: '127.0.0.1' } : yield* addressOfName(place, host);
  const heard = address === '' ? undefined : yield* knock(place, address, port, 3 * SECOND);
  const isReady = isThere(heard);
  const text = `${host}:${port} - ${isReady ? 'accepting connections' : 'no response'}\n`;
  return ended(isReady ? 0 : 2, values.has('q') ? '' : text);
};
