/** Which context applies to a line, and which server it leads to. Models client-go tools/clientcmd/client_config.go. */
import { KUBECONFIG } from '../../../protocol/kubeconfig.ts';
import type { Kubeconfig, KubeconfigContext, KubeconfigEntry } from './types.ts';

/** Where the API of a world with one cluster answers. */
export const SERVER: string = KUBECONFIG.server;

export const KUBECONFIG_PATH = '/root/.kube/config';

/** The value of a global flag such as `--context=east`, before the line is parsed. Empty if it is not given. */
export function globalFlagOf(words: readonly string[], name: string): string {
  const end = words.indexOf('--');
  const own = end < 0 ? words : words.slice(0, end);
  const at = own.findLastIndex((word) => word === `--${name}` || word.startsWith(`--${name}=`));
  if (at < 0) return '';
  const word = own[at] as string;
  return word === `--${name}` ? (own[at + 1] ?? '') : word.slice(name.length + 3);
}

export function contextOf(words: readonly string[], config: Kubeconfig): KubeconfigContext | undefined {
  const name = globalFlagOf(words, 'context') || config.currentContext;
  return config.contexts.find((context) => context.name === name);
}

/** A text field of a cluster or a user. Empty if it is not set. */
export function fieldOf(entry: KubeconfigEntry | undefined, field: string): string {
  const value = entry?.fields[field];
  return typeof value === 'string' ? value : '';
}

/** `198.18.1.1:6443`; undefined if the context or its cluster does not exist. */
export function serverOf(words: readonly string[], config: Kubeconfig): string | undefined {
  const name = contextOf(words, config)?.cluster;
  const cluster = config.clusters.find((one) => one.name === name);
  return fieldOf(cluster, 'server').replace(/^https?:\/\/|\/$/g, '') || undefined;
}
