import { printedPodStatus } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { podGlyph } from '../../widgets/objects/pod-glyph.ts';
import { hasProblem, type PodRecord } from './motion.ts';

export function podRecordOf(pod: Pod): PodRecord {
  const printed = printedPodStatus(pod).status;
  const record = {
    node: pod.spec.nodeName ?? '',
    status: printed,
    glyph: podGlyph(printed, pod),
  };
  return hasProblem(record) ? record : { ...record, status: pod.status?.phase ?? 'Pending' };
}
