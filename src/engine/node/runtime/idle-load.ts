/** Idle CPU and memory usage of well-known programs. */
import { type Catalogue, idleLoad, type Load } from '../../os/catalogue.ts';

const LOADS = new Map<string, Load>([
  ['kube-apiserver', idleLoad(45, 260)],
  ['etcd', idleLoad(25, 48)],
  ['kube-controller-manager', idleLoad(14, 52)],
  ['kube-scheduler', idleLoad(4, 24)],
  ['kube-proxy', idleLoad(1, 18)],
  ['nginx', idleLoad(0, 4.5)],
  ['httpd-foreground', idleLoad(1, 7)],
  ['apache2-foreground', idleLoad(1, 22)],
  ['hpa-example', idleLoad(1, 12)],
  ['redis-server', idleLoad(2, 4)],
  ['postgres', idleLoad(2, 34)],
  ['mysqld', idleLoad(6, 410)],
  ['mariadbd', idleLoad(2, 95)],
  ['mongod', idleLoad(6, 150)],
  ['memcached', idleLoad(0, 2)],
  ['rabbitmq-server', idleLoad(8, 130)],
  ['shop', idleLoad(1, 12)],
  ['node', idleLoad(1, 40)],
  ['java', idleLoad(3, 190)],
  ['pause', idleLoad(0, 0.2)],
]);

const SHELL = idleLoad(0, 0.25);
const OTHER = idleLoad(1, 8);

/** Uses the first argument that names a known program, since an entrypoint script may come before it. */
export function loadOf(catalogue: Catalogue, argv: readonly string[], isShell: boolean): Load {
  if (isShell) return SHELL;
  for (const word of argv) {
    const binary = word.split('/').pop() ?? word;
    const known = catalogue.programs.get(binary)?.idle ?? LOADS.get(binary);
    if (known !== undefined) return known;
  }
  return OTHER;
}

/** A part of the world that runs in a container: `kube-apiserver/cp-1`, `etcd-1`. */
export function loadOfPart(part: string): Load {
  return LOADS.get(part.split('/')[0] ?? '') ?? LOADS.get(part.replace(/-\d+$/, '')) ?? OTHER;
}
