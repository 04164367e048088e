/** Models core validation of containers: names, images, ports, restarts, and what of a Pod's spec concerns them all. */
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  notFoundValue,
  requiredValue,
  tooManyValue,
  type FieldError,
} from '../../api/field-error.ts';
import { dns1123LabelErrors } from '../../notation/names.ts';
import type { Container, PodSpec } from '../../types/pod.ts';
import { validateEnvironment } from './environment.ts';
import { validateMounts } from './mounts.ts';
import { portNameErrors, validateOneOf, validatePortNumber, validateRequiredName } from './primitives.ts';
import { validateProbes } from './probe.ts';
import { validateContainerResources } from './resources.ts';
import { validateContainerSecurity } from './security.ts';
import type { Volumes } from './volume.ts';

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];
const MESSAGE_POLICIES = ['File', 'FallbackToLogsOnError'];

function validatePorts(container: Container, field: string, out: FieldError[]): void {
  const names = new Set<string>();
  container.ports?.forEach((port, i) => {
    const at = `${field}.ports[${i}]`;
    if (port.name) {
      const complaints = portNameErrors(port.name);
      for (const error of complaints) out.push(invalidValue(`${at}.name`, port.name, error));
      if (complaints.length === 0 && names.has(port.name)) out.push(duplicateValue(`${at}.name`, port.name));
      names.add(port.name);
    }
    if (!port.containerPort) out.push(requiredValue(`${at}.containerPort`));
    else validatePortNumber(port.containerPort, `${at}.containerPort`, out);
    if (port.hostPort) validatePortNumber(port.hostPort, `${at}.hostPort`, out);
    validateOneOf(port.protocol, PROTOCOLS, `${at}.protocol`, out);
  });
}

const RESIZE_RESOURCES = ['cpu', 'memory'];
const RESIZE_POLICIES = ['NotRequired', 'RestartContainer'];

interface ResizePolicy {
  readonly resourceName: string;
  readonly restartPolicy: string;
}

const resizePolicies = (container: Container) =>
  (container['resizePolicy'] ?? []) as readonly Partial<ResizePolicy>[];

function validateResizePolicy(container: Container, spec: PodSpec, field: string, out: FieldError[]): void {
  const seen = new Set<string>();
  resizePolicies(container).forEach(({ resourceName = '', restartPolicy = '' }, i) => {
    if (seen.has(resourceName)) out.push(duplicateValue(`${field}[${i}]`, resourceName));
    seen.add(resourceName);
    if (resourceName === '') out.push(requiredValue(field));
    else validateOneOf(resourceName, RESIZE_RESOURCES, field, out);
    if (restartPolicy === '') out.push(requiredValue(field));
    else validateOneOf(restartPolicy, RESIZE_POLICIES, field, out);
    if (spec.restartPolicy === 'Never' && restartPolicy !== 'NotRequired')
      out.push(
        invalidValue(field, restartPolicy, "must be 'NotRequired' when pod `restartPolicy` is 'Never'"),
      );
  });
}

interface RestartRule {
  readonly action?: string;
  readonly exitCodes?: { readonly operator?: string; readonly values?: readonly number[] };
}

function validateRestartPolicy(container: Container, field: string, out: FieldError[]): void {
  const rules = (container['restartPolicyRules'] ?? []) as readonly RestartRule[];
  if (container.restartPolicy === undefined) {
    if (rules.length === 0) return;
    out.push(
      requiredValue(`${field}.restartPolicy`, 'must specify restartPolicy when restart rules are used'),
    );
  }
  validateOneOf(container.restartPolicy, ['Always', 'Never', 'OnFailure'], `${field}.restartPolicy`, out);
  if (rules.length > 20) out.push(tooManyValue(`${field}.restartPolicyRules`, rules.length, 20));
  rules.forEach(({ action = '', exitCodes }, i) => {
    const at = `${field}.restartPolicyRules[${i}]`;
    validateOneOf(action, ['Restart', 'RestartAllContainers'], `${at}.action`, out);
    if (!exitCodes) return void out.push(requiredValue(`${at}.exitCodes`, 'must be specified'));
    validateOneOf(exitCodes.operator ?? '', ['In', 'NotIn'], `${at}.exitCodes.operator`, out);
    const count = exitCodes.values?.length ?? 0;
    if (count > 255) out.push(tooManyValue(`${at}.exitCodes.values`, count, 255));
  });
}

/** What every container must satisfy. Models validateContainerCommon. */
function validateCommon(
  container: Container,
  spec: PodSpec,
  volumes: Volumes,
  field: string,
  out: FieldError[],
): void {
  validateRequiredName(container.name, `${field}.name`, dns1123LabelErrors, out);
  if (!container.image) out.push(requiredValue(`${field}.image`));
  validateOneOf(
    container.terminationMessagePolicy,
    MESSAGE_POLICIES,
    `${field}.terminationMessagePolicy`,
    out,
  );
  validatePorts(container, field, out);
  validateEnvironment(container, field, out);
  validateMounts(container, volumes, field, out);
  validateOneOf(container.imagePullPolicy, PULL_POLICIES, `${field}.imagePullPolicy`, out);
  validateContainerResources(container.resources, `${field}.resources`, out);
  validateResizePolicy(container, spec, `${field}.resizePolicy`, out);
  validateContainerSecurity(container, spec['hostUsers'] !== false, `${field}.securityContext`, out);
}

