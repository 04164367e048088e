/** Idle CPU and memory usage of well-known programs. */

/** What well-known programs use when nobody asks them anything, as they do on a small cluster. */
export interface Load {
  /** Thousandths of a core. */
  readonly idleInMilliCores: number;
  readonly memoryInBytes: number;
}

const MIB = 2 ** 20;
const load = (idleInMilliCores: number, mebibytes: number): Load => ({
  idleInMilliCores,
  memoryInBytes: mebibytes * MIB,
});

const LOADS = new Map<string, Load>([
  ['kube-apiserver', load(45, 260)],
  ['etcd', load(25, 48)],
  ['kube-controller-manager', load(14, 52)],
  ['kube-scheduler', load(4, 24)],
  ['kube-proxy', load(1, 18)],
  ['coredns', load(2, 17)],
  ['nginx-ingress-controller', load(2, 88)],
  ['metrics-server', load(4, 21)],
  ['prometheus', load(5, 120)],
  ['operator', load(2, 35)],
  ['filebeat', load(5, 70)],
  ['logstash', load(25, 720)],
  ['eswrapper', load(12, 1100)],
  ['headlamp-server', load(1, 45)],
  ['nginx', load(0, 4.5)],
  ['httpd-foreground', load(1, 7)],
  ['apache2-foreground', load(1, 22)],
  ['hpa-example', load(1, 12)],
  ['redis-server', load(2, 4)],
  ['postgres', load(2, 34)],
  ['mysqld', load(6, 410)],
  ['mariadbd', load(2, 95)],
  ['mongod', load(6, 150)],
  ['memcached', load(0, 2)],
  ['rabbitmq-server', load(8, 130)],
  ['shop', load(1, 12)],
  ['node', load(1, 40)],
  ['java', load(3, 190)],
  ['pause', load(0, 0.2)],
]);

const SHELL = load(0, 0.25);
const OTHER = load(1, 8);

/** By the first word that names a known program: scripts that begin one stand before it. A shell by itself takes next to nothing. */
export function loadOf(argv: readonly string[], isShell: boolean): Load {
  if (isShell) return SHELL;
  for (const word of argv) {
    const known = LOADS.get(word.split('/').pop() ?? word);
    if (known !== undefined) return known;
  }
  return OTHER;
}

/** A part of the world that runs in a container: `kube-apiserver/cp-1`, `etcd-1`. */
export function loadOfPart(part: string): Load {
  return LOADS.get(part.split('/')[0] ?? '') ?? LOADS.get(part.replace(/-\d+$/, '')) ?? OTHER;
}
