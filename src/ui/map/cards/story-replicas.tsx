/** A control plane card at Story depth that lists its replicas. */
import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useAtPlayhead, useSessionState, useViewState } from '../../session/hooks.ts';
import type { GraphNode } from '../graph/graph-node.ts';
import { partFaultOn } from '../../scene/cluster/model/part-fault.ts';
import { viewStateDetailOf } from '../../scene/cluster/model/view-state-detail.ts';
import { Card } from './card.tsx';
import story from './story-card.module.css';
import css from './story-chips.module.css';
import { usePartFault, useShownPart } from '../../scene/cluster/input/use-part.ts';
import { useSubjectEnds } from './use-subject.ts';

const useBalancer = ({ kind }: GraphNode): PartId =>
  useSessionState(({ roster }) =>
    kind === 'kube-apiserver' ? (roster.find((entry) => entry.kind === 'load-balancer')?.id ?? '') : '',
  );

/** Replicas share one plain card until a lesson step is about one of them, or one has a fault. */
export function useListsReplicas(node: GraphNode): boolean {
  const subjects = useSubjectEnds();
  const balancer = useBalancer(node);
  const hasFault = useAtPlayhead((trace, us) => node.parts.some((part) => partFaultOn(trace, us, part)));
  const isSubject = [balancer, ...node.parts].some((part) => subjects.includes(part));
  return node.kind !== 'etcd' && node.parts.length > 1 && (hasFault || isSubject);
}

export function StoryReplicas({ node }: { readonly node: GraphNode }) {
  const t = useText();
  const shown = useShownPart(node.parts);
  const balancer = useBalancer(node);
  const servers = viewStateDetailOf(useViewState(balancer), 'load-balancer')?.servers;
  const isBalancerHealthy = usePartFault(balancer) === null;
  const states = useAtPlayhead((trace, us) =>
    node.parts
      .map((part) => {
        const fault = partFaultOn(trace, us, part);
        if (fault !== null) return `!${t(`canvas.fault.${fault}`)}`;
        const detail = trace.viewStateAt(part, us)?.detail;
        if (detail?.kind === 'kube-scheduler' || detail?.kind === 'kube-controller-manager')
          return t(detail.leader ? 'canvas.replica.leader' : 'canvas.replica.standby');
        return t('canvas.replica.clients', {
          n: servers?.find(({ id }) => id === part)?.clients.length ?? 0,
        });
      })
      .join('\n'),
  ).split('\n');
  const replicas = node.parts.map((part, index) => ({
    part,
    name: part.slice(part.indexOf('/') + 1),
    state: states[index]?.replace(/^!/, ''),
    hasFault: states[index]?.startsWith('!'),
  }));
  return (
    <Card
      parts={node.parts}
      shown={shown}
      subjects={[node.id]}
      label={`${node.title}: ${replicas.map(({ name, state }) => `${name} ${state}`).join(', ')}`}
      className={`${story.card} ${css.listing}`}
    >
      {balancer !== '' && isBalancerHealthy && (
        <span className={`${css.chip} ${css.balancer}`} data-subject={balancer}>
          <PartIcon kind="load-balancer" size={15} coloured />
          {t('canvas.api.balancer')}
        </span>
      )}
      <strong>
        <PartIcon kind={node.kind} size={20} />
        {node.title}
      </strong>
      <span className={css.row}>
        {replicas.map(({ part, name, state, hasFault }) => (
          <span key={part} className={`${css.chip} ${css.replica}`} data-fault={hasFault} data-subject={part}>
            <b>{name}</b>
            {state}
          </span>
        ))}
      </span>
    </Card>
  );
}
