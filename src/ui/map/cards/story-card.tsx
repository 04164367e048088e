import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { Card, FaultMark } from './card.tsx';
import type { CardProps } from './card-data.ts';
import css from './story-card.module.css';
import { StoryMachine } from './story-machine.tsx';
import { StoryEtcdMembers } from './story-etcd-members.tsx';
import { usePartFault, useShownPart } from '../../scene/cluster/input/use-part.ts';
import { StoryReplicas, useListsReplicas } from './story-replicas.tsx';

/** One of the big cards of a Story: who it is and what it is for. */
export const StoryCard = memo(function StoryCard(props: CardProps) {
  return props.data.node.kind === 'machine' ? <StoryMachine {...props} /> : <StoryComponent {...props} />;
});

function StoryComponent(props: CardProps) {
  const { kind } = props.data.node;
  if (useListsReplicas(props.data.node)) return <StoryReplicas node={props.data.node} />;
  return kind === 'etcd' ? (
    <StoryEtcdMembers {...props} one={<StoryPart {...props} />} />
  ) : (
    <StoryPart {...props} />
  );
}

function StoryPart({ data }: CardProps) {
  const t = useText();
  const { node } = data;
  const shown = useShownPart(node.parts);
  const fault = usePartFault(shown);
  const does = t(
    `canvas.story.${node.kind as Exclude<typeof node.kind, 'machine' | 'clients' | 'service' | 'browser'>}`,
  );
  const small = node.kind === 'kubectl';
  return (
    <Card
      parts={node.parts}
      shown={shown}
      label={`${node.title}: ${fault ? t(`canvas.fault.${fault}`) : does}`}
      className={small ? `${css.card} ${css.small}` : (css.card ?? '')}
    >
      {!small && (
        <span className={css.tile} data-tile>
          <PartIcon kind={node.kind} size={24} />
        </span>
      )}
      <span className={css.words}>
        <strong>
          {small && <PartIcon kind={node.kind} size={20} />}
          {node.title}
        </strong>
        <span>{fault ? <FaultMark fault={fault} /> : does}</span>
      </span>
    </Card>
  );
}
