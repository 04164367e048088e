/**
 * Test harness for the controller: an API server, a network where every address is on one machine, backends,
 * and an external client.
 */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { scriptedPart, testSimulator } from '../../../../sim/testing/harness.ts';
import type { Simulator } from '../../../../sim/simulator.ts';
import type { Context, Part } from '../../../../sim/part.ts';
import {
  callSocket,
  NO_SOCKETS,
  nextWakeUs,
  receivePacket,
  wakeSockets,
} from '../../../../os/net/sockets.ts';
import type { SocketStep, SocketTable } from '../../../../os/net/sockets-table.ts';
import { scriptedWriter, type ScriptedWrite } from '../../../../client-go/testing/scripted-writer.ts';
import { fakeApiserver } from '../../../../client-go/testing/fake-apiserver.ts';
import { decodeProgramOutput } from '../../../../wires/program.ts';
import { BUILT_IN_LABELS } from '../built-in.ts';
import type { ContainerInfo } from '../container-info.ts';
import type { SocketEvent, Syscall } from '../../../../wires/syscall.ts';
import {
  isWebRequest,
  requestPayload,
  responsePayload,
  type WebRequest,
  type WebResponse,
} from '../../../../wires/web.ts';
import { createIngressInContainer } from '../in-container.ts';

export const SECOND = 1_000_000;
export const ADDRESS = '10.244.1.2';
const CLIENT = '198.51.100.7';

/** One table has both ends of every connection. Packets to an address of `silent` are lost. */
function network(silent: ReadonlySet<string>): Part<SocketTable> {
  const settle = (first: SocketStep, context: Context): SocketTable => {
    let { table } = first;
    const heard = [...first.heard];
    const packets = [...first.packets];
    for (let packet = packets.shift(); packet !== undefined; packet = packets.shift()) {
      if (silent.has(packet.destination.address)) continue;
      const step = receivePacket(table, packet, context);
      table = step.table;
      heard.push(...step.heard);
      packets.push(...step.packets);
    }
    for (const { owner, event, flow } of heard)
      context.send({
        to: owner,
        wire: 'syscall',
        verb: event.event,
        label: event.socket,
        body: event,
        role: 'event',
        exchange: flow,
      });
    const dueUs = nextWakeUs(table);
    if (Number.isFinite(dueUs)) context.timer({ name: 'give-up', afterInUs: dueUs - context.nowUs });
    return table;
  };
  return {
    id: 'network',
    kind: 'node-kernel',
    title: 'network',
    machine: '',
    start: () => NO_SOCKETS,
    handle: (table, delivery, context) => {
      if (delivery.kind === 'timer') return settle(wakeSockets(table, context), context);
      if (delivery.kind !== 'message') return table;
      const { from, body, hop } = delivery;
      return settle(callSocket(table, from, body as Syscall, hop, context), context);
    },
    survive: () => undefined,
    viewState: () => {
      throw new Error('the network of a test has no face');
    },
  };
}

const syscall = (context: Context, body: Syscall, exchange = 0) =>
  context.send({ to: 'network', wire: 'syscall', verb: body.call, label: '', body, role: 'event', exchange });

export type Answer = (request: WebRequest) => WebResponse | 'silence' | 'close';

/** Such a part keeps nothing: with thousands of requests the list of what it heard would be all the work. */
function forgetful(part: Part<readonly unknown[]>, begin: (context: Context) => void): Part {
  return {
    ...part,
    start: (_disk, context) => {
      begin(context);
      return [];
    },
    handle: (state, delivery, context) => {
      part.handle([], delivery, context);
      return state;
    },
  } as Part;
}

/** A program at one address, port 8080; it says where an answer is from. */
function backend(address: string, answer: Answer): Part {
  const part = scriptedPart(`backend/${address}`, (delivery, context) => {
    if (delivery.kind !== 'message') return;
    const event = delivery.body as SocketEvent;
    if (event.event !== 'data' || !isWebRequest(event.payload.body)) return;
    const answered = answer(event.payload.body);
    const { socket } = event;
    if (answered === 'close') syscall(context, { call: 'close', socket });
    else if (answered !== 'silence')
      syscall(context, {
        call: 'send',
        socket,
        payload: responsePayload(answered, event.payload.body.path),
        ends: false,
      });
  });
  return forgetful(part, (context) => {
    syscall(context, { call: 'listen', protocol: 'tcp', address, port: 8080 });
  });
}

export interface TestRequest extends Partial<WebRequest> {
  readonly atSeconds: number;
  readonly port?: number;
  /** The connection is closed after so long without an answer. */
  readonly patienceInSeconds?: number;
}

/** What became of a request: the code, or what the connection said. */
export interface TestResult {
  readonly atUs: number;
  readonly said: string;
  readonly response: WebResponse | null;
}

const PATIENCE = 'patience/';

