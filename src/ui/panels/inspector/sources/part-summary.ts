/** What sets a component apart from its peers at an instant. */
import type { PartId } from '../../../../protocol/ids.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { PartNames } from '../../../narration/part-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { etcdAt } from '../observed/replication.ts';

export interface PartSummary {
  readonly title: string;
  readonly facts: readonly string[];
  readonly isLeader?: boolean;
}

export function partSummaryOf(
  trace: TraceWindow,
  part: PartId,
  us: number,
  { nameOf }: PartNames,
  t: Translate,
): PartSummary {
  const title = nameOf(part);
  const state = trace.viewStateAt(part, us);
  if (state === undefined) return { title, facts: [] };
  // What a component held before its fault says nothing about its work now.
  const fault = partFaultOn(trace, us, part);
  if (fault !== null && fault !== 'slow') return { title, facts: [t('evidence.part.fault')] };
  const { detail, status } = state;
  if (detail.kind === 'etcd') {
    const { role, term, lastIndex: index } = detail;
    const facts = [t(`evidence.role.${role}`, { term }), t('evidence.part.log', { index })];
    return { title, facts, isLeader: role === 'Leader' };
  }
  if (detail.kind === 'kube-apiserver' && detail.etcdEndpoint !== '') {
    const member = nameOf(detail.etcdEndpoint);
    const isLeaderless = etcdAt(trace, detail.etcdEndpoint, us)?.leader === '';
    return {
      title: t('evidence.part.uses', { part: title, member }),
      facts: [
        isLeaderless
          ? t('evidence.part.leaderless', { member })
          : t('evidence.part.watches', { n: detail.watches.length }),
      ],
    };
  }
  if (detail.kind === 'kube-scheduler' || detail.kind === 'kube-controller-manager')
    return {
      title,
      facts: [t(detail.leader ? 'evidence.part.leader' : 'evidence.part.standby')],
      isLeader: detail.leader,
    };
  return { title, facts: [t(`shell.status.${status}`)] };
}
