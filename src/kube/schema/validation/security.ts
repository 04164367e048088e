/** Models validation of the security contexts of Pods and containers. */
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  tooLongValue,
  unsupportedValue,
  type FieldError,
} from '../../api/field-error.ts';
import type { Container, PodSpec } from '../../types/pod.ts';
import type { JsonObject } from '../../json/value.ts';
import { validateOneOf } from './primitives.ts';
import { validateRelativePath } from './volume.ts';

const ID_MAX = 2_147_483_647;
const PROFILE_TYPES = ['Localhost', 'RuntimeDefault', 'Unconfined'];

const NOT_PRIVILEGED = 'disallowed by cluster policy';

/** Whether an error is there only because the server was started without `--allow-privileged`. */
export const isPrivilegedDisallowedError = ({ message }: FieldError) =>
  message === `Forbidden: ${NOT_PRIVILEGED}`;

function validateId(id: unknown, field: string, out: FieldError[]): void {
  if (typeof id === 'number' && (id < 0 || id > ID_MAX))
    out.push(invalidValue(field, id, `must be between 0 and ${ID_MAX}, inclusive`));
}

function validateIds(context: JsonObject, names: readonly string[], field: string, out: FieldError[]): void {
  for (const name of names) validateId(context[name], `${field}.${name}`, out);
}

interface Profile {
  readonly type?: string;
  readonly localhostProfile?: string;
}

/** Where the profile lies on the node: only one of the node's own has such a path, and needs it. */
function validateProfilePath(profile: Profile, isSeccomp: boolean, field: string, out: FieldError[]): void {
  const { type = '', localhostProfile: path } = profile;
  const kind = isSeccomp ? 'seccomp' : 'AppArmor';
  const must = `must be set when ${kind} type is Localhost`;
  if (type !== 'Localhost') {
    if (path !== undefined && (isSeccomp || PROFILE_TYPES.includes(type)))
      out.push(
        invalidValue(
          field,
          isSeccomp ? { Type: type, LocalhostProfile: path } : path,
          `can only be set when ${kind} type is Localhost`,
        ),
      );
  } else if (path === undefined) out.push(requiredValue(field, must));
  else if (isSeccomp) validateRelativePath(path, field, out);
  else if (path.trim() !== path) out.push(invalidValue(field, path, 'must not be padded with whitespace'));
  else if (path === '') out.push(requiredValue(field, must));
  if (!isSeccomp && (path?.length ?? 0) > 4095) out.push(tooLongValue(field, 4095));
}

function validateProfile(
  profile: Profile | undefined,
  kind: 'seccomp' | 'AppArmor',
  field: string,
  out: FieldError[],
): void {
  if (!profile) return;
  const { type = '' } = profile;
  if (type === '') {
    const owner = kind === 'seccomp' ? 'seccompProfile' : 'appArmorProfile';
    out.push(requiredValue(`${field}.type`, `type is required when ${owner} is set`));
  } else if (!PROFILE_TYPES.includes(type)) out.push(unsupportedValue(`${field}.type`, type, PROFILE_TYPES));
  validateProfilePath(profile, kind === 'seccomp', `${field}.localhostProfile`, out);
}

/** Upstream prints the Go struct of the whole context, with all its names. */
function shownContext(context: JsonObject): JsonObject {
  const capabilities = context['capabilities'] as { add?: unknown; drop?: unknown } | undefined;
  const value = (name: string) => context[name] ?? null;
  return {
    Capabilities: capabilities ? { Add: capabilities.add ?? null, Drop: capabilities.drop ?? null } : null,
    Privileged: value('privileged'),
    SELinuxOptions: value('seLinuxOptions'),
    WindowsOptions: value('windowsOptions'),
    RunAsUser: value('runAsUser'),
    RunAsGroup: value('runAsGroup'),
    RunAsNonRoot: value('runAsNonRoot'),
    ReadOnlyRootFilesystem: value('readOnlyRootFilesystem'),
    AllowPrivilegeEscalation: value('allowPrivilegeEscalation'),
    ProcMount: value('procMount'),
    SeccompProfile: value('seccompProfile'),
    AppArmorProfile: value('appArmorProfile'),
  };
}

