/** The addresses that servers bind to, and conflicts over a port within a network namespace. */
import type { Step } from '../../os/program-steps.ts';
import type { Listener } from '../../wires/program.ts';
import type { ContainerRecord, RuntimeState } from './types.ts';

/** sshd, the kubelet and kube-proxy. */
const NODE_PORTS: ReadonlySet<number> = new Set([22, 10_248, 10_249, 10_250, 10_256]);

const COMPONENT_PORTS: readonly (readonly [part: string, ports: readonly number[]])[] = [
  ['kube-apiserver', [6443]],
  ['etcd', [2379, 2380, 2381]],
  ['kube-controller-manager', [10_257]],
  ['kube-scheduler', [10_259]],
];

/** A flag that gives the address to bind to, followed by a loopback address and no other. */
const LOOPBACK_FLAG =
  /(?:^| )(?:--?(?:bind(?:[-_](?:address|ip))?|host|listen)[= ]|-[bhlps] |listen_addresses=|\S+,bind=)(?:127\.[\d.]+|localhost)(?:[:,]\S*)?(?: -|$| \d+(?: |$))/;

function socketOf({ site }: Listener, isLoopback: boolean): Partial<Listener> {
  if (site.kind !== 'nginx') return isLoopback ? { isLoopback } : {};
  const sockets = site.servers.map(({ socket }) => socket);
  return {
    ...(sockets.every((socket) => socket?.isLoopback) && { isLoopback: true }),
    ...(sockets.some((socket) => socket?.speaks) && { speaks: 'tls' }),
  };
}

/** Completes a program's `listen` steps from its command line and its configuration. */
export function withBindings(
  steps: readonly Step[],
  server: string,
  argv: readonly string[],
): readonly Step[] {
  const isLoopback = LOOPBACK_FLAG.test(argv.join(' '));
  return steps.map((step) =>
    step.do === 'listen' ? { ...step, server, on: { ...step.on, ...socketOf(step.on, isLoopback) } } : step,
  );
}

function holdsPort({ listening, program }: ContainerRecord, wanted: number): boolean {
  if (listening.some(({ port }) => port === wanted)) return true;
  const part = program?.part;
  return (
    part !== undefined &&
    COMPONENT_PORTS.some(([name, ports]) => part.startsWith(name) && ports.includes(wanted))
  );
}

/** The containers of a Pod share a network namespace, and Pods with `hostNetwork` share their node's. */
export function isPortInUse(state: RuntimeState, { info }: ContainerRecord, port: number): boolean {
  // The ports of an unknown program are not known.
  if (port === 0) return false;
  const isOnHost = (sandbox: string) => state.sandboxes.get(sandbox)?.hostNetwork === true;
  const hostNetwork = isOnHost(info.sandbox);
  if (hostNetwork && NODE_PORTS.has(port)) return true;
  for (const other of state.containers.values()) {
    const { id, sandbox } = other.info;
    if (id === info.id || other.info.state !== 'RUNNING') continue;
    if ((sandbox === info.sandbox || (hostNetwork && isOnHost(sandbox))) && holdsPort(other, port))
      return true;
  }
  return false;
}
