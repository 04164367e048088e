/** A one-line summary of the etcd cluster: members, term and revision. */
import { etcdMembershipOf } from '../../../protocol/etcd-membership.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';

/** `three members, term 3, revision 1052`: what is true of the cluster as a whole, from the member that has come furthest. */
export function useEtcdClusterSummary(): string {
  const t = useText();
  const roster = useSessionState((s) => s.roster);
  const members = roster.filter((part) => part.kind === 'etcd');
  const line = useAtPlayhead((trace, us) => {
    let term = 0;
    let revision = 0;
    for (const member of members) {
      const detail = trace.viewStateAt(member.id, us)?.detail;
      if (detail?.kind !== 'etcd') continue;
      term = Math.max(term, detail.term);
      revision = Math.max(revision, detail.revision);
    }
    const ids = members.map(({ id }) => id);
    const { voters, learners } = etcdMembershipOf(ids, (id) => trace.viewStateAt(id, us));
    return `${term} ${revision} ${voters.length + learners.length}`;
  });
  const [term = '', revision = '', count] = line.split(' ');
  if (term === '0') return t('xray.etcd.noneRunning');
  return t('xray.etcd.line', { members: Number(count), term, revision });
}