function client(asks: readonly TestRequest[], got: (TestResult | undefined)[]): Part {
  const part = scriptedPart('client', (delivery, context) => {
    if (delivery.kind === 'timer') {
      if (delivery.name.startsWith(PATIENCE))
        return void syscall(context, { call: 'close', socket: delivery.name.slice(PATIENCE.length) });
      const {
        atSeconds: _at,
        port = 80,
        patienceInSeconds,
        ...words
      } = asks[Number(delivery.name)] as TestRequest;
      if (patienceInSeconds !== undefined)
        context.timer({ name: PATIENCE + delivery.name, afterInUs: patienceInSeconds * SECOND });
      const request: WebRequest = {
        method: 'GET',
        host: 'shop.example',
        path: '/',
        headers: [['Connection', 'close']],
        body: '',
        ...words,
      };
      return void syscall(context, {
        call: 'connect',
        socket: delivery.name,
        protocol: 'tcp',
        address: CLIENT,
        to: { address: ADDRESS, port },
        payload: requestPayload(request),
      });
    }
    if (delivery.kind !== 'message') return;
    const event = delivery.body as SocketEvent;
    const index = Number(event.socket);
    if (got[index] !== undefined) return;
    const isData = event.event === 'data';
    const said = isData ? event.payload.verb : event.event === 'failed' ? event.why : event.event;
    got[index] = {
      atUs: context.nowUs,
      said,
      response: isData ? (event.payload.body as WebResponse) : null,
    };
  });
  return forgetful(part, (context) => {
    asks.forEach(({ atSeconds }, i) => context.timer({ name: String(i), afterInUs: atSeconds * SECOND }));
  });
}

const COLLECTIONS: Readonly<Record<string, string>> = {
  Ingress: '/apis/networking.k8s.io/v1/ingresses',
  IngressClass: '/apis/networking.k8s.io/v1/ingressclasses',
  Service: '/api/v1/services',
  EndpointSlice: '/apis/discovery.k8s.io/v1/endpointslices',
  Secret: '/api/v1/secrets',
  Pod: '/api/v1/pods',
  Node: '/api/v1/nodes',
  Namespace: '/api/v1/namespaces',
  GatewayClass: '/apis/gateway.networking.k8s.io/v1/gatewayclasses',
  Gateway: '/apis/gateway.networking.k8s.io/v1/gateways',
  HTTPRoute: '/apis/gateway.networking.k8s.io/v1/httproutes',
};

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'controller', namespace: 'ingress-nginx', uid: 'uid-pod', labels: BUILT_IN_LABELS },
  spec: { nodeName: 'node-1', containers: [] },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
};
const NODE = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'node-1' },
  spec: {},
  status: { addresses: [{ type: 'InternalIP', address: '192.0.2.10' }] },
};

export interface HarnessOptions {
  /** What somebody writes to the API server. */
  readonly changes?: readonly ScriptedWrite[];

  readonly objects: readonly KubeObject[];
  /** What answers at which address; others refuse connections. */
  readonly backends?: Readonly<Record<string, Answer>>;
  readonly silent?: readonly string[];
  readonly asks?: readonly TestRequest[];
  readonly flags?: readonly string[];
  readonly hasController?: boolean;
  readonly seed?: number;
}

export interface Harness {
  readonly simulator: Simulator;
  /** In the order of `asks`; undefined for what got no answer yet. */
  readonly got: readonly (TestResult | undefined)[];
  readonly logs: () => readonly string[];
  /** Writes to the API server, as `METHOD path`. */
  readonly writes: () => readonly { readonly line: string; readonly body: unknown }[];
}

/** Every address answers with its own name unless it is said otherwise. */
export const ownName =
  (name: string): Answer =>
  () => ({ code: 200, headers: [['Content-Type', 'text/plain']], body: name });

export function createHarness(words: HarnessOptions): Harness {
  const {
    objects,
    backends = {},
    silent = [],
    asks = [],
    flags = [],
    hasController = true,
    seed,
    changes = [],
  } = words;
  const got: (TestResult | undefined)[] = asks.map(() => undefined);
  const config: ContainerInfo = {
    container: 'ingress-nginx/controller/controller',
    containerId: 'controller',
    files: {},
    kernel: 'network',
    machine: 'node-1',
    runtime: 'runtime',
    address: ADDRESS,
    argv: ['/usr/bin/dumb-init', '--', '/nginx-ingress-controller', ...flags],
  };
  const { keeper: _keeper, ...controller } = createIngressInContainer(
    { id: 'ingress', kind: 'process', config, links: [] },
    'api',
  );
  const initial = [POD, NODE, ...objects].map(
    (object) => [COLLECTIONS[object.kind] as string, object] as const,
  );
  const api = fakeApiserver('api', {
    initial,
    intercept: ({ method, path }) =>
      method === 'GET' && path.endsWith('/pods') ? { code: 200, body: { items: [POD] } } : null,
  });
  const simulator = testSimulator(
    [
      network(new Set(silent)),
      api,
      ...Object.entries(backends).map(([address, answer]) => backend(address, answer)),
      scriptedPart('runtime', (delivery, context) => {
        if (delivery.kind === 'timer')
          context.log('', 'stderr', decodeProgramOutput(delivery.data as string).text);
      }),
      ...(hasController ? [controller] : []),
      client(asks, got),
      scriptedWriter('api', changes),
    ] as readonly unknown[] as readonly Part[],
    seed,
  );
  return {
    simulator,
    got,
    logs: () => simulator.trace.events(0).flatMap((event) => (event.kind === 'log' ? [event.text] : [])),
    writes: () =>
      (
        simulator.states[simulator.indexOf('api')] as {
          readonly log: readonly { line: string; body: unknown }[];
        }
      ).log,
  };
}