/** `fields` names each container: complaints of init containers name the first of their list. */
function validateHostPorts(containers: readonly Container[], field: string, out: FieldError[]): void {
  const taken = new Set<string>();
  containers.forEach((container, i) =>
    container.ports?.forEach((port, j) => {
      if (!port.hostPort) return;
      const text = `${port.protocol ?? 'TCP'}/${port.hostIP ?? ''}/${port.hostPort}`;
      if (taken.has(text)) out.push(duplicateValue(`${field}[${i}].ports[${j}].hostPort`, text));
      taken.add(text);
    }),
  );
}

/** Regular, init and ephemeral containers of a Pod's spec, in upstream's order. */
export function validateContainers(spec: PodSpec, volumes: Volumes, field: string, out: FieldError[]): void {
  const names = new Set<string>();
  const containers = spec.containers ?? [];
  if (containers.length === 0) out.push(requiredValue(`${field}.containers`));
  containers.forEach((container, i) => {
    const at = `${field}.containers[${i}]`;
    validateCommon(container, spec, volumes, at, out);
    if (names.has(container.name)) out.push(duplicateValue(`${at}.name`, container.name));
    names.add(container.name);
    validateProbes(container, spec, at, out);
    validateRestartPolicy(container, at, out);
  });
  validateHostPorts(containers, `${field}.containers`, out);
  spec.initContainers?.forEach((container, i) =>
    validateInitContainer(container, spec, names, volumes, `${field}.initContainers`, i, out),
  );
  const others = new Set(names);
  spec.ephemeralContainers?.forEach((container, i) => {
    const at = `${field}.ephemeralContainers[${i}]`;
    validateCommon(container, spec, volumes, at, out);
    validateEphemeral(container, names, others, at, out);
  });
}

const LIVES = ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const;

function validateInitContainer(
  container: Container,
  spec: PodSpec,
  names: Set<string>,
  volumes: Volumes,
  list: string,
  index: number,
  out: FieldError[],
): void {
  const field = `${list}[${index}]`;
  const sidecar = container.restartPolicy === 'Always';
  validateCommon(container, spec, volumes, field, out);
  validateRestartPolicy(container, field, out);
  if (names.has(container.name)) out.push(duplicateValue(`${field}.name`, container.name));
  else if (container.name) names.add(container.name);
  validateHostPorts([container], list, out);
  if (sidecar) return validateProbes(container, spec, field, out);
  for (const key of LIVES) {
    if (container[key])
      out.push(
        forbiddenValue(`${field}.${key}`, 'may not be set for init containers without restartPolicy=Always'),
      );
  }
  resizePolicies(container).forEach(({ restartPolicy }, i) => {
    if (restartPolicy === 'RestartContainer')
      out.push(
        invalidValue(
          `${field}.resizePolicy[${i}].restartPolicy`,
          restartPolicy,
          "must not be set to 'RestartContainer' for non-sidecar initContainers",
        ),
      );
  });
}

function validateEphemeral(
  container: Container,
  names: Set<string>,
  others: ReadonlySet<string>,
  field: string,
  out: FieldError[],
): void {
  const cannot = 'cannot be set for an Ephemeral Container';
  const target = container['targetContainerName'] as string | undefined;
  validateImageText(container, field, out);
  if (names.has(container.name)) out.push(duplicateValue(`${field}.name`, container.name));
  names.add(container.name);
  if (target && !others.has(target)) out.push(notFoundValue(`${field}.targetContainerName`, target));
  for (const key of ['ports', ...LIVES, 'resizePolicy', 'restartPolicy'] as const)
    if (container[key]) out.push(forbiddenValue(`${field}.${key}`, cannot));
  if (Object.keys(container.resources ?? {}).length > 0)
    out.push(forbiddenValue(`${field}.resources`, cannot));
}

/** Only Pods themselves are held to this, not templates. */
export function validateImageText({ image = '' }: Container, field: string, out: FieldError[]): void {
  if (image.trim() !== image)
    out.push(invalidValue(`${field}.image`, image, 'must not have leading or trailing whitespace'));
}

/** With the host's network a container's ports are the host's. */
export function validateHostNetworkPorts(
  spec: PodSpec,
  isPod: boolean,
  field: string,
  out: FieldError[],
): void {
  if (spec.hostNetwork !== true) return;
  spec.containers?.forEach((container, i) =>
    container.ports?.forEach(({ hostPort = 0, containerPort }, j) => {
      if ((isPod || hostPort !== 0) && hostPort !== containerPort)
        out.push(
          invalidValue(
            `${field}.containers[${i}].ports[${j}].hostPort`,
            hostPort,
            'must match `containerPort` when `hostNetwork` is true',
          ),
        );
    }),
  );
}
