import { describe, expect, test } from 'vitest';
import type { Container, PodSpec } from '../../../../kube/types/pod.ts';
import type { ObjectMeta } from '../../../../kube/json/value.ts';
import type { Level } from './standard.ts';
import { violationsOf, violationsText } from './violations.ts';

const SAFE: Container = {
  name: 'c',
  securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
};
const SAFE_SPEC: PodSpec = {
  containers: [SAFE],
  securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
};

const against = (level: Level, spec: PodSpec, minor = Infinity, metadata: ObjectMeta = {}) =>
  violationsText(violationsOf({ level, minor }, { metadata, spec }));
const with1 = (container: Partial<Container>): PodSpec => ({ containers: [{ name: 'c', ...container }] });
const secure = (securityContext: object): PodSpec => with1({ securityContext: { ...securityContext } });

test('a Pod that gives up what it can is let in everywhere', () => {
  expect(against('restricted', SAFE_SPEC)).toBe('');
  expect(against('baseline', { containers: [{ name: 'c' }] })).toBe('');
  expect(against('privileged', { ...SAFE_SPEC, hostPID: true })).toBe('');
});

describe('baseline forbids', () => {
  test.each<[string, PodSpec, string]>([
    [
      'capabilities that runtimes do not give',
      {
        containers: [
          { name: 'a', securityContext: { capabilities: { add: ['SYS_TIME', 'CHOWN'] } } },
          { name: 'b', securityContext: { capabilities: { add: ['NET_RAW'] } } },
        ],
      },
      'non-default capabilities (containers "a", "b" must not include "NET_RAW", "SYS_TIME" in securityContext.capabilities.add)',
    ],
    [
      "the node's namespaces",
      { containers: [], hostIPC: true, hostNetwork: true },
      'host namespaces (hostNetwork=true, hostIPC=true)',
    ],
    [
      "the node's files",
      {
        containers: [],
        volumes: [
          { name: 'h', hostPath: { path: '/' } },
          { name: 'e', emptyDir: {} },
        ],
      },
      'hostPath volumes (volume "h")',
    ],
    [
      "the node's ports, sorted as texts",
      with1({
        ports: [
          { containerPort: 1, hostPort: 80 },
          { containerPort: 2, hostPort: 443 },
          { containerPort: 3 },
        ],
      }),
      'hostPort (container "c" uses hostPorts 443, 80)',
    ],
    [
      'probes of other hosts',
      with1({
        livenessProbe: { httpGet: { port: 80, host: '10.0.0.1' } },
        lifecycle: { preStop: { httpGet: { port: 80, host: 'db' } } },
      }),
      'probe or lifecycle host (container "c" uses probe or lifecycle hosts "10.0.0.1", "db")',
    ],
    [
      'privileged containers, those that run first at the front',
      {
        initContainers: [{ name: 'i', securityContext: { privileged: true } }],
        containers: [{ name: 'c', securityContext: { privileged: true } }],
      },
      'privileged (containers "i", "c" must not set securityContext.privileged=true)',
    ],
    [
      'an open /proc',
      secure({ procMount: 'Unmasked' }),
      'procMount (container "c" must not set securityContext.procMount to "Unmasked")',
    ],
    [
      'SELinux types, users and roles of its own',
      {
        containers: [{ name: 'c', securityContext: { seLinuxOptions: { type: 'x', role: 'r' } } }],
        securityContext: { seLinuxOptions: { user: 'u' } },
      },
      'seLinuxOptions (pod and container "c" set forbidden securityContext.seLinuxOptions: type "x"; user may not be set; role may not be set)',
    ],
    [
      'no seccomp',
      secure({ seccompProfile: { type: 'Unconfined' } }),
      'seccompProfile (container "c" must not set securityContext.seccompProfile.type to "Unconfined")',
    ],
    [
      'sysctls that reach beyond the Pod',
      {
        containers: [],
        securityContext: { sysctls: [{ name: 'kernel.msgmax' }, { name: 'net.ipv4.tcp_rmem' }] },
      },
      'forbidden sysctls (kernel.msgmax)',
    ],
    [
      'host processes of Windows',
      { containers: [], securityContext: { windowsOptions: { hostProcess: true } } },
      'hostProcess (pod must not set securityContext.windowsOptions.hostProcess=true)',
    ],
  ])('%s', (_, spec, text) => {
    expect(against('baseline', spec)).toBe(text);
  });

  test('AppArmor switched off, by field or annotation', () => {
    const annotations = { 'container.apparmor.security.beta.kubernetes.io/c': 'unconfined' };
    expect(
      against('baseline', secure({ appArmorProfile: { type: 'Unconfined' } }), Infinity, { annotations }),
    ).toBe(
      'forbidden AppArmor profiles (container "c" and annotation must not set AppArmor profile type to "Unconfined", "container.apparmor.security.beta.kubernetes.io/c="unconfined"")',
    );
  });
});

