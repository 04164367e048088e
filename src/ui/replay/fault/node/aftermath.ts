/** The Outcome of a lost node, where "its Pods are evicted and replaced" is not the whole truth. */
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import { isConditionTrue } from '../../../../kube/pods/pod-status.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { isUnschedulable } from '../../../cluster-model/objects/effect.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { type Change, changedCountOf, changesOf, matching } from '../node-reactions.ts';
import { replacementsOf } from '../pods.ts';
import { nodeChangesOf, podChangesOf, SETTLE_IN_US } from './changes.ts';
import type { Site } from './site.ts';
import { keysOf, nodeKeyOf, Script, type Step } from './stage.ts';

/** By then, the node controller has looked at all nodes again, and has updated their taints. */
const MONITOR_PASSES_IN_US = 15 * SECOND_IN_US;

/** The replacements for which the scheduler has found no node by the end. */
function unplacedOf(site: Site, lost: readonly Change<Pod>[]): readonly Change<Pod>[] {
  const waiting = matching(changesOf<Pod>(site, 'pods/'), (pod) => pod !== undefined && isUnschedulable(pod));
  return replacementsOf(site, lost, waiting).filter(({ key }) => {
    const pod = site.trace.objectAt(key, site.endUs)?.object as Pod | undefined;
    return pod !== undefined && isUnschedulable(pod);
  });
}

/** If no node is Ready, the node controller suspects its own connection, and evicts nothing. */
function isFullDisruption({ trace }: Site, us: number): boolean {
  const nodes = trace.objectsAt(us, 'nodes/').map(({ object }) => object as Node);
  const evicts = ({ spec }: Node) => spec?.taints?.some(({ effect }) => effect === 'NoExecute') === true;
  return nodes.every((node) => !isConditionTrue(node.status, 'Ready') && !evicts(node));
}

/** `afterUs` is the instant of the step before it. */
export function aftermathSteps(site: Site, afterUs: number): readonly Step[] {
  const { pods, node } = site;
  const [script, { deleted, removed, lost }] = [new Script(site), podChangesOf(site)];
  const when = (changes: readonly Change<unknown>[]) =>
    ['outcome', Math.max(afterUs, ...changes.map(({ atUs }) => atUs)) + SETTLE_IN_US] as const;
  const stageOf = (changes: readonly Change<Pod>[]) => ({
    records: [nodeKeyOf(node), ...keysOf(changes)],
    written: keysOf(changes),
  });
  const { gone, unknown } = nodeChangesOf(site);
  if (gone) {
    const stage = { records: [gone.key, ...keysOf(pods)], written: [gone.key, ...keysOf(removed)] };
    return [script.step('unregistered', when([gone, ...removed]), stage, ['unregistered', 'good'])];
  }
  const haltedUs = Math.min(site.endUs, afterUs + MONITOR_PASSES_IN_US);
  if (
    unknown &&
    deleted.length === 0 &&
    isFullDisruption(site, haltedUs) &&
    isFullDisruption(site, site.endUs)
  ) {
    const stage = {
      records: [nodeKeyOf(node), ...keysOf(pods)],
      controller: { name: script.label('node-controller'), note: script.note('no-evictions', 'warning') },
    };
    return [script.step('all-lost', ['outcome', haltedUs], stage, ['all-lost', 'bad'])];
  }
  const unplaced = unplacedOf(site, lost);
  if (unplaced.length > 0) {
    const stage = { ...stageOf([...lost, ...unplaced]), scheduler: script.note('no-fit', 'warning') };
    return [
      script.step('unplaced', when(unplaced), stage, ['unplaced', 'warning'], {
        n: changedCountOf(unplaced),
      }),
    ];
  }
  const bare = lost.filter(({ after }) => after && !controllerOf(after));
  if (bare.length > 0)
    return [
      script.step('unowned', when(bare), stageOf(bare), ['unowned', 'bad'], { n: changedCountOf(bare) }),
    ];
  const ended = [...deleted, ...removed];
  const isEmptied = pods.length > 0 && lost.length === 0 && keysOf(ended).length === pods.length;
  return unknown && isEmptied
    ? [script.step('emptied', when(ended), stageOf(ended), ['not-ready', 'warning'])]
    : [];
}
