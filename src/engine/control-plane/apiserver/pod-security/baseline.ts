/** What `baseline` forbids: the known ways out of a container. Models k8s.io/pod-security-admission/policy. */
import { goQuote } from '../../../../kube/api/field-error.ts';
import type { Container, Probe, ProbeHandler } from '../../../../kube/types/pod.ts';
import {
  type Check,
  containersOf,
  containerNamesWhere,
  securityContextOf,
  distinct,
  exceptUserNamespaces,
  formatContainerNames,
  plural,
  type PodLike,
  quoted,
  type SecurityContext,
  formatOffendingSetters,
  type StandardCheck,
} from './check.ts';

const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';

const isConfined = (type: string | undefined) => type === 'RuntimeDefault' || type === 'Localhost';

/** All profiles of one sort that a Pod and its containers name. */
function profileTypes({ spec }: PodLike, sort: 'appArmorProfile' | 'seccompProfile'): readonly string[] {
  return [spec, ...containersOf(spec)].flatMap((of) => {
    const profile = securityContextOf(of)[sort];
    return profile === undefined ? [] : [profile.type ?? ''];
  });
}

const appArmorProfile: Check = (pod) => {
  const annotations = Object.entries(pod.metadata?.annotations ?? {})
    .filter(([key, value]) => key.startsWith(APP_ARMOR) && !/^($|runtime\/default$|localhost\/)/.test(value))
    .map(([key, value]) => `${key}=${goQuote(value)}`);
  const setters = [
    formatOffendingSetters(
      pod.spec,
      ({ appArmorProfile: profile }) => profile !== undefined && !isConfined(profile.type),
    ),
    annotations.length > 0 ? plural(annotations.length, 'annotation') : '',
  ].filter((setter) => setter !== '');
  if (setters.length === 0) return undefined;
  const types = profileTypes(pod, 'appArmorProfile').filter((type) => !isConfined(type));
  const values = [...distinct(types), ...distinct(annotations)];
  return {
    reason: `forbidden AppArmor ${plural(values.length, 'profile')}`,
    detail: `${setters.join(' and ')} must not set AppArmor profile type to ${quoted(values)}`,
  };
};

/** Those that container runtimes give anyway. */
const DEFAULT_CAPABILITIES: ReadonlySet<string> = new Set([
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
]);

const addedBeyond = (container: Container) =>
  (securityContextOf(container).capabilities?.add ?? []).filter((name) => !DEFAULT_CAPABILITIES.has(name));

const defaultCapabilities: Check = ({ spec }) => {
  const added = distinct(containersOf(spec).flatMap(addedBeyond));
  if (added.length === 0) return undefined;
  const containers = containerNamesWhere(spec, (container) => addedBeyond(container).length > 0);
  return {
    reason: 'non-default capabilities',
    detail: `${formatContainerNames('container', containers)} must not include ${quoted(added)} in securityContext.capabilities.add`,
  };
};

const hostNamespaces: Check = ({ spec }) => {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((name) => spec[name] === true);
  return shared.length === 0
    ? undefined
    : { reason: 'host namespaces', detail: shared.map((name) => `${name}=true`).join(', ') };
};

const hostPathVolumes: Check = ({ spec }) => {
  const names = (spec.volumes ?? []).filter((volume) => volume['hostPath']).map(({ name }) => name);
  return names.length === 0
    ? undefined
    : { reason: 'hostPath volumes', detail: formatContainerNames('volume', names) };
};

const hostPortsOf = ({ ports = [] }: Container) =>
  ports.flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []));

const hostPorts: Check = ({ spec }) => {
  const ports = distinct(containersOf(spec).flatMap(hostPortsOf));
  if (ports.length === 0) return undefined;
  const containers = containerNamesWhere(spec, (container) => hostPortsOf(container).length > 0);
  const use = plural(containers.length, 'uses', 'use');
  return {
    reason: 'hostPort',
    detail: `${formatContainerNames('container', containers)} ${use} ${plural(ports.length, 'hostPort')} ${ports.join(', ')}`,
  };
};

