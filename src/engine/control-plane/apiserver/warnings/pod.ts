/** What is odd, though allowed, about a Pod or a template of Pods. Models pkg/api/pod/warnings.go. */
import { goQuote } from '../../../../kube/api/field-error.ts';
import type {
  Container,
  ContainerPort,
  PodAffinity,
  PodSpec,
  PodTemplateSpec,
} from '../../../../kube/types/pod.ts';
import type { PersistentVolumeClaimSpec } from '../../../../kube/types/storage.ts';
import { ipWarnings } from './ip-forms.ts';
import { nodeTermWarnings, oldLabelWarnings } from './nodes.ts';
import { claimWarnings, fractionWarnings, OLD_VOLUMES, overlapWarnings } from './volumes.ts';

const OLD_ANNOTATIONS: readonly (readonly [string, string])[] = [
  [
    'scheduler.alpha.kubernetes.io/critical-pod',
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  ],
  ['security.alpha.kubernetes.io/sysctls', 'non-functional in v1.11+; use the "sysctls" field instead'],
  [
    'security.alpha.kubernetes.io/unsafe-sysctls',
    'non-functional in v1.11+; use the "sysctls" field instead',
  ],
];
const POD_SECCOMP = 'seccomp.security.alpha.kubernetes.io/pod';
const CONTAINER_SECCOMP = 'container.seccomp.security.alpha.kubernetes.io/';
const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const USE_SECCOMP = 'non-functional in v1.27+; use the "seccompProfile" field instead';
const BYTES = ['memory', 'ephemeral-storage'];
const NO_SELECTOR = 'a null labelSelector results in matching no pod';

interface Placed<T> {
  readonly field: string;
  readonly value: T;
}

/** Every container with its path, in the order in which upstream visits them. */
function containersOf(spec: PodSpec, field: string): readonly Placed<Container>[] {
  const all: Placed<Container>[] = [];
  for (const key of ['initContainers', 'containers', 'ephemeralContainers'] as const)
    spec[key]?.forEach((value, i) => all.push({ field: `${field}.${key}[${i}]`, value }));
  return all;
}

function schedulingWarnings({ nodeSelector, affinity, topologySpreadConstraints }: PodSpec, field: string) {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: required,
    preferredDuringSchedulingIgnoredDuringExecution: preferred,
  } = affinity?.nodeAffinity ?? {};
  const at = `${field}.affinity.nodeAffinity`;
  return [
    ...Object.keys(nodeSelector ?? {}).flatMap((key) =>
      oldLabelWarnings(`${field}.nodeSelector[${key}]`, key),
    ),
    ...(required?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      nodeTermWarnings(`${at}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${i}]`, term),
    ),
    ...(preferred ?? []).flatMap(({ preference }, i) =>
      nodeTermWarnings(
        `${at}.preferredDuringSchedulingIgnoredDuringExecution[${i}].preference`,
        preference,
        true,
      ),
    ),
    ...(topologySpreadConstraints ?? []).flatMap(({ topologyKey, labelSelector }, i) => {
      const of = `${field}.topologySpreadConstraints[${i}]`;
      const none = labelSelector ? [] : [`${of}.labelSelector: ${NO_SELECTOR}`];
      return [...oldLabelWarnings(`${of}.topologyKey`, topologyKey, true), ...none];
    }),
  ];
}

function podAffinityWarnings(affinity: PodAffinity | undefined, field: string): readonly string[] {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: required = [],
    preferredDuringSchedulingIgnoredDuringExecution: preferred = [],
  } = affinity ?? {};
  return [
    ...required.map(({ labelSelector }, i) => ({
      labelSelector,
      at: `required${DURING}[${i}].labelSelector`,
    })),
    ...preferred.map(({ podAffinityTerm }, i) => ({
      labelSelector: podAffinityTerm.labelSelector,
      at: `preferred${DURING}[${i}].podAffinityTerm.labelSelector`,
    })),
  ]
    .filter(({ labelSelector }) => !labelSelector)
    .map(({ at }) => `${field}.${at}: ${NO_SELECTOR}`);
}

const DURING = 'DuringSchedulingIgnoredDuringExecution';

