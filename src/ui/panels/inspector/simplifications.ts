import type { PartKind } from '../../../protocol/ids.ts';
import type { TextCode } from '../../kit/i18n.ts';

/** Something that the model does more simply than the real part. */
export interface Simplification {
  readonly part: PartKind;
  /** What is so here, and how the real one differs. */
  readonly text: TextCode & `simplified.${string}`;
  /** Words of the "left out" section of the part's README: when the model learns it and they go, this entry goes, too. */
  readonly source: string;
  readonly link: string;
}

/** The release that is modelled, and whose documents the links open. */
export const MODELLED_VERSION = 'v1.36';

type Topic<T extends string> = T extends `simplified.${infer Rest}` ? Rest : never;

const entry = (topic: Topic<TextCode>, part: PartKind, source: string, link: string): Simplification => ({
  part,
  text: `simplified.${topic}`,
  source,
  link,
});

export const SIMPLIFICATIONS: readonly Simplification[] = [
  entry('etcd.storage', 'etcd', 'bbolt', 'https://etcd.io/docs/v3.6/learning/persistent-storage-files/'),
  entry(
    'etcd.sizes',
    'etcd',
    'sizes of entries are estimates',
    'https://etcd.io/docs/v3.6/learning/persistent-storage-files/',
  ),
  entry('etcd.leases', 'etcd', 'Lease keep-alives', 'https://etcd.io/docs/v3.6/learning/api/'),
  entry('etcd.watches', 'etcd', 'Unsynced watchers', 'https://etcd.io/docs/v3.6/learning/api/'),
  entry(
    'apiserver.webhooks',
    'kube-apiserver',
    'webhooks',
    'https://v1-36.docs.kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/',
  ),
  entry(
    'apiserver.managedFields',
    'kube-apiserver',
    'managedFields',
    'https://v1-36.docs.kubernetes.io/docs/reference/using-api/server-side-apply/',
  ),
  entry(
    'apiserver.protobuf',
    'kube-apiserver',
    'protobuf',
    'https://v1-36.docs.kubernetes.io/docs/reference/using-api/api-concepts/',
  ),
  entry(
    'apiserver.etcd',
    'kube-apiserver',
    'Balancing over etcd members',
    'https://v1-36.docs.kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  ),
  entry(
    'scheduler.devices',
    'kube-scheduler',
    'DynamicResources',
    'https://v1-36.docs.kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/',
  ),
  entry(
    'controllers.others',
    'kube-controller-manager',
    'all other controllers',
    'https://v1-36.docs.kubernetes.io/docs/concepts/architecture/controller/',
  ),
  entry(
    'controllers.provisioner',
    'kube-controller-manager',
    'own Pods',
    'https://v1-36.docs.kubernetes.io/docs/concepts/storage/dynamic-provisioning/',
  ),
  entry(
    'controllers.tokens',
    'kube-controller-manager',
    'token',
    'https://v1-36.docs.kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/',
  ),
  entry(
    'kubelet.eviction',
    'kubelet',
    'eviction on PID pressure',
    'https://v1-36.docs.kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/',
  ),
  entry(
    'kubelet.securityContext',
    'kubelet',
    'seccomp, AppArmor, SELinux',
    'https://v1-36.docs.kubernetes.io/docs/tasks/configure-pod-container/security-context/',
  ),
  entry(
    'kubelet.volumes',
    'kubelet',
    'CSI drivers',
    'https://v1-36.docs.kubernetes.io/docs/concepts/storage/volumes/',
  ),
  entry(
    'kubelet.probes',
    'kubelet',
    'Repeats of a probe',
    'https://v1-36.docs.kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/',
  ),
  entry(
    'runtime.layers',
    'runtime',
    'layers shared',
    'https://v1-36.docs.kubernetes.io/docs/concepts/containers/images/',
  ),
  entry(
    'runtime.programs',
    'runtime',
    'real programs',
    'https://v1-36.docs.kubernetes.io/docs/concepts/containers/',
  ),
  entry(
    'runtime.cpu',
    'runtime',
    'cgroup CPU throttling',
    'https://v1-36.docs.kubernetes.io/docs/concepts/configuration/manage-resources-containers/',
  ),
  entry(
    'kubectl.commands',
    'kubectl',
    'Other commands',
    'https://v1-36.docs.kubernetes.io/docs/reference/kubectl/',
  ),
  entry(
    'kernel.segments',
    'node-kernel',
    'sequence numbers and acknowledgements',
    'https://v1-36.docs.kubernetes.io/docs/concepts/cluster-administration/networking/',
  ),
  entry(
    'kernel.tunnels',
    'node-kernel',
    'encapsulation',
    'https://v1-36.docs.kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/',
  ),
  entry(
    'proxy.metrics',
    'kube-proxy',
    'Metrics that cannot be derived from the current state',
    'https://v1-36.docs.kubernetes.io/docs/reference/networking/virtual-ips/',
  ),
  entry(
    'proxy.conntrack',
    'kube-proxy',
    'stale conntrack entries',
    'https://v1-36.docs.kubernetes.io/docs/reference/networking/virtual-ips/',
  ),
  entry(
    'dns.plugins',
    'coredns',
    'all other plugins',
    'https://v1-36.docs.kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/',
  ),
  entry(
    'agent.policies',
    'network-agent',
    'AdminNetworkPolicy',
    'https://v1-36.docs.kubernetes.io/docs/concepts/services-networking/network-policies/',
  ),
  entry(
    'ingress.workers',
    'ingress',
    'more than one worker',
    'https://v1-36.docs.kubernetes.io/docs/concepts/services-networking/ingress-controllers/',
  ),
  entry(
    'process.threads',
    'process',
    'threads and workers',
    'https://v1-36.docs.kubernetes.io/docs/concepts/containers/',
  ),
  entry(
    'process.tls',
    'process',
    'TLS',
    'https://v1-36.docs.kubernetes.io/docs/concepts/services-networking/ingress/',
  ),
];

export const simplificationsOf = (part: PartKind): readonly Simplification[] =>
  SIMPLIFICATIONS.filter((simplification) => simplification.part === part);
