/** The programs that a machine has, one line each. */
import { lookupTable } from '../../../base/lookup.ts';
import type { Wire } from '../../../protocol/ids.ts';
import { crictl } from './crictl/crictl.ts';
import { ctr } from './ctr.ts';
import { iptables, iptablesSave, ipvsadm, nft } from './netfilter-tools.ts';
import { date, hostname, journalctl, ps, systemctl, uname, whoami } from './system.ts';
import { etcdctl } from './etcdctl/etcdctl.ts';
import { etcdutl } from './etcdctl/etcdutl.ts';
import { docker } from './docker.ts';
import { cat, cd, cp, ls, mv, pwd, rm, succeed, tee } from './files.ts';
import { fail, type Program } from './program.ts';

interface Installed {
  readonly run: Program;
  /** On which wires it asks its neighbours; none for a program that only looks at the machine itself. */
  readonly wires?: readonly Wire[];
}

const PROGRAMS: Readonly<Record<string, Installed>> = lookupTable({
  cat: { run: cat },
  cd: { run: cd },
  cp: { run: cp },
  ls: { run: ls },
  mv: { run: mv },
  pwd: { run: pwd },
  rm: { run: rm },
  tee: { run: tee },
  true: { run: succeed },
  ctr: { run: ctr, wires: ['cri', 'task'] },
  date: { run: date },
  hostname: { run: hostname },
  iptables: { run: iptables, wires: ['netlink'] },
  'iptables-save': { run: iptablesSave, wires: ['netlink'] },
  ipvsadm: { run: ipvsadm, wires: ['netlink'] },
  journalctl: { run: journalctl },
  nft: { run: nft, wires: ['netlink'] },
  ps: { run: ps },
  systemctl: { run: systemctl },
  uname: { run: uname },
  whoami: { run: whoami },
  etcdctl: { run: etcdctl, wires: ['etcd'] },
  etcdutl: { run: etcdutl },
  crictl: { run: crictl, wires: ['cri'] },
  docker: { run: docker, wires: ['docker'] },
});

const nameOf = (command: string): string => command.split('/').pop() ?? '';
const installed = (command: string): Installed | undefined =>
  Object.hasOwn(PROGRAMS, nameOf(command)) ? PROGRAMS[nameOf(command)] : undefined;

/** What a shell says of a word that is no program. */
const missing = (command: string): Program =>
  function* notFound() {
    return yield* fail(`bash: ${command}: command not found`, 127);
  };

export const programOf = (command: string): Program => installed(command)?.run ?? missing(command);
export const wiresOf = (command: string): readonly Wire[] => installed(command)?.wires ?? [];
