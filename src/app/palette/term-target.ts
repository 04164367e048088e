/** Finds the part or object that a glossary term refers to in the current world. */
import type { RosterEntry } from '../../protocol/update.ts';
import type { Session } from '../../ui/session/session.ts';
import type { Selection } from '../../ui/session/state.ts';

/** Terms that name a kind of object, with the prefix of its keys. */
const OBJECTS: Readonly<Record<string, string>> = {
  service: 'services/',
  'cluster-ip': 'services/',
  'node-port': 'services/',
  endpoint: 'endpointslices.discovery.k8s.io/',
  ingress: 'ingresses.networking.k8s.io/',
};

/** Terms for what happens inside a component, with its kind. */
const INSIDE: Readonly<Record<string, string>> = {
  iptables: 'node-kernel',
  ipvs: 'node-kernel',
  nftables: 'node-kernel',
  conntrack: 'node-kernel',
  dnat: 'node-kernel',
  masquerade: 'node-kernel',
  packet: 'node-kernel',
  netlink: 'kube-proxy',
  ssh: 'kubelet',
  crictl: 'runtime',
  etcdctl: 'etcd',
};

/** Someone who looks for a Service means one of their own. */
const isUserObject = (key: string) => !/\/(?:kubernetes|kube-dns)(?:-|$)/.test(key);

/** What to select for a term, or undefined if the cluster has nothing of that kind. */
export function targetOfTerm(
  word: string,
  roster: readonly RosterEntry[],
  { trace, playhead }: Pick<Session, 'trace' | 'playhead'>,
): Selection | undefined {
  const prefix = OBJECTS[word];
  if (prefix !== undefined) {
    const keys = trace.objectsAt(playhead.us, prefix).map(({ key }) => key);
    const id = keys.find(isUserObject) ?? keys[0];
    return id === undefined ? undefined : { kind: 'object', id };
  }
  const kind = INSIDE[word] ?? word.replace(/^part\./, '');
  const part = roster.find((entry) => entry.kind === kind);
  return part && { kind: 'part', id: part.id };
}
