/** Models validation of probes and lifecycle handlers. */
import { forbiddenValue, invalidValue, requiredValue, type FieldError } from '../../api/field-error.ts';
import type { Container, PodSpec, Probe, ProbeHandler } from '../../types/pod.ts';
import {
  validateName,
  validateNonNegative,
  validateOneOf,
  validatePortNumber,
  validatePortNumberOrName,
} from './primitives.ts';

const SCHEMES = ['HTTP', 'HTTPS'];

const HEADER = '[-A-Za-z0-9]+';

function headerErrors(name: string): readonly string[] {
  return new RegExp(`^${HEADER}$`).test(name)
    ? []
    : [
        `a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '${HEADER}')`,
      ];
}

function validateHttpGet(get: NonNullable<ProbeHandler['httpGet']>, field: string, out: FieldError[]): void {
  if (!get.path) out.push(requiredValue(`${field}.path`));
  validatePortNumberOrName(get.port, `${field}.port`, out);
  validateOneOf(get.scheme, SCHEMES, `${field}.scheme`, out);
  for (const { name } of get.httpHeaders ?? []) validateName(name, `${field}.httpHeaders`, headerErrors, out);
}

/** What surrounds a handler: sleeping may not outlast the Pod's grace period. */
interface Around {
  readonly kinds: readonly (keyof ProbeHandler)[];
  readonly graceSeconds: number | undefined;
}

function validateOneHandler(
  handler: ProbeHandler,
  { graceSeconds }: Around,
  field: string,
  out: FieldError[],
): void {
  const { exec, httpGet, tcpSocket, grpc, sleep } = handler;
  if (exec) {
    if (!exec.command?.length) out.push(requiredValue(`${field}.exec.command`));
  } else if (httpGet) validateHttpGet(httpGet, `${field}.httpGet`, out);
  else if (tcpSocket) validatePortNumberOrName(tcpSocket.port, `${field}.tcpSocket.port`, out);
  else if (grpc) validatePortNumber(grpc.port ?? 0, `${field}.grpc.port`, out);
  else if (sleep && graceSeconds !== undefined && (sleep.seconds < 0 || sleep.seconds > graceSeconds))
    out.push(
      invalidValue(
        `${field}.sleep`,
        sleep.seconds,
        `must be non-negative and less than terminationGracePeriodSeconds (${graceSeconds})`,
      ),
    );
}

function validateHandler(handler: ProbeHandler, around: Around, field: string, out: FieldError[]): void {
  const [first, ...others] = around.kinds.filter((kind) => handler[kind]);
  if (first === undefined) out.push(requiredValue(field, 'must specify a handler type'));
  else validateOneHandler({ [first]: handler[first] }, around, field, out);
  for (const kind of others)
    out.push(forbiddenValue(`${field}.${kind}`, 'may not specify more than 1 handler type'));
}

const PROBED: Around = { kinds: ['exec', 'httpGet', 'tcpSocket', 'grpc'], graceSeconds: undefined };

function validateProbe(probe: Probe, field: string, out: FieldError[]): void {
  validateHandler(probe, PROBED, field, out);
  for (const key of [
    'initialDelaySeconds',
    'timeoutSeconds',
    'periodSeconds',
    'successThreshold',
    'failureThreshold',
  ] as const)
    validateNonNegative(probe[key], `${field}.${key}`, out);
  if (probe.terminationGracePeriodSeconds !== undefined && probe.terminationGracePeriodSeconds <= 0) {
    out.push(
      invalidValue(
        `${field}.terminationGracePeriodSeconds`,
        probe.terminationGracePeriodSeconds,
        'must be greater than 0',
      ),
    );
  }
}

const SIGNALS = 'ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT'.concat(
  ' RTMAX RTMAX-1 RTMAX-10 RTMAX-11 RTMAX-12 RTMAX-13 RTMAX-14 RTMAX-2 RTMAX-3 RTMAX-4 RTMAX-5 RTMAX-6 RTMAX-7 RTMAX-8 RTMAX-9',
  ' RTMIN RTMIN+1 RTMIN+10 RTMIN+11 RTMIN+12 RTMIN+13 RTMIN+14 RTMIN+15 RTMIN+2 RTMIN+3 RTMIN+4 RTMIN+5 RTMIN+6 RTMIN+7 RTMIN+8 RTMIN+9',
  ' SEGV STKFLT STOP SYS TERM TRAP TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ',
);

function validateStopSignal(signal: string, os: string | undefined, field: string, out: FieldError[]): void {
  if (os === undefined)
    out.push(forbiddenValue(field, 'may not be set for containers with empty `spec.os.name`'));
  else {
    const names = os === 'windows' ? 'KILL TERM' : SIGNALS;
    validateOneOf(
      signal,
      names.split(' ').map((name) => `SIG${name}`),
      field,
      out,
    );
  }
}

/** Probes and lifecycle of a container that runs beside others. */
export function validateProbes(container: Container, spec: PodSpec, field: string, out: FieldError[]): void {
  const { lifecycle, livenessProbe, readinessProbe, startupProbe } = container;
  const around: Around = {
    kinds: ['exec', 'httpGet', 'tcpSocket', 'sleep'],
    graceSeconds: spec.terminationGracePeriodSeconds,
  };
  for (const hook of ['postStart', 'preStop'] as const)
    if (lifecycle?.[hook]) validateHandler(lifecycle[hook], around, `${field}.lifecycle.${hook}`, out);
  if (lifecycle?.stopSignal !== undefined) {
    const os = (spec['os'] as { readonly name?: string } | undefined)?.name;
    validateStopSignal(lifecycle.stopSignal, os, `${field}.lifecycle.stopSignal`, out);
  }
  if (livenessProbe) validateFirstSuccess(livenessProbe, `${field}.livenessProbe`, out);
  if (readinessProbe) {
    validateProbe(readinessProbe, `${field}.readinessProbe`, out);
    if (readinessProbe.terminationGracePeriodSeconds !== undefined)
      out.push(
        invalidValue(
          `${field}.readinessProbe.terminationGracePeriodSeconds`,
          readinessProbe.terminationGracePeriodSeconds,
          'must not be set for readinessProbes',
        ),
      );
  }
  if (startupProbe) validateFirstSuccess(startupProbe, `${field}.startupProbe`, out);
}

function validateFirstSuccess(probe: Probe, field: string, out: FieldError[]): void {
  validateProbe(probe, field, out);
  if (probe.successThreshold !== undefined && probe.successThreshold !== 1)
    out.push(invalidValue(`${field}.successThreshold`, probe.successThreshold, 'must be 1'));
}
