/** The Outcome of a node that returns after its Pods were replaced elsewhere. */
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { podVariablesOf } from '../backlog.ts';
import type { Change } from '../node-reactions.ts';
import { isTaintEvicted, replacementsOf } from '../pods.ts';
import { podsAt, type Site } from './site.ts';
import { keysOf, nodeKeyOf, Script, type Step } from './stage.ts';

/** When each of the node's Pods was evicted, which was before the repair. */
const evictionsOf = ({ trace, pods }: Site): readonly Change<Pod>[] =>
  pods.flatMap(({ key, object: pod }) => {
    const eviction = trace.objectHistory(key).find(({ object }) => {
      const version = (object ?? undefined) as Pod | undefined;
      return version?.metadata.uid === pod.metadata.uid && isTaintEvicted(version);
    });
    return eviction ? { key, atUs: eviction.atUs, before: pod, after: pod } : [];
  });

/** None unless a replacement runs on another node. */
export function returnSteps(site: Site, atUs: number): readonly Step[] {
  const { trace, node } = site;
  const elsewhere = podsAt(trace, atUs)
    .filter(({ object }) => object.spec.nodeName !== node && isPodReady(object))
    .map(({ key, object }) => ({ key, atUs, before: object, after: object }));
  const replacements = replacementsOf(site, evictionsOf(site), elsewhere);
  if (replacements.length === 0) return [];
  const script = new Script(site);
  const keys = keysOf(replacements);
  const stage = {
    records: [nodeKeyOf(node), ...keys],
    featured: { keys, tag: script.label('stays') },
  };
  const { node: other, ...variables } = podVariablesOf(replacements);
  const params = { ...variables, ...(other !== undefined && { other }) };
  return [script.step('stayed', ['outcome', atUs], stage, ['stayed', 'good'], params)];
}
