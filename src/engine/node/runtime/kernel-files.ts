/** The files in /proc and /sys that describe a container's security context, its limits and its mounts. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { Credentials } from '../../os/files/file-system.ts';
import type { CriContainerSpec } from '../../wires/cri.ts';

/** Linux's capabilities, in the order of their bits. */
export const ALL_CAPABILITIES: readonly string[] =
  `CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE
  NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT
  SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP
  MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE`.split(
    /\s+/,
  );

const maskOf = memoizeByIdentity((names: readonly string[]) =>
  ALL_CAPABILITIES.reduce((mask, name, bit) => (names.includes(name) ? mask + 2 ** bit : mask), 0)
    .toString(16)
    .padStart(16, '0'),
);
const EMPTY_MASK = maskOf([]);

const CPU_PERIOD_IN_US = 100_000;

/** The kubelet keeps these volumes in memory. */
const IN_MEMORY = /kubernetes\.io~(?:secret|projected|downward-api)\//;

function mountTableOf({ mounts = [], security }: CriContainerSpec): string {
  const mode = (isReadOnly = false) => (isReadOnly ? 'ro' : 'rw');
  const volumes = mounts.map(({ containerPath, hostPath, readOnly, capacityInBytes }) =>
    capacityInBytes !== undefined || IN_MEMORY.test(hostPath)
      ? `tmpfs ${containerPath} tmpfs ${mode(readOnly)}`
      : `/dev/sda1 ${containerPath} ext4 ${mode(readOnly)}`,
  );
  const lines = [`overlay / overlay ${mode(security?.isRootReadOnly)}`, 'proc /proc proc rw', ...volumes];
  return `${lines.map((line) => `${line},relatime 0 0\n`).join('')}(Kube Orrery: the runtime's other mounts, and further options, are not simulated)\n`;
}

/** `bounding` is the set that root would have. */
export function kernelFilesOf(
  spec: CriContainerSpec,
  { uid, gid, groups, capabilities = [] }: Credentials,
  bounding: readonly string[],
): readonly (readonly [string, string])[] {
  const { memoryLimitInBytes, cpuLimitInCores } = spec;
  const mounts = mountTableOf(spec);
  const effective = maskOf(capabilities);
  const status = [
    'Pid:\t1',
    `Uid:${`\t${uid}`.repeat(4)}`,
    `Gid:${`\t${gid}`.repeat(4)}`,
    `Groups:\t${groups.join(' ')}`,
    `CapInh:\t${EMPTY_MASK}`,
    `CapPrm:\t${effective}`,
    `CapEff:\t${effective}`,
    `CapBnd:\t${maskOf(bounding)}`,
    `CapAmb:\t${EMPTY_MASK}`,
    '(Kube Orrery: other fields, such as NoNewPrivs, Seccomp and VmRSS, are not simulated)\n',
  ].join('\n');
  return [
    ['/proc/1/status', status],
    ['/proc/self/status', status.replace('Pid:\t1', 'Pid:\t29')],
    ...['/proc/mounts', '/proc/1/mounts', '/proc/self/mounts'].map((path) => [path, mounts] as const),
    ['/sys/fs/cgroup/memory.max', `${memoryLimitInBytes || 'max'}\n`],
    [
      '/sys/fs/cgroup/cpu.max',
      `${cpuLimitInCores ? Math.round(cpuLimitInCores * CPU_PERIOD_IN_US) : 'max'} ${CPU_PERIOD_IN_US}\n`,
    ],
  ];
}
