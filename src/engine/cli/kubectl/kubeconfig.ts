/** Which context holds for a line, and which server it leads to. Models client-go tools/clientcmd/client_config.go. */
import type { Kubeconfig, KubectlConfig } from './types.ts';

/** Where the API of a world with one cluster answers. */
export const SERVER = '127.0.0.1:6443';

/** `--context=east`, `--context east`: what a line names before `--`, which ends kubectl's own flags. Empty if it leaves that to the file. */
export function namedContextOf(words: readonly string[]): string {
  const end = words.indexOf('--');
  const own = end < 0 ? words : words.slice(0, end);
  const at = own.findLastIndex((word) => word === '--context' || word.startsWith('--context='));
  if (at < 0) return '';
  const word = own[at] as string;
  return word === '--context' ? (own[at + 1] ?? '') : word.slice('--context='.length);
}

/** `198.18.1.1:6443`; undefined where the context is not there or names no cluster that is. */
export function serverOf(words: readonly string[], config: Kubeconfig): string | undefined {
  const { contexts, clusters, currentContext } = config;
  const name = namedContextOf(words) || currentContext;
  const cluster = contexts.find((context) => context.name === name)?.cluster;
  return clusters.find((one) => one.name === cluster)?.server.replace('https://', '');
}

/** The admin's kubeconfig, as kubeadm writes it. With several clusters, it has a context for each. */
export function kubeconfigOf({ user = 'kubernetes-admin', contexts }: KubectlConfig): Kubeconfig {
  if (contexts !== undefined)
    return {
      currentContext: contexts[0]?.name ?? '',
      contexts: contexts.map(({ name }) => ({ name, cluster: name, user: `${name}-admin`, namespace: '' })),
      clusters: contexts.map(({ name, server }) => ({ name, server: `https://${server}` })),
      users: contexts.map(({ name }) => ({ name: `${name}-admin`, isAdministrator: true })),
    };
  const cluster = 'kubernetes';
  const name = `${user}@${cluster}`;
  return {
    currentContext: name,
    contexts: [{ name, cluster, user, namespace: '' }],
    clusters: [{ name: cluster, server: `https://${SERVER}` }],
    users: [{ name: user, isAdministrator: true }],
  };
}