function volumeWarnings({ volumes = [] }: PodSpec, field: string): readonly string[] {
  const old = volumes.flatMap((volume, i) => {
    const at = `${field}.volumes[${i}]`;
    const kinds = Object.keys(volume).filter((key) => OLD_VOLUMES[key] !== undefined);
    const ephemeral = volume['ephemeral'] as
      | { readonly volumeClaimTemplate?: { readonly spec?: PersistentVolumeClaimSpec } }
      | undefined;
    return [
      ...kinds.map((key) => `${at}.${key}: ${OLD_VOLUMES[key]}`),
      ...claimWarnings(`${at}.ephemeral.volumeClaimTemplate.spec`, ephemeral?.volumeClaimTemplate?.spec),
    ];
  });
  return [...old, ...volumes.flatMap(overlapWarnings)];
}

/** Items of a list that say again what an earlier one said. */
function repeated(field: string, key: string, values: readonly string[]): readonly string[] {
  return values.flatMap((value, i) =>
    values.indexOf(value) < i ? [`${field}[${i}].${key}: duplicate ${key} ${goQuote(value)}`] : [],
  );
}

function listWarnings(
  { hostAliases = [], imagePullSecrets = [] }: PodSpec,
  field: string,
): readonly string[] {
  const secrets = imagePullSecrets.map(({ name = '' }) => name);
  const at = `${field}.imagePullSecrets`;
  return [
    ...repeated(
      `${field}.hostAliases`,
      'ip',
      hostAliases.map(({ ip }) => ip),
    ),
    ...repeated(at, 'name', secrets),
    ...secrets.flatMap((name, i) => (name === '' ? [`${at}[${i}].name: invalid empty name ""`] : [])),
  ];
}

/** A variable that is set again without using what it was before. */
function environmentWarnings({ field, value: { env = [] } }: Placed<Container>): readonly string[] {
  return env.flatMap(({ name, value = '', valueFrom }, i) => {
    const before = `$(${name})`;
    const isFirst = env.findIndex((other) => other.name === name) === i;
    const extends_ = valueFrom === undefined && value !== before && value.includes(before);
    return isFirst || extends_
      ? []
      : [
          `${field}.env[${i}]: hides previous definition of ${goQuote(name)}, which may be dropped when using apply`,
        ];
  });
}

type Annotations = Readonly<Record<string, string>>;

/** Annotations of the time before the fields. A Pod's AppArmor annotations become fields by themselves. */
function profileWarnings(
  { value: { name, securityContext } }: Placed<Container>,
  spec: PodSpec,
  annotations: Annotations,
  field: string,
): readonly string[] {
  const [seccomp, armor] = [CONTAINER_SECCOMP + name, APP_ARMOR + name];
  const out: string[] = [];
  if (!securityContext?.['seccompProfile'] && annotations[seccomp] !== undefined)
    out.push(`${field}metadata.annotations[${seccomp}]: ${USE_SECCOMP}`);
  const hasProfile = securityContext?.['appArmorProfile'] || spec.securityContext?.['appArmorProfile'];
  if (field !== '' && !hasProfile && annotations[armor] !== undefined)
    out.push(
      `${field}metadata.annotations[${armor}]: deprecated since v1.30; use the "appArmorProfile" field instead`,
    );
  return out;
}

function containerWarnings(container: Placed<Container>): readonly string[] {
  const { field, value } = container;
  const { resources, env } = value;
  const fractions = BYTES.flatMap((name) =>
    (['limits', 'requests'] as const).flatMap((key) =>
      resources?.[key]?.[name] === undefined
        ? []
        : fractionWarnings(`${field}.resources.${key}`, resources[key], [name]),
    ),
  );
  return env ? [...fractions, ...environmentWarnings(container)] : fractions;
}

/** How two definitions of the same port get along; undefined when they do. */
function portQuarrel(port: ContainerPort, other: ContainerPort): string | undefined {
  const [a, b] = [port.hostPort ?? 0, other.hostPort ?? 0];
  const [mine, theirs] = [port.hostIP ?? '', other.hostIP ?? ''];
  if (a === b && mine === theirs) return 'duplicate';
  if (a === 0 || b === 0) return 'overlapping';
  return a === b && (mine === '') !== (theirs === '') ? 'dangerously ambiguous' : undefined;
}