/** Models ValidateSecurityContext. `hostUsers`: the Pod has no user namespace of its own. */
export function validateContainerSecurity(
  container: Container,
  hostUsers: boolean,
  field: string,
  out: FieldError[],
): void {
  const context = container.securityContext;
  if (!context) return;
  const privileged = context['privileged'] === true;
  const procMount = context['procMount'] as string | undefined;
  if (privileged) out.push(forbiddenValue(`${field}.privileged`, NOT_PRIVILEGED));
  validateIds(context, ['runAsUser', 'runAsGroup'], field, out);
  validateOneOf(procMount, ['Default', 'Unmasked'], `${field}.procMount`, out);
  if (hostUsers && procMount === 'Unmasked')
    out.push(invalidValue(`${field}.procMount`, procMount, '`hostUsers` must be false to use `Unmasked`'));
  validateProfile(
    context['seccompProfile'] as Profile | undefined,
    'seccomp',
    `${field}.seccompProfile`,
    out,
  );
  const added = (context['capabilities'] as { add?: readonly string[] } | undefined)?.add ?? [];
  const cannot = 'cannot set `allowPrivilegeEscalation` to false and';
  if (context['allowPrivilegeEscalation'] === false) {
    if (privileged) out.push(invalidValue(field, shownContext(context), `${cannot} \`privileged\` to true`));
    if (added.includes('CAP_SYS_ADMIN'))
      out.push(invalidValue(field, shownContext(context), `${cannot} \`capabilities.Add\` CAP_SYS_ADMIN`));
  }
  validateProfile(
    context['appArmorProfile'] as Profile | undefined,
    'AppArmor',
    `${field}.appArmorProfile`,
    out,
  );
}

const SYSCTL = '([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const SYSCTL_MAX = 253;
const IPC = /^(kernel[./](shm|msg|sem)|fs[./]mqueue[./])/;

function validateSysctls(spec: PodSpec, context: JsonObject, field: string, out: FieldError[]): void {
  const names: string[] = [];
  for (const [i, { name = '' }] of ((context['sysctls'] ?? []) as readonly { name?: string }[]).entries()) {
    const at = `${field}.sysctls[${i}].name`;
    if (name === '') out.push(requiredValue(at));
    else if (name.length > SYSCTL_MAX || !new RegExp(`^${SYSCTL}$`).test(name))
      out.push(
        invalidValue(at, name, `must have at most ${SYSCTL_MAX} characters and match regex ^${SYSCTL}$`),
      );
    else if (names.includes(name)) out.push(duplicateValue(at, name));
    names.push(name);
    if (spec.hostNetwork === true && /^net[./]/.test(name))
      out.push(invalidValue(at, name, "may not be specified when 'hostNetwork' is true"));
    else if (spec.hostIPC === true && IPC.test(name))
      out.push(invalidValue(at, name, "may not be specified when 'hostIPC' is true"));
  }
}

/** Models validatePodSpecSecurityContext. */
export function validatePodSecurity(spec: PodSpec, field: string, out: FieldError[]): void {
  const context = (spec.securityContext ?? {}) as JsonObject;
  validateIds(context, ['fsGroup', 'runAsUser', 'runAsGroup'], field, out);
  const groups = (context['supplementalGroups'] ?? []) as readonly number[];
  groups.forEach((id, i) => validateId(id, `${field}.supplementalGroups[${i}]`, out));
  if (spec['shareProcessNamespace'] === true && spec.hostPID === true)
    out.push(
      invalidValue(
        `${field}.shareProcessNamespace`,
        true,
        'ShareProcessNamespace and HostPID cannot both be enabled',
      ),
    );
  validateSysctls(spec, context, field, out);
  const word = (name: string, words: readonly string[]) =>
    validateOneOf(context[name] as string | undefined, words, `${field}.${name}`, out);
  word('fsGroupChangePolicy', ['Always', 'OnRootMismatch']);
  validateProfile(
    context['seccompProfile'] as Profile | undefined,
    'seccomp',
    `${field}.seccompProfile`,
    out,
  );
  validateProfile(
    context['appArmorProfile'] as Profile | undefined,
    'AppArmor',
    `${field}.appArmorProfile`,
    out,
  );
  word('supplementalGroupsPolicy', ['Merge', 'Strict']);
  word('seLinuxChangePolicy', ['MountOption', 'Recursive']);
}
