import type { Node, NodeProps } from '@xyflow/react';
import type { MachineForm } from '../graph/layout.ts';
import type { MapForm } from '../graph/model.ts';
import type { GraphNode } from '../graph/graph-node.ts';

/** What a card gets from the layout; live state it reads itself, by the ids of its parts. */
export interface CardData extends Record<string, unknown> {
  readonly node: GraphNode;
  readonly form: MapForm;
  readonly machineForm: MachineForm;
  readonly isLow: boolean;
}

export type CardNode = Node<CardData, 'card'>;
export type CardProps = NodeProps<CardNode>;
