/** A container's effective security context. Models pkg/securitycontext and kuberuntime/security_context*.go. */
import type { Container, Pod } from '../../../kube/types/pod.ts';
import type { CriImage, CriSecurityContext } from '../../wires/cri.ts';

interface SharedFields {
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly runAsNonRoot?: boolean;
  readonly seccompProfile?: { readonly localhostProfile?: string };
  readonly appArmorProfile?: { readonly localhostProfile?: string };
}

interface PodSecurityContext extends SharedFields {
  readonly fsGroup?: number;
  readonly fsGroupChangePolicy?: string;
  readonly supplementalGroups?: readonly number[];
  readonly supplementalGroupsPolicy?: string;
  readonly sysctls?: readonly { readonly name: string; readonly value: string }[];
}

interface SecurityContext extends SharedFields {
  readonly privileged?: boolean;
  readonly readOnlyRootFilesystem?: boolean;
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] };
}

export const podSecurityOf = ({ spec }: Pod): PodSecurityContext => spec.securityContext ?? {};

/** The container's settings take precedence over the Pod's. */
export function effectiveSecurityOf(pod: Pod, container: Container): SecurityContext & PodSecurityContext {
  return { ...podSecurityOf(pod), ...container.securityContext };
}

/** Why `runAsNonRoot` forbids the container, if it does. */
function nonRootViolation(runAsUser: number | undefined, imageUser: CriImage['user']): string | undefined {
  if (runAsUser !== undefined)
    return runAsUser === 0 ? "container's runAsUser breaks non-root policy" : undefined;
  if (imageUser === undefined || imageUser === '0')
    return 'container has runAsNonRoot and image will run as root';
  if (imageUser === null || /^\d+$/.test(imageUser)) return undefined;
  return `container has runAsNonRoot and image has non-numeric user (${imageUser}), cannot verify user is non-root`;
}

/** The `nonroot` user of distroless images. */
const ASSUMED_UID = 65_532;

function privilegesOf({
  privileged,
  readOnlyRootFilesystem,
  capabilities,
  sysctls,
}: SecurityContext & PodSecurityContext): CriSecurityContext {
  const firstPort = sysctls?.find(({ name }) => name === 'net.ipv4.ip_unprivileged_port_start')?.value;
  return {
    ...(privileged && { isPrivileged: true }),
    ...(readOnlyRootFilesystem && { isRootReadOnly: true }),
    ...(capabilities?.add && { addCapabilities: capabilities.add }),
    ...(capabilities?.drop && { dropCapabilities: capabilities.drop }),
    ...(firstPort !== undefined && { firstUnprivilegedPort: Number(firstPort) || 0 }),
  };
}

/** A privileged container runs without seccomp and AppArmor. */
function profilesOf({ privileged, seccompProfile, appArmorProfile }: SecurityContext): CriSecurityContext {
  if (privileged) return {};
  const [seccomp, appArmor] = [seccompProfile?.localhostProfile, appArmorProfile?.localhostProfile];
  return {
    ...(seccomp && { seccompProfile: `/var/lib/kubelet/seccomp/${seccomp}` }),
    ...(appArmor && { appArmorProfile: appArmor }),
  };
}

/** What the runtime is told, or the message of a CreateContainerConfigError. */
export function criSecurityOf(
  pod: Pod,
  container: Container,
  imageUser: CriImage['user'],
): { readonly security?: CriSecurityContext } | { readonly error: string } {
  const effective = effectiveSecurityOf(pod, container);
  const { runAsUser, runAsGroup, runAsNonRoot, fsGroup, supplementalGroups = [] } = effective;
  const violation = runAsNonRoot ? nonRootViolation(runAsUser, imageUser) : undefined;
  const { name, namespace, uid } = pod.metadata;
  if (violation !== undefined)
    return { error: `${violation} (pod: "${name}_${namespace}(${uid})", container: ${container.name})` };
  const groups = fsGroup === undefined ? supplementalGroups : [fsGroup, ...supplementalGroups];
  const security: CriSecurityContext = {
    ...(runAsNonRoot &&
      runAsUser === undefined &&
      imageUser === null && { runAsUser: ASSUMED_UID, isUserAssumed: true }),
    ...(runAsUser !== undefined && { runAsUser }),
    ...(runAsGroup !== undefined && { runAsGroup }),
    ...(groups.length > 0 && { supplementalGroups: groups }),
    ...(effective.supplementalGroupsPolicy === 'Strict' && { hasStrictGroups: true }),
    ...privilegesOf(effective),
    ...profilesOf(effective),
  };
  return Object.keys(security).length === 0 ? {} : { security };
}
