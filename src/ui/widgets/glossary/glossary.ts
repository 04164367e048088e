/** The glossary terms, with their definitions and aliases. */
import type { Translate } from '../../kit/i18n.ts';

/** `words.<id>` is its definition, and `words.<id>.also` lists its search keywords. */
export interface GlossaryTerm {
  readonly id: string;
  /** As Kubernetes writes it, the same in every language. */
  readonly name: string;
}

const TERMS: readonly (readonly [id: string, name: string])[] = [
  ['part.kubectl', 'kubectl'],
  ['part.kube-apiserver', 'kube-apiserver'],
  ['part.etcd', 'etcd'],
  ['part.kube-scheduler', 'kube-scheduler'],
  ['part.kube-controller-manager', 'kube-controller-manager'],
  ['part.kubelet', 'kubelet'],
  ['part.runtime', 'containerd'],
  ['part.kube-proxy', 'kube-proxy'],
  ['part.coredns', 'CoreDNS'],
  ['part.network-agent', 'network agent'],
  ['part.node-kernel', 'kernel'],
  ['part.process', 'process'],
  ['part.clients', 'Clients'],
  ['part.karmada-controller-manager', 'karmada-controller-manager'],
  ['part.karmada-scheduler', 'karmada-scheduler'],
  ['node', 'Node'],
  ['pod', 'Pod'],
  ['deployment', 'Deployment'],
  ['replicaset', 'ReplicaSet'],
  ['replicas', 'replicas'],
  ['event', 'Event'],
  ['namespace', 'Namespace'],
  ['lease', 'lease'],
  ['watch', 'watch'],
  ['informer', 'informer'],
  ['controller', 'controller'],
  ['spec', 'spec'],
  ['status', 'status'],
  ['stage.authentication', 'authentication'],
  ['stage.audit', 'audit'],
  ['stage.priority-and-fairness', 'priority and fairness'],
  ['stage.authorization', 'authorization'],
  ['stage.decode-and-default', 'defaulting'],
  ['stage.mutating-admission', 'admission'],
  ['stage.validation', 'validation'],
  ['stage.registry', 'registry'],
  ['raft', 'Raft'],
  ['leader', 'leader'],
  ['term', 'term'],
  ['wal', 'WAL'],
  ['fsync', 'on disk'],
  ['commit', 'committed'],
  ['revision', 'revision'],
  ['resource-version', 'resourceVersion'],
  ['snapshot', 'snapshot'],
  ['cri', 'CRI'],
  ['sandbox', 'sandbox'],
  ['image', 'image'],
  ['filter', 'Filter'],
  ['score', 'Score'],
  ['binding', 'binding'],
  ['taint', 'taint'],
  ['request', 'request'],
  ['pending', 'Pending'],
  ['running', 'Running'],
  ['back-off', 'back-off'],
  ['conflict', 'conflict'],
  ['service', 'Service'],
  ['cluster-ip', 'ClusterIP'],
  ['node-port', 'NodePort'],
  ['endpoint', 'endpoint'],
  ['iptables', 'iptables'],
  ['ipvs', 'IPVS'],
  ['nftables', 'nftables'],
  ['conntrack', 'conntrack'],
  ['dnat', 'DNAT'],
  ['masquerade', 'masquerade'],
  ['netlink', 'netlink'],
  ['packet', 'packet'],
  ['syscall', 'system call'],
  ['ingress', 'Ingress'],
  ['docker', 'Docker'],
  ['ssh', 'ssh'],
  ['crictl', 'crictl'],
  ['etcdctl', 'etcdctl'],
  ['dashboard', 'Dashboard'],
  ['prometheus', 'Prometheus'],
  ['service-monitor', 'ServiceMonitor'],
  ['elk', 'ELK'],
  ['node-lifecycle', 'NotReady'],
  ['garbage-collector', 'garbage collection'],
  ['statefulset', 'StatefulSet'],
  ['daemonset', 'DaemonSet'],
  ['job', 'Job'],
  ['volume', 'PersistentVolume'],
  ['helm', 'Helm'],
  ['federation', 'federation'],
];

export const glossaryTerms: readonly GlossaryTerm[] = TERMS.map(([id, name]) => ({ id, name }));

export const definitionOf = (t: Translate, word: GlossaryTerm): string => t.say({ code: `words.${word.id}` });

/** A leading `~` marks an alias that is only for searching, because it means something else as a label. */
const markedAliasesOf = (t: Translate, word: GlossaryTerm): readonly string[] =>
  t.say({ code: `words.${word.id}.also` }).split(' ');

/** The search keywords of a term. */
export const aliasesOf = (t: Translate, word: GlossaryTerm): readonly string[] =>
  markedAliasesOf(t, word).map((alias) => alias.replace(/^~/, ''));

/** What a label on the page may say for a word: short names on cards, and phrases of several words. */
const LABELS: Readonly<Record<string, string>> = {
  authn: 'stage.authentication',
  authz: 'stage.authorization',
  'flow control': 'stage.priority-and-fairness',
  'decode, default': 'stage.decode-and-default',
  mutate: 'stage.mutating-admission',
  admit: 'stage.mutating-admission',
  validate: 'stage.validation',
  scheduler: 'part.kube-scheduler',
  'controller-manager': 'part.kube-controller-manager',
  'on disk': 'fsync',
  node: 'node',
  follower: 'leader',
  crashloopbackoff: 'back-off',
  imagepullbackoff: 'back-off',
  errimagepull: 'image',
  containercreating: 'pending',
  containers: 'pod',
  images: 'image',
  sandboxes: 'sandbox',
};

const plain = (text: string) =>
  text
    .trim()
    .replace(/[:：…]$/, '')
    .toLowerCase();

/** Finds the word that a short text on the page names; undefined for all other text. */
export function createTermFinder(t: Translate): (text: string) => GlossaryTerm | undefined {
  const byId = new Map(glossaryTerms.map((word) => [word.id, word]));
  const byText = new Map<string, GlossaryTerm>();
  for (const word of glossaryTerms) {
    byText.set(plain(word.name), word);
    byText.set(`${plain(word.name)}s`, word);
    // Chinese names stand alone in the catalogs; English aliases are everyday words.
    for (const alias of markedAliasesOf(t, word))
      if (!alias.startsWith('~') && /\p{Script=Han}/u.test(alias)) byText.set(alias, word);
  }
  for (const [label, id] of Object.entries(LABELS)) {
    const word = byId.get(id);
    if (word !== undefined) byText.set(label, word);
  }
  return (text) => byText.get(plain(text));
}
