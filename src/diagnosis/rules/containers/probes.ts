/** What is wrong with a probe that fails. */
import type { Event } from '../../../kube/types/event.ts';
import type { ContainerStateTerminated, Probe } from '../../../kube/types/pod.ts';
import { excerpt } from '../../findings.ts';
import { ANY_PORT } from '../../listening-ports.ts';
import { codeList, pointerOf, secondsSince } from '../../objects.ts';
import { templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import { blame, type ContainerCase, containerEvent } from './container-case.ts';

export type ProbeKind = 'liveness' | 'readiness' | 'startup';

export function probeFailureOf(container: ContainerCase, kind: ProbeKind): Event | undefined {
  return containerEvent(container, 'Unhealthy', `${kind.slice(1)} probe`);
}

/** The ports that are open in the Pod, now or in the middle of an earlier run. Undefined without a trace. */
function openPorts({ pod }: ContainerCase, run?: ContainerStateTerminated): readonly number[] | undefined {
  const { snapshot, object } = pod;
  const agoInSeconds = run
    ? (secondsSince(run.startedAt, snapshot) + secondsSince(run.finishedAt, snapshot)) / 2
    : 0;
  const kernel = snapshot.trace?.viewStateOf(
    `kernel/${object.spec.nodeName}`,
    Math.round(agoInSeconds * 1_000_000),
  )?.detail;
  return kernel?.kind === 'node-kernel' ? (kernel.listening[object.status?.podIP ?? ''] ?? []) : undefined;
}

/** The probe asks a port that the container does not serve, while it serves others. */
export function explainWrongPort(
  container: ContainerCase,
  kind: ProbeKind,
  run?: ContainerStateTerminated,
): Omit<Finding, 'links'> | undefined {
  const { pod, spec, path } = container;
  const probe = spec[`${kind}Probe`];
  const handler = (['httpGet', 'tcpSocket', 'grpc'] as const).find((name) => probe?.[name]);
  const port = handler && probe?.[handler]?.port;
  if (port === undefined) return undefined;
  const declared = spec.ports ?? [];
  const number = typeof port === 'number' ? port : declared.find(({ name }) => name === port)?.containerPort;
  const ports = openPorts(container, run) ?? declared.map(({ containerPort }) => containerPort);
  const field = `${kind}Probe.${handler}.port`;
  if (number === undefined) return { rootCause: blame(container, 'cause.probe-port-name', field, port) };

  if (ports.length === 0 || ports.includes(number) || ports.includes(ANY_PORT)) return undefined;
  const value = ports[0] as number;
  return {
    rootCause: blame(container, 'cause.probe-port', field, port, { ports: codeList(ports.map(String)) }),
    ...templateFix(pod, text('fix.set', { field, value }), {
      op: 'replace',
      path: pointerOf(`${path}.${field}`),
      value,
    }),
  };
}

/** Nothing listens on the probe's port, and no other port is a better guess. */
function explainClosedPort(
  container: ContainerCase,
  kind: ProbeKind,
  run?: ContainerStateTerminated,
): Omit<Finding, 'links'> {
  const name = `${kind}Probe` as const;
  const probe: Probe = container.spec[name] ?? {};
  const { httpGet, initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
  const port = (httpGet ?? probe.tcpSocket ?? probe.grpc)?.port ?? '';
  if (run === undefined) return { rootCause: blame(container, 'cause.probe-closed', name, port) };
  const more = { port, seconds: initialDelaySeconds + periodSeconds * failureThreshold };
  const [field, value] =
    kind === 'startup'
      ? ['failureThreshold', failureThreshold]
      : ['initialDelaySeconds', initialDelaySeconds];
  return { rootCause: blame(container, 'cause.probe-early', `${name}.${field}`, value, more) };
}

/** `run` is the run that the probe ended, if it did. */
export function explainProbe(
  container: ContainerCase,
  kind: ProbeKind,
  message: string,
  run?: ContainerStateTerminated,
): Omit<Finding, 'links'> {
  const name = `${kind}Probe` as const;
  const probe: Probe = container.spec[name] ?? {};
  const { httpGet, exec, timeoutSeconds = 1 } = probe;
  const status = /statuscode: (\d+)/.exec(message)?.[1];
  if (status !== undefined) {
    const code = status.startsWith('4') ? 'cause.probe-path' : 'cause.probe-status';
    return { rootCause: blame(container, code, `${name}.httpGet.path`, httpGet?.path ?? '/', { status }) };
  }
  if (/deadline exceeded|timed out/.test(message))
    return { rootCause: blame(container, 'cause.probe-timeout', `${name}.timeoutSeconds`, timeoutSeconds) };
  if (exec !== undefined)
    return {
      rootCause: blame(
        container,
        'cause.probe-command',
        `${name}.exec.command`,
        excerpt(exec.command?.join(' ') ?? ''),
      ),
    };
  if (message.includes('HTTPS client'))
    return { rootCause: blame(container, 'cause.probe-scheme', `${name}.httpGet.scheme`, 'HTTPS') };
  return explainWrongPort(container, kind, run) ?? explainClosedPort(container, kind, run);
}
