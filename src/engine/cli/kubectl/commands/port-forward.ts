/**
 * `kubectl port-forward` finds the Pod and its ports, and opens the tunnel. The terminal does the listening
 * (terminal/local-connections.ts). Models kubectl pkg/cmd/portforward and client-go tools/portforward.
 */
import { parseIp } from '../../../../kube/notation/ip-address.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import type { Status } from '../../../../kube/api/status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { missingArgument, raise } from '../results.ts';
import { discover, fail, followStream } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Answer, Script, Shell, Step } from '../types.ts';
import { attachable } from './attachable-pod.ts';
import { PODS } from './pods-of-object.ts';

const PORT_MAX = 65_535;
const HELP = "\nSee 'kubectl port-forward -h' for help and examples";

interface Pair {
  readonly local: string;
  readonly remote: string;
}

/** `8080:80`, `80`, `:http`. What has more colons means its first part. */
function pairOf(text: string): Pair {
  const [local = '', remote, ...more] = text.split(':');
  return { local, remote: remote === undefined || more.length > 0 ? local : remote };
}

interface Declared {
  readonly number: number;
  readonly name: string;
  readonly protocol: string;
}

function portsOfPod({ spec }: Pod): readonly Declared[] {
  return [...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ ports = [] }) =>
    ports.map(({ containerPort, name = '', protocol = 'TCP' }) => ({
      number: containerPort,
      name,
      protocol,
    })),
  );
}

const portsOfService = ({ spec }: Service): readonly Declared[] =>
  (spec.ports ?? []).map(({ port, name = '', protocol = 'TCP' }) => ({ number: port, name, protocol }));

const isNumber = (text: string) => /^\d+$/.test(text);

/** The number of a port that is named or numbered; a text is why there is none. */
function numberIn(ports: readonly Declared[], text: string, whose: string): number | string {
  if (isNumber(text)) return Number(text);
  return ports.find(({ name }) => name === text)?.number ?? `${whose} does not have a named port '${text}'`;
}

/** Only TCP can be forwarded. */
function isUdpOnly(ports: readonly Declared[], number: number): boolean {
  const protocols = ports.filter((port) => port.number === number).map(({ protocol }) => protocol);
  return protocols.includes('UDP') && !protocols.includes('TCP');
}

/** The port of the Pod behind a port of the Service. Models LookupContainerPortNumberByServicePort. */
function behindService({ metadata, spec }: Service, pod: Pod, number: number): number | string {
  const port = spec.ports?.find((one) => one.port === number);
  if (port === undefined)
    return raise(
      { kind: 'mismatch', field: 'port' },
      `Service ${metadata.name} does not have a service port ${number}`,
    );
  const target = port.targetPort ?? 0;
  if (spec.clusterIP === 'None' || target === 0) return number;
  return numberIn(portsOfPod(pod), String(target), `Pod '${pod.metadata.name}'`);
}

/** The pairs with ports of the Pod by number; a text is what is wrong with one. */
function resolved(pairs: readonly Pair[], pod: Pod, service: Service | undefined): readonly Pair[] | string {
  const ports = service === undefined ? portsOfPod(pod) : portsOfService(service);
  const whose = service === undefined ? `Pod '${pod.metadata.name}'` : `Service '${service.metadata.name}'`;
  const numbers: number[] = [];
  for (const { remote } of pairs) {
    if (remote === '') return 'remote port cannot be empty';
    const number = numberIn(ports, remote, whose);
    if (typeof number === 'string') return number;
    if (isUdpOnly(ports, number)) return `UDP protocol is not supported for ${remote}`;
    numbers.push(number);
  }
  const out: Pair[] = [];
  for (const [i, { local, remote }] of pairs.entries()) {
    const number = numbers[i] as number;
    const behind = service === undefined ? number : behindService(service, pod, number);
    if (typeof behind === 'string') return behind;
    out.push({ local: local === remote ? String(number) : local, remote: String(behind) });
  }
  return out;
}