/** Hosts other than the Pod that the kubelet would be sent to. */
function hostsOf({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container): readonly string[] {
  const handlers: readonly (Probe | ProbeHandler | undefined)[] = [
    livenessProbe,
    readinessProbe,
    startupProbe,
    lifecycle?.postStart,
    lifecycle?.preStop,
  ];
  return handlers
    .flatMap((handler) => [
      handler?.httpGet?.host,
      (handler?.tcpSocket as { readonly host?: string } | undefined)?.host,
    ])
    .flatMap((host) => (host ? [host] : []));
}

const probeHosts: Check = ({ spec }) => {
  const hosts = distinct(containersOf(spec).flatMap(hostsOf));
  if (hosts.length === 0) return undefined;
  const containers = distinct(containerNamesWhere(spec, (container) => hostsOf(container).length > 0));
  const use = plural(containers.length, 'uses', 'use');
  return {
    reason: 'probe or lifecycle host',
    detail: `${formatContainerNames('container', containers)} ${use} ${formatContainerNames('probe or lifecycle host', hosts)}`,
  };
};

const privileged: Check = ({ spec }) => {
  const names = containerNamesWhere(spec, (container) => securityContextOf(container).privileged === true);
  return names.length === 0
    ? undefined
    : {
        reason: 'privileged',
        detail: `${formatContainerNames('container', names)} must not set securityContext.privileged=true`,
      };
};

const unmasks = (container: Container) => (securityContextOf(container).procMount ?? 'Default') !== 'Default';

export const maskedProc: Check = ({ spec }) => {
  const bad = containersOf(spec).filter(unmasks);
  if (bad.length === 0) return undefined;
  const types = distinct(bad.map((container) => securityContextOf(container).procMount ?? ''));
  const names = bad.map(({ name }) => name);
  return {
    reason: 'procMount',
    detail: `${formatContainerNames('container', names)} must not set securityContext.procMount to ${quoted(types)}`,
  };
};

const SE_LINUX_TYPES = ['', 'container_t', 'container_init_t', 'container_kvm_t'];

const seLinuxOptions =
  (allowed: readonly string[]): Check =>
  ({ spec }) => {
    const setters = formatOffendingSetters(
      spec,
      ({ seLinuxOptions: { type = '', user, role } = {} }) =>
        !allowed.includes(type) || Boolean(user) || Boolean(role),
    );
    if (setters === '') return undefined;
    const set = [spec, ...containersOf(spec)].map((of) => securityContextOf(of).seLinuxOptions ?? {});
    const types = distinct(set.map(({ type = '' }) => type).filter((type) => !allowed.includes(type)));
    const complaints = [
      ...(types.length > 0 ? [formatContainerNames('type', types)] : []),
      ...(set.some(({ user }) => user) ? ['user may not be set'] : []),
      ...(set.some(({ role }) => role) ? ['role may not be set'] : []),
    ];
    return {
      reason: 'seLinuxOptions',
      detail: `${setters} set forbidden securityContext.seLinuxOptions: ${complaints.join('; ')}`,
    };
  };

const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';

/** Before seccomp had a field it was asked for by annotations. */
const seccompAnnotations: Check = ({ metadata, spec }) => {
  const keys = [SECCOMP_POD, ...containersOf(spec).map(({ name }) => SECCOMP_CONTAINER + name)];
  const bad = keys.flatMap((key) => {
    const value = metadata?.annotations?.[key];
    return value === undefined || /^(runtime\/default$|docker\/default$|localhost\/)/.test(value)
      ? []
      : [`${key}=${goQuote(value)}`];
  });
  return bad.length === 0
    ? undefined
    : {
        reason: 'seccompProfile',
        detail: `forbidden ${plural(distinct(bad).length, 'annotation')} ${distinct(bad).join(', ')}`,
      };
};

const isUnconfined = ({ seccompProfile: profile }: SecurityContext) =>
  profile !== undefined && !isConfined(profile.type);

export const seccompConfined: Check = (pod) => {
  const setters = formatOffendingSetters(pod.spec, isUnconfined);
  if (setters === '') return undefined;
  const types = distinct(profileTypes(pod, 'seccompProfile').filter((type) => !isConfined(type)));
  return {
    reason: 'seccompProfile',
    detail: `${setters} must not set securityContext.seccompProfile.type to ${quoted(types)}`,
  };
};

const SYSCTLS_1_0 = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.ping_group_range',
  'net.ipv4.ip_unprivileged_port_start',
];
const SYSCTLS_1_27 = [...SYSCTLS_1_0, 'net.ipv4.ip_local_reserved_ports'];
const SYSCTLS_1_29 = [
  ...SYSCTLS_1_27,
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
];
const SYSCTLS_1_32 = [...SYSCTLS_1_29, 'net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem'];

const sysctls =
  (allowed: readonly string[]): Check =>
  ({ spec }) => {
    const names = (securityContextOf(spec).sysctls ?? []).map(({ name }) => name);
    const bad = names.filter((name) => !allowed.includes(name));
    return bad.length === 0 ? undefined : { reason: 'forbidden sysctls', detail: bad.join(', ') };
  };

const windowsHostProcess: Check = ({ spec }) => {
  const setters = formatOffendingSetters(spec, ({ windowsOptions }) => windowsOptions?.hostProcess === true);
  return setters === ''
    ? undefined
    : {
        reason: 'hostProcess',
        detail: `${setters} must not set securityContext.windowsOptions.hostProcess=true`,
      };
};

const since1_0 = (check: Check): StandardCheck => ({ versions: [[0, check]] });

export const CAPABILITIES = since1_0(defaultCapabilities);
export const HOST_PATH_VOLUMES = since1_0(hostPathVolumes);
export const PROC_MOUNT: StandardCheck = {
  versions: [
    [0, maskedProc],
    [35, exceptUserNamespaces(maskedProc)],
  ],
};
export const SECCOMP_PROFILE: StandardCheck = {
  versions: [
    [0, seccompAnnotations],
    [19, seccompConfined],
  ],
};

/** In the order of upstream's names for them, in which violations are listed. */
export const BASELINE: readonly StandardCheck[] = [
  since1_0(appArmorProfile),
  CAPABILITIES,
  since1_0(hostNamespaces),
  HOST_PATH_VOLUMES,
  since1_0(hostPorts),
  { versions: [[34, probeHosts]] },
  since1_0(privileged),
  PROC_MOUNT,
  {
    versions: [
      [0, seLinuxOptions(SE_LINUX_TYPES)],
      [31, seLinuxOptions([...SE_LINUX_TYPES, 'container_engine_t'])],
    ],
  },
  SECCOMP_PROFILE,
  {
    versions: [
      [0, sysctls(SYSCTLS_1_0)],
      [27, sysctls(SYSCTLS_1_27)],
      [29, sysctls(SYSCTLS_1_29)],
      [32, sysctls(SYSCTLS_1_32)],
    ],
  },
  since1_0(windowsHostProcess),
];
