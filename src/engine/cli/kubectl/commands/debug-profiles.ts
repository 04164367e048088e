/** What `kubectl debug --profile` adds to the container and the Pod. Models pkg/cmd/debug/profiles.go. */
import { lookupTable } from '../../../../base/lookup.ts';
import type { Container, PodSpec } from '../../../../kube/types/pod.ts';

interface Profile {
  readonly securityContext?: Container['securityContext'];
  /** What the Pod gets when a node is debugged. */
  readonly onNode?: 'namespaces' | 'namespaces and root';
}

const adding = (...add: readonly string[]) => ({ capabilities: { add } });

export const PROFILES: Readonly<Record<string, Profile>> = lookupTable<Profile>({
  legacy: { onNode: 'namespaces and root' },
  general: { securityContext: adding('SYS_PTRACE'), onNode: 'namespaces and root' },
  baseline: {},
  restricted: {
    securityContext: {
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    },
  },
  netadmin: { securityContext: adding('NET_ADMIN', 'NET_RAW'), onNode: 'namespaces' },
  sysadmin: { securityContext: { privileged: true }, onNode: 'namespaces and root' },
});

interface Capabilities {
  readonly add?: readonly string[];
}

/** `baseline` and `restricted` replace a container's security context. The others add to it. */
export function withProfile(container: Container, profile: string): Container {
  const { securityContext: own, ...rest } = container;
  const added = PROFILES[profile]?.securityContext;
  const kept = profile === 'baseline' || profile === 'restricted' ? undefined : own;
  if (kept === undefined) return added ? { ...rest, securityContext: added } : rest;
  const [before, more] = [kept, added].map(
    (context) => context?.['capabilities'] as Capabilities | undefined,
  );
  const capabilities = more && { ...before, add: [...(before?.add ?? []), ...(more.add ?? [])] };
  return { ...rest, securityContext: { ...kept, ...added, ...(capabilities && { capabilities }) } };
}

export function nodeDebugSpec(node: string, plain: Container, profile: string): PodSpec {
  const { onNode } = PROFILES[profile] ?? {};
  const container = profile === 'general' ? plain : withProfile(plain, profile);
  const hasRoot = onNode === 'namespaces and root';
  return {
    containers: [
      hasRoot ? { ...container, volumeMounts: [{ name: 'host-root', mountPath: '/host' }] } : container,
    ],
    nodeName: node,
    restartPolicy: 'Never',
    tolerations: [{ operator: 'Exists' }],
    ...(onNode && { hostNetwork: true, hostPID: true, hostIPC: true }),
    ...(hasRoot && { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] }),
  };
}
