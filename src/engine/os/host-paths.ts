/** The paths that exist on every node: those of a Debian machine set up with kubeadm. */
import type { HostPathType } from '../wires/cri.ts';

export const NODE_OS_RELEASE = 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\n';

const DIRECTORIES = `
  /bin /boot /dev/disk /dev/mapper /dev/pts /dev/shm /etc/ca-certificates /etc/cni/net.d /etc/default
  /etc/kubernetes/manifests /etc/kubernetes/pki/etcd /etc/modprobe.d /etc/ssh /etc/ssl/certs /etc/sysctl.d
  /etc/systemd/system /home /lib/modules /lib/systemd /lib64 /media /mnt /opt/cni/bin /proc/net /proc/sys/kernel
  /proc/sys/net /root /run/lock /run/log/journal /run/netns /run/systemd /run/udev /sbin /srv /sys/class/net
  /sys/devices /sys/fs/bpf /sys/fs/cgroup /sys/kernel/debug /sys/kernel/security /sys/kernel/tracing /tmp /usr/bin
  /usr/lib/modules /usr/libexec/kubernetes /usr/local/bin /usr/local/share/ca-certificates /usr/sbin
  /usr/share/ca-certificates /usr/share/zoneinfo /usr/src /var/cache /var/lib/cni /var/lib/etcd
  /var/lib/kubelet/device-plugins /var/lib/kubelet/pki /var/lib/kubelet/plugins /var/lib/kubelet/plugins_registry
  /var/lib/kubelet/pod-resources /var/lib/kubelet/pods /var/log/containers /var/log/journal /var/log/pods /var/tmp`;

const FILES = `
  /etc/group /etc/hostname /etc/hosts /etc/kubernetes/controller-manager.conf /etc/kubernetes/kubelet.conf
  /etc/kubernetes/pki/ca.crt /etc/kubernetes/scheduler.conf /etc/localtime /etc/machine-id /etc/os-release
  /etc/passwd /etc/resolv.conf /etc/shadow /etc/ssl/certs/ca-certificates.crt /etc/timezone /run/xtables.lock
  /var/lib/kubelet/config.yaml`;

const CHARACTER_DEVICES =
  '/dev/fuse /dev/kmsg /dev/net/tun /dev/null /dev/random /dev/tty /dev/urandom /dev/zero';

/** The sockets and the data directory of each runtime, by its name in `containerRuntimeVersion`. */
const RUNTIMES = {
  containerd: ['/run/containerd/containerd.sock', '/etc/containerd /var/lib/containerd'],
  docker: [
    '/run/containerd/containerd.sock /run/cri-dockerd.sock /run/docker.sock',
    '/etc/docker /var/lib/docker/containers',
  ],
  'cri-o': ['/run/crio/crio.sock', '/etc/crio /var/lib/containers'],
} as const;

function tableOf([sockets, directories]: readonly [string, string]): ReadonlyMap<string, HostPathType> {
  const table = new Map<string, HostPathType>([['/', 'Directory']]);
  const add = (type: HostPathType, paths: string) => {
    for (const path of paths.trim().split(/\s+/)) {
      table.set(path, type);
      for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1))
        table.set(path.slice(0, end), 'Directory');
    }
  };
  add('Directory', `${DIRECTORIES} ${directories}`);
  add('File', FILES);
  add('CharDevice', CHARACTER_DEVICES);
  add('BlockDevice', '/dev/sda /dev/sda1');
  add('Socket', `${sockets} /run/dbus/system_bus_socket /var/lib/kubelet/pod-resources/kubelet.sock`);
  return table;
}

const TABLES = new Map(Object.entries(RUNTIMES).map(([name, paths]) => [name, tableOf(paths)]));

const NONE: ReadonlyMap<string, HostPathType> = new Map();

export const standardHostPaths = (runtime = 'containerd'): ReadonlyMap<string, HostPathType> =>
  TABLES.get(runtime) ?? NONE;

/** The type of a path that every node with this runtime has. /var/run is a link to /run. */
export function standardHostPathType(path: string, runtime?: string): HostPathType | undefined {
  return standardHostPaths(runtime).get(path.replace(/^\/var\/run(?=\/|$)/, '/run'));
}