describe('restricted forbids', () => {
  test('what is merely not given up', () => {
    expect(against('restricted', { containers: [{ name: 'a' }, { name: 'b' }] })).toBe(
      [
        'allowPrivilegeEscalation != false (containers "a", "b" must set securityContext.allowPrivilegeEscalation=false)',
        'unrestricted capabilities (containers "a", "b" must set securityContext.capabilities.drop=["ALL"])',
        'runAsNonRoot != true (pod or containers "a", "b" must set securityContext.runAsNonRoot=true)',
        'seccompProfile (pod or containers "a", "b" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
      ].join(', '),
    );
  });

  test('root, by whoever sets it', () => {
    const spec = {
      ...SAFE_SPEC,
      containers: [{ ...SAFE, securityContext: { ...SAFE.securityContext, runAsNonRoot: false } }],
      securityContext: { ...SAFE_SPEC.securityContext, runAsUser: 0 },
    };
    expect(against('restricted', spec)).toBe(
      'runAsNonRoot != true (container "c" must not set securityContext.runAsNonRoot=false), runAsUser=0 (pod must not set runAsUser=0)',
    );
    expect(against('restricted', { ...spec, hostUsers: false })).toBe('');
    expect(against('restricted', { ...spec, hostUsers: false }, 34)).not.toBe('');
  });

  test('volumes of the node once, not as baseline says it too', () => {
    const volumes = [
      { name: 'h', hostPath: { path: '/' } },
      { name: 'n', nfs: { server: 's', path: '/' } },
    ];
    expect(against('restricted', { ...SAFE_SPEC, volumes })).toBe(
      'restricted volume types (volumes "h", "n" use restricted volume types "hostPath", "nfs")',
    );
  });
});

describe('a standard stays as it was in its version', () => {
  test.each<[Level, number, PodSpec, string]>([
    ['restricted', 7, { containers: [{ name: 'c' }] }, 'runAsNonRoot != true'],
    ['restricted', 21, SAFE_SPEC, ''],
    [
      'baseline',
      26,
      { containers: [], securityContext: { sysctls: [{ name: 'net.ipv4.ip_local_reserved_ports' }] } },
      'forbidden sysctls',
    ],
    ['baseline', 33, with1({ livenessProbe: { httpGet: { port: 80, host: 'db' } } }), ''],
  ])('%s:v1.%i', (level, minor, spec, reasons) => {
    const found = violationsOf({ level, minor }, { spec });
    expect(found.map(({ reason }) => reason).join(', ')).toBe(reasons);
  });

  test('before 1.19 seccomp was an annotation', () => {
    const annotations = { 'seccomp.security.alpha.kubernetes.io/pod': 'unconfined' };
    expect(against('baseline', { containers: [] }, 18, { annotations })).toBe(
      'seccompProfile (forbidden annotation seccomp.security.alpha.kubernetes.io/pod="unconfined")',
    );
    expect(against('baseline', { containers: [] }, 19, { annotations })).toBe('');
  });

  test('from 1.25 on Windows needs not give up what it does not have', () => {
    const spec = {
      containers: [{ name: 'c' }],
      os: { name: 'windows' },
      securityContext: { runAsNonRoot: true },
    };
    expect(against('restricted', spec)).toBe('');
    expect(against('restricted', spec, 24)).toContain('unrestricted capabilities');
  });
});