const goPort = ({ name = '', hostPort = 0, containerPort, protocol = '', hostIP = '' }: ContainerPort) =>
  `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;

function portWarnings(containers: readonly Placed<Container>[]): readonly string[] {
  const ports = containers.flatMap(({ field, value }) =>
    (value.ports ?? []).map((port, i) => ({ field: `${field}.ports[${i}]`, value: port })),
  );
  if (ports.length === 0) return [];
  const quarrels = ports.flatMap(({ field, value: port }, i) => [
    ...(port.hostIP && !port.hostPort ? [`${field}: hostIP set without hostPort: ${goPort(port)}`] : []),
    ...ports.slice(0, i).flatMap(({ field: at, value: other }) => {
      const isSame = port.containerPort === other.containerPort && port.protocol === other.protocol;
      const quarrel = isSame ? portQuarrel(port, other) : undefined;
      return quarrel === undefined ? [] : [`${field}: ${quarrel} port definition with ${at}`];
    }),
  ]);
  const names = ports.flatMap(({ field, value: { name } }) => {
    const first = ports.find(({ value }) => value.name === name)?.field;
    return !name || first === field
      ? []
      : [
          `${field}: duplicate port name ${goQuote(name)} with ${first}, services and probes that select ports by name will use ${first}`,
        ];
  });
  return [...quarrels, ...names];
}

function annotationWarnings(annotations: Annotations, at: string): readonly string[] {
  return OLD_ANNOTATIONS.flatMap(([key, text]) =>
    annotations[key] === undefined ? [] : [`${at}[${key}]: ${text}`],
  );
}

function seccompWarnings(annotations: Annotations, spec: PodSpec, at: string): readonly string[] {
  return annotations[POD_SECCOMP] === undefined || spec.securityContext?.['seccompProfile']
    ? []
    : [`${at}[${POD_SECCOMP}]: ${USE_SECCOMP}`];
}

function affinityWarnings({ affinity }: PodSpec, field: string): readonly string[] {
  return affinity === undefined
    ? []
    : [
        ...podAffinityWarnings(affinity.podAffinity, `${field}.affinity.podAffinity`),
        ...podAffinityWarnings(affinity.podAntiAffinity, `${field}.affinity.podAntiAffinity`),
      ];
}

function addressWarnings({ dnsConfig, hostAliases }: PodSpec, field: string): readonly string[] {
  if (!dnsConfig && !hostAliases) return [];
  return [
    ...(dnsConfig?.nameservers ?? []).flatMap((ip, i) =>
      ipWarnings(`${field}.dnsConfig.nameservers[${i}]`, ip),
    ),
    ...(hostAliases ?? []).flatMap(({ ip }, i) => ipWarnings(`${field}.hostAliases[${i}].ip`, ip)),
  ];
}

/** Warnings about a template at `path`; about a Pod itself when that is empty. Every Pod that is made comes by here, and nearly all have little to look at. */
export function podWarnings({ metadata, spec }: PodTemplateSpec, path = ''): readonly string[] {
  const root = path === '' ? '' : `${path}.`;
  const field = `${root}spec`;
  const annotations = metadata?.annotations ?? {};
  const at = `${root}metadata.annotations`;
  const containers = containersOf(spec, field);
  const isPlaced = spec.nodeSelector ?? spec.affinity ?? spec.topologySpreadConstraints;
  const out = isPlaced ? [...schedulingWarnings(spec, field)] : [];
  if (metadata?.annotations) out.push(...annotationWarnings(annotations, at));
  out.push(...volumeWarnings(spec, field));
  if (spec.hostAliases ?? spec.imagePullSecrets) out.push(...listWarnings(spec, field));
  if (spec.overhead) out.push(...fractionWarnings(`${field}.overhead`, spec.overhead, BYTES));
  out.push(...seccompWarnings(annotations, spec, at));
  for (const container of containers)
    out.push(...profileWarnings(container, spec, annotations, root), ...containerWarnings(container));
  out.push(...portWarnings(containers));
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0)
    out.push(
      `${field}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`,
    );
  out.push(...affinityWarnings(spec, field), ...addressWarnings(spec, field));
  return out;
}
