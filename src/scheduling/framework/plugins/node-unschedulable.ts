import type { Pod } from '../../../kube/types/pod.ts';
import type { FilterPlugin } from '../framework.ts';
import { tolerates } from './tolerations.ts';

const UNSCHEDULABLE = { resolvable: false, reasons: ['node(s) were unschedulable'] };
const TAINT = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

function toleratesCordon({ spec }: Pod): boolean {
  return (spec.tolerations ?? []).some((toleration) => tolerates(toleration, TAINT));
}

/** Models plugins/nodeunschedulable node_unschedulable.go. */
export const nodeUnschedulable: FilterPlugin = {
  name: 'NodeUnschedulable',
  prepare: ({ pod }) => {
    const tolerated = toleratesCordon(pod);
    return {
      signature: String(tolerated),
      check: ({ isUnschedulable }) => (!isUnschedulable || tolerated ? null : UNSCHEDULABLE),
    };
  },
  mayHelp: (_pod, event) => {
    if (event.on === 'itself')
      return event.old.spec.tolerations !== event.now.spec.tolerations && toleratesCordon(event.now);
    if (event.on !== 'node' || !event.now || event.now.spec.unschedulable) return false;
    return event.old === null || event.old.spec.unschedulable === true;
  },
};
