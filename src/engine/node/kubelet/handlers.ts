/** What a probe or a lifecycle hook asks of a container. Models pkg/probe and lifecycle/handlers.go. */
import { LIMITS } from '../../../base/limits.ts';
import type { Container, ProbeHandler } from '../../../kube/types/pod.ts';
import type { IntOrString } from '../../../kube/json/value.ts';
import type { CriPortMapping, CriTarget } from '../../wires/cri.ts';
import { containerSpec } from './pod-status.ts';
import type { Env, PodWorker } from './types.ts';

/** A port by its number or by the name that the container gives it; 0 when there is none of that name. */
function portOf(port: IntOrString, { ports = [] }: Container): number {
  if (typeof port === 'number') return port;
  return ports.find(({ name }) => name === port)?.containerPort ?? (Number(port) || 0);
}

export function podAddress(worker: PodWorker, { config }: Env): string {
  return worker.pod.spec.hostNetwork ? (config.address ?? '192.0.2.10') : (worker.sandbox?.ip ?? '');
}

/** The Pod's host ports for its sandbox. Models MakePortMappings in pkg/kubelet/container. */
export function portMappingsOf({ pod }: PodWorker): { readonly portMappings?: readonly CriPortMapping[] } {
  const portMappings = pod.spec.containers.flatMap(({ ports = [] }) =>
    ports.flatMap(({ protocol = 'TCP', hostIP = '', hostPort = 0, containerPort }) =>
      hostPort === 0 || hostIP.includes(':')
        ? []
        : [{ protocol: protocol.toLowerCase(), hostIp: hostIP, hostPort, containerPort }],
    ),
  );
  return portMappings.length === 0 || pod.spec.hostNetwork ? {} : { portMappings };
}

/** Replaces `$(NAME)` by the variable's value, and `$$` by a dollar sign. */
export function expandVariables(text: string, env: ReadonlyMap<string, string>): string {
  let length = 0;
  return text.replace(/\$(?:\$|\(([^()]*)\))/g, (whole, name?: string) => {
    const value = name === undefined ? '$' : (env.get(name) ?? whole);
    // Variables that refer to each other can double at each step.
    length += value.length;
    return length > LIMITS.shellTextInBytes ? whole : value;
  });
}

/** Null when the handler names nothing to do, or only a sleep. */
export function targetOf(
  worker: PodWorker,
  container: string,
  handler: ProbeHandler,
  env: Env,
): CriTarget | null {
  const spec = containerSpec(worker, container);
  const { exec, httpGet, tcpSocket, grpc } = handler;
  const own = podAddress(worker, env);
  if (exec) {
    const variables = new Map((spec.env ?? []).map(({ name, value = '' }) => [name, value]));
    return { by: 'exec', command: (exec.command ?? []).map((word) => expandVariables(word, variables)) };
  }
  if (httpGet) {
    const { path = '/', host, port, scheme = 'HTTP', httpHeaders } = httpGet;
    const rooted = path.startsWith('/') ? path : `/${path}`;
    const headers = httpHeaders?.map(({ name, value }) => [name, value] as const);
    return {
      by: 'http',
      host: host || own,
      port: portOf(port, spec),
      path: rooted,
      scheme,
      ...(headers && { headers }),
    };
  }
  if (tcpSocket) return { by: 'tcp', host: tcpSocket.host || own, port: portOf(tcpSocket.port, spec) };
  return grpc ? { by: 'grpc', host: own, port: grpc.port, service: grpc.service ?? '' } : null;
}