function numberError(text: string): string | undefined {
  const why = isNumber(text) ? 'value out of range' : 'invalid syntax';
  const isFine = isNumber(text) && Number(text) <= PORT_MAX;
  return isFine ? undefined : `strconv.ParseUint: parsing ${JSON.stringify(text)}: ${why}`;
}

/** What stands against listening. */
function listenError(pairs: readonly Pair[], addresses: string): string | undefined {
  const wrong = addresses.split(',').find((one) => one !== 'localhost' && parseIp(one) === undefined);
  if (addresses !== '' && wrong !== undefined) return `${wrong} is not a valid IP`;
  for (const { local, remote } of pairs) {
    const [ours, theirs] = [numberError(local || '0'), numberError(remote)];
    if (ours !== undefined) return `error parsing local port '${local}': ${ours}`;
    if (theirs !== undefined) return `error parsing remote port '${remote}': ${theirs}`;
    if (Number(remote) === 0) return 'remote port must be > 0';
  }
  return undefined;
}

/** The Pod and its ports that are meant, or why nothing can be forwarded. */
function* forwarded(
  line: CommandLine,
  [what = '', ...ports]: readonly string[],
): Step<{ readonly pod: Pod; readonly pairs: readonly Pair[] } | string> {
  const found = yield* attachable(line, [what]);
  if (typeof found === 'string') return found;
  const { pod, object, kind } = found;
  const pairs = resolved(ports.map(pairOf), pod, kind === 'Service' ? (object as Service) : undefined);
  if (typeof pairs === 'string') return `error: ${pairs}`;
  const phase = pod.status?.phase ?? '';
  if (phase !== 'Running')
    return `error: unable to forward port because pod is not running. Current status=${phase}`;
  const wrong = listenError(pairs, valueOfFlag(line, 'address'));
  return wrong === undefined ? { pod, pairs } : `error: ${wrong}`;
}

/** kubectl port-forward TYPE/NAME [LOCAL:]REMOTE … */
export function* portForward(line: CommandLine, shell: Shell): Script {
  const timeout = valueOfFlag(line, 'pod-running-timeout');
  if (line.args.length < 2)
    return yield* fail(
      missingArgument(`error: TYPE/NAME and list of ports are required for port-forward${HELP}`),
    );
  if (timeout !== '' && (parseDurationUs(timeout) ?? 0) <= 0)
    return yield* fail(`error: --pod-running-timeout must be higher than zero${HELP}`);
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const found = yield* forwarded(line, line.args);
  if (typeof found === 'string') return yield* fail(found);
  const { name = '', namespace = '' } = found.pod.metadata;
  const pod = subjectOf(PODS, namespace, name);
  const ports = found.pairs.map(({ local, remote }) => ({
    localPort: Number(local),
    podPort: Number(remote),
    pod,
  }));
  const path = pathOf({ resource: PODS, name }, namespace, 'portforward');
  const follow = { kind: 'port-forward', hosts: hostsOf(valueOfFlag(line, 'address')), ports } as const;
  const answer = yield* followStream({ method: 'POST', path, accept: '', subject: pod }, follow);
  return yield* fail(`error: ${errorOf(answer, found.pairs)}`);
}

function hostsOf(addresses: string): readonly string[] {
  return (addresses || 'localhost')
    .split(',')
    .flatMap((one) => (one === 'localhost' ? ['127.0.0.1', '[::1]'] : one.includes(':') ? `[${one}]` : one));
}

/** Short of a signal, the command ends only with an error. */
function errorOf(answer: Answer, pairs: readonly Pair[]): string {
  if (answer.kind === 'ended') return 'lost connection to pod';
  if (answer.kind === 'followed')
    return `unable to listen on any of the requested ports: [${pairs.map(({ local, remote }) => `{${local} ${remote}}`).join(' ')}]`;
  const { reason, message = failureOf(answer) } = bodyOf<Status | null>(answer) ?? {};
  return `error upgrading connection: ${reason ? '' : 'unable to upgrade connection: '}${message}`;
}
