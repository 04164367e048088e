/** The identity and privileges of a container's processes. Models containerd's internal/cri/opts and pkg/oci. */
import type { Account, CatalogueImage } from '../../os/catalogue.ts';
import type { Credentials } from '../../os/files/file-system.ts';
import type { CriContainerSpec, CriSecurityContext } from '../../wires/cri.ts';
import { ALL_CAPABILITIES } from './kernel-files.ts';
import { accountsOf, groupsOf } from './known-images/image-files.ts';
import type { RuntimeConfig } from './types.ts';

type Runtime = RuntimeConfig['name'];

const CRI_O_CAPABILITIES =
  'CHOWN DAC_OVERRIDE FSETID FOWNER SETGID SETUID SETPCAP NET_BIND_SERVICE KILL'.split(' ');
const DEFAULT_CAPABILITIES = [
  ...CRI_O_CAPABILITIES,
  ...'MKNOD NET_RAW SETFCAP SYS_CHROOT AUDIT_WRITE'.split(' '),
];

/** `ALL` is applied first, so `drop: [ALL]` with `add: [CHOWN]` leaves CHOWN. Otherwise `drop` wins. */
export function capabilitiesOf(security: CriSecurityContext, runtime: Runtime): readonly string[] {
  if (security.isPrivileged) return ALL_CAPABILITIES;
  const defaults = runtime === 'cri-o' ? CRI_O_CAPABILITIES : DEFAULT_CAPABILITIES;
  if (!security.addCapabilities?.length && !security.dropCapabilities?.length) return defaults;
  const upperCase = (names: readonly string[] = []) => names.map((name) => name.toUpperCase());
  const [added, dropped] = [upperCase(security.addCapabilities), upperCase(security.dropCapabilities)];
  const base = dropped.includes('ALL') ? [] : added.includes('ALL') ? ALL_CAPABILITIES : defaults;
  return [...new Set([...base, ...added])].filter((name) => name !== 'ALL' && !dropped.includes(name));
}

/** The container's entry in /etc/passwd. A user that has none gets group 0 and the home directory `/`. */
function accountOf({ security }: CriContainerSpec, image: CatalogueImage | undefined): Account {
  const user = String(security?.runAsUser ?? image?.user ?? 0);
  const found = accountsOf(image).find(({ name, uid }) => name === user || String(uid) === user);
  return found ?? { name: '', uid: Number(user), gid: 0, home: '/' };
}

export function credentialsOf(
  spec: CriContainerSpec,
  image: CatalogueImage | undefined,
  runtime: Runtime,
): Credentials {
  const { security = {} } = spec;
  const { uid, gid: defaultGid } = accountOf(spec, image);
  const gid = security.runAsGroup ?? defaultGid;
  const fromImage = security.hasStrictGroups ? [] : groupsOf(image, uid);
  const groups = [...new Set([gid, ...fromImage, ...(security.supplementalGroups ?? [])])].sort(
    (a, b) => a - b,
  );
  // Kubernetes sets no ambient capabilities, so `add` gives nothing to a user other than root.
  return { uid, gid, groups, capabilities: uid === 0 ? capabilitiesOf(security, runtime) : [] };
}

const PRIVILEGED_PORTS_END = 1024;

/** containerd 2 and Docker let any user bind any port, except on the node's network. CRI-O does not. */
export function firstUnprivilegedPortOf(
  { security }: CriContainerSpec,
  isHostNetwork: boolean,
  runtime: Runtime,
): number {
  return security?.firstUnprivilegedPort ?? (isHostNetwork || runtime === 'cri-o' ? PRIVILEGED_PORTS_END : 0);
}

/** Adds the image's variables and working directory, and the user's home directory. */
export function withImageDefaults(
  spec: CriContainerSpec,
  image: CatalogueImage | undefined,
): CriContainerSpec {
  const { home } = accountOf(spec, image);
  const defaults = Object.entries({ ...image?.env, ...(home !== '/root' && { HOME: home }) });
  const workingDir = spec.workingDir ?? image?.workingDir;
  if (defaults.length === 0 && workingDir === spec.workingDir) return spec;
  const unset = defaults.filter(([name]) => !spec.env.some(([own]) => own === name));
  return { ...spec, env: [...unset, ...spec.env], ...(workingDir !== undefined && { workingDir }) };
}
