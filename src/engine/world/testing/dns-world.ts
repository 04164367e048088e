/** For tests: the standard world with a terminal and a scripted name server at the cluster's DNS address. */
import type { DnsMessage } from '../../wires/dns.ts';
import { POD_LINK } from '../../wires/netlink.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import { Timeline } from '../../sim/timeline.ts';
import { createWorld } from '../world.ts';

const SECOND = 1_000_000;
const ADDRESS = '10.96.0.10';
const NODES = ['node-1', 'node-2', 'node-3'];

const say = (context: Context, node: string, body: Syscall, exchange?: number) =>
  context.send({
    to: `kernel/${node}`,
    wire: 'syscall',
    verb: body.call,
    label: '',
    body,
    role: 'event',
    ...(exchange === undefined ? {} : { exchange }),
  });

/** Answers A questions for the names of `records`, fully qualified; all other names do not exist. */
function nameServer(records: ReadonlyMap<string, string>): Part {
  const answer = (delivery: Delivery, context: Context) => {
    if (delivery.kind !== 'message') return;
    const event = delivery.body as SocketEvent;
    if (event.event !== 'data') return;
    const query = event.payload.body as DnsMessage;
    const { name = '', type } = query.questions[0] ?? {};
    const data = records.get(name);
    const answers = data !== undefined && type === 'A' ? [{ name, type, ttlInSeconds: 30, data }] : [];
    const rcode = data === undefined ? 'NXDOMAIN' : 'NOERROR';
    const body: DnsMessage = { ...query, isResponse: true, isAuthoritative: true, rcode, answers };
    const payload = { verb: rcode, label: name, body };
    const node = delivery.from.slice('kernel/'.length);
    say(context, node, { call: 'send', socket: event.socket, payload, ends: true }, delivery.exchange);
  };
  return {
    id: 'name-server',
    kind: 'coredns',
    title: 'name-server',
    machine: '',
    start: (_disk, context) => {
      for (const node of NODES) {
        context.stir(`kernel/${node}`, `${POD_LINK}/${ADDRESS}`, `ADD kube-system/dns ${ADDRESS}`);
        say(context, node, { call: 'listen', protocol: 'udp', address: ADDRESS, port: 53 });
      }
      return {};
    },
    handle: (state, delivery, context) => {
      answer(delivery, context);
      return state;
    },
    survive: () => undefined,
    viewState: () => {
      throw new Error('the name server has no face');
    },
  };
}

export function dnsWorld(records: ReadonlyMap<string, string> = new Map(), seed = 42) {
  const { config } = createWorld('standard', seed);
  const links = NODES.map((node) => ({
    a: 'name-server',
    b: `kernel/${node}`,
    wire: 'syscall' as const,
  }));
  const timeline = Timeline.start({
    ...config,
    parts: [...config.parts, nameServer(records)],
    links: [...config.links, ...links],
  });
  timeline.run(4 * SECOND);
  const wait = (seconds: number) => timeline.run(timeline.frontierUs + seconds * SECOND);
  const type = (line: string, seconds = 1, files?: Readonly<Record<string, string>>): string => {
    const from = timeline.simulator.trace.size;
    timeline.act(timeline.frontierUs, {
      kind: 'kubectl',
      session: 't1',
      line,
      ...(files ? { files } : {}),
    });
    wait(seconds);
    return timeline.simulator.trace
      .events(from)
      .flatMap((e) =>
        e.kind === 'log' && e.part === 'kubectl' && e.stream.startsWith('std') ? [e.text] : [],
      )
      .join('\n');
  };
  const addressOf = (pod: string) => type(`kubectl get pod ${pod} -o jsonpath={.status.podIP}`);
  const processOf = (pod: string): string =>
    timeline.simulator.present().flatMap(([, { id }]) => (id.endsWith(`/${pod}/${pod}`) ? [id] : []))[0] ??
    '';
  return { timeline, wait, type, addressOf, processOf };
}
