/** CoreDNS as the program of a container: its questions come over the sockets of its node's kernel, its Corefile from a volume. */
import type { PartId } from '../../../../protocol/ids.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../../sim/part.ts';
import type { DnsMessage } from '../../../wires/dns.ts';
import {
  PROGRAM_TIMERS,
  type ProgramOutput,
  OUTPUT_TIMER,
  encodeProgramOutput,
  type ServerConfig,
} from '../../../wires/program.ts';
import type { SocketEvent, Syscall } from '../../../wires/syscall.ts';
import { answerWeb, incomingRequestOf, listenWeb } from '../../../os/net/web-server.ts';
import { serviceAccountUserOf } from '../../../os/service-account.ts';
import { createCoredns } from './coredns.ts';
import type { IncomingPacket, ProcessIo } from './process-io.ts';
import { metricsPortsOf, pageFor } from './http-endpoints.ts';
import type { CorednsState } from './state.ts';

const COREFILE = '/etc/coredns/Corefile';
const UPSTREAM = 'upstream/';
const PORTS = [
  ['udp', 53],
  ['tcp', 53],
] as const;

function call(
  config: ServerConfig,
  body: Syscall,
  verb: string,
  label: string,
  context: Context,
  afterInUs = 0,
) {
  context.send({ to: config.kernel, wire: 'syscall', verb, label, body, role: 'event', afterInUs });
}

const dnsTraceLabels = ({ questions, rcode, isResponse }: DnsMessage) => ({
  verb: isResponse ? rcode : `${questions[0]?.type ?? ''}?`,
  label: questions[0]?.name ?? '',
});

const isDnsMessage = (body: unknown): body is DnsMessage =>
  typeof body === 'object' && body !== null && 'questions' in body;

function receive(delivery: Delivery): IncomingPacket | null {
  if (delivery.kind === 'timer' && delivery.name === PROGRAM_TIMERS.changed) {
    const { files } = JSON.parse(delivery.data as string) as Pick<ServerConfig, 'files'>;
    return { kind: 'corefile', text: files[COREFILE] ?? '' };
  }
  if (delivery.kind !== 'message' || delivery.wire !== 'syscall') return null;
  const event = delivery.body as SocketEvent;
  if (event.event !== 'data') return null;
  const { body } = event.payload;
  // Whoever speaks HTTP to this port, as Prometheus does that scrapes every port, is never understood.
  if (!isDnsMessage(body)) return null;
  const message = body;
  if (event.socket.startsWith(UPSTREAM)) return { kind: 'reply', message };
  return {
    kind: 'request',
    from: { ip: event.from.address, port: event.from.port },
    port: event.to.port,
    transport: event.socket.startsWith('tcp') ? 'tcp' : 'udp',
    message,
  };
}

/** How it speaks: replies on the socket that the question opened, questions of its own on new ones. */
function outsideOf(config: ServerConfig): ProcessIo {
  return {
    receive,
    send: ({ kind, port, to, transport, message, afterInUs }, context) => {
      const { verb, label } = dnsTraceLabels(message);
      const payload = { verb, label, body: message };
      const body: Syscall =
        kind === 'reply'
          ? { call: 'send', socket: `${transport}:${port}<${to.ip}:${to.port}`, payload, ends: true }
          : {
              call: 'connect',
              socket: `${UPSTREAM}${message.id}`,
              protocol: transport,
              address: config.address,
              to: { address: to.ip, port: to.port },
              payload,
            };
      call(config, body, verb, label, context, afterInUs);
    },
    print: (text, context) => {
      const said: ProgramOutput = { container: config.containerId, by: context.self, stream: 'stdout', text };
      context.stir(
        config.runtime,
        `${OUTPUT_TIMER}/${context.self}/${context.nowUs}/${text}`,
        encodeProgramOutput(said),
      );
    },
    fail: (context, exitCode = 1) => context.exit(exitCode),
  };
}

/** A scrape of the metrics. Probes go to the runtime, which answers them for every program. */
function answersScrape(
  config: ServerConfig,
  state: CorednsState,
  delivery: Delivery,
  context: Context,
): boolean {
  const asked = incomingRequestOf(delivery);
  if (asked === null) return false;
  const { status, contentType, body } = pageFor(state.server, state.phase === 'lameduck', asked.request.path);
  answerWeb(config, asked, { code: status, headers: [['Content-Type', contentType]], body }, context);
  return true;
}

export function createCorednsInContainer(
  { id, config: given }: DynamicComponent,
  apiserver: PartId,
): Part<CorednsState> {
  const config = given as ServerConfig;
  const part = createCoredns({
    id,
    kind: 'coredns',
    machine: config.machine,
    keeper: config.runtime,
    apiserver,
    credential: serviceAccountUserOf(config),
    ips: [config.address],
    corefile: config.files[COREFILE] ?? '',
    resolvConf: config.resolvConf,
    outside: outsideOf(config),
  });
  return {
    ...part,
    joinedTo: [{ peer: apiserver, wire: 'http' }],
    handle: (state, delivery, context) => {
      if (answersScrape(config, state, delivery, context)) return state;
      const isAsked = delivery.kind === 'timer' && delivery.name === PROGRAM_TIMERS.term;
      const next =
        isAsked && part.retire ? part.retire(state, context) : part.handle(state, delivery, context);
      if (state.phase !== 'ended' && next.phase === 'ended' && next.failure === '') context.exit(0);
      return next;
    },
    start: (disk, context) => {
      for (const [protocol, port] of PORTS)
        call(
          config,
          { call: 'listen', protocol, address: config.address, port },
          'listen',
          `:${port}`,
          context,
        );
      const state = part.start(disk, context);
      for (const port of metricsPortsOf(state.server.config)) listenWeb(config, port, context);
      return state;
    },
  };
}
