/** The cards of the portrait map, other than the clients and the Service. */
import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { Card, FaultMark } from './card.tsx';
import type { CardProps } from './card-data.ts';
import { ControlPlaneRequests } from './control-plane-requests.tsx';
import { nodeStateOf, useNodeCard } from './node-card.tsx';
import { PodSlots } from './pod-slots.tsx';
import css from './portrait.module.css';
import { StoryEtcdMembers } from './story-etcd-members.tsx';
import { usePartFault, useShownPart } from '../../scene/cluster/input/use-part.ts';
import { subjectAttribute } from '../../kit/subject.ts';

/** A role with more letters than this needs three lines. */
const SHORT_ROLE_MAX = 20;

export const PortraitCard = memo(function PortraitCard(props: CardProps) {
  const { kind } = props.data.node;
  if (kind === 'machine') return <PortraitMachine {...props} />;
  const part = <PortraitPart {...props} />;
  return kind === 'etcd' ? <StoryEtcdMembers {...props} one={part} /> : part;
});

function PortraitPart({ data: { node, form } }: CardProps) {
  const t = useText();
  const shown = useShownPart(node.parts);
  const fault = usePartFault(shown);
  const isWide = node.kind === 'kube-apiserver';
  const isFolded = isWide && form === 'story-road';
  const title = isFolded ? t('canvas.controlPlane') : node.title;
  const role = t(
    `canvas.story.${node.kind as Exclude<typeof node.kind, 'machine' | 'clients' | 'service' | 'browser'>}`,
  );
  const isWordy = fault !== null || role.length > SHORT_ROLE_MAX;
  const detail = isFolded ? <ControlPlaneRequests isShort /> : <span className={css.role}>{role}</span>;
  return (
    <Card
      parts={node.parts}
      shown={shown}
      label={isFolded ? title : `${title}: ${fault ? t(`canvas.fault.${fault}`) : role}`}
      className={[css.part, isWide ? css.wide : isWordy && css.wordy].filter(Boolean).join(' ')}
    >
      <span className={css.tile} data-tile>
        <PartIcon kind={node.kind} size={16} />
      </span>
      <span className={css.words}>
        <strong>{title}</strong>
        {fault ? <FaultMark fault={fault} /> : detail}
      </span>
    </Card>
  );
}

/** The room that a node's name and border take from its Pods, and that its state takes. */
const NODE_INSET = { width: 8, height: 28, state: 15 } as const;
const ROOMY_SLOT_HEIGHT = 36;

function PortraitMachine({ data: { node }, width = 0, height = 0 }: CardProps) {
  const { machine, label, emphasis, button } = useNodeCard(node);
  const state = nodeStateOf(useText(), machine);
  const room = height - NODE_INSET.height - (state === null ? 0 : NODE_INSET.state);
  const fontSize = room >= machine.pods.length * ROOMY_SLOT_HEIGHT ? 13 : 12;
  const area = { width: width - NODE_INSET.width, height: room, fontSize, isNarrow: true };
  return (
    <section
      className={`${css.node} ${emphasis}`}
      aria-label={label}
      data-subject={subjectAttribute(button['data-focus'], ...node.parts)}
    >
      <button type="button" className={css.nodeButton} {...button}>
        <strong>
          <PartIcon kind="node" size={14} />
          {node.title}
        </strong>
        {state}
      </button>
      <div className={css.pods}>
        <PodSlots machine={machine} area={area} />
      </div>
    </section>
  );
}
