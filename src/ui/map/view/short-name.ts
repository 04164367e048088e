import type { PodView } from './pod-view.ts';

/** For two lines: `coredns-589f44dc88-8lxyz` is `coredns-589f44dc88` and `8lxyz`; a name of one word has no tail. */
export function splitNameSuffix(name: string): { readonly head: string; readonly tail: string } {
  const at = name.lastIndexOf('-');
  return at <= 0 ? { head: name, tail: '' } : { head: name.slice(0, at), tail: name.slice(at + 1) };
}

/** On its node a static Pod needs no node's name behind its own: `etcd-cp-1` is `etcd` there. */
export function nameOnNode({ name, owner }: Pick<PodView, 'name' | 'owner'>): string {
  const [kind, node = ''] = owner.split('/');
  return kind === 'Node' && name.endsWith(`-${node}`) ? name.slice(0, -node.length - 1) : name;
}
