/** Explains that an unreachable node counts as Ready until its grace period ends. */
import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead } from '../../session/hooks.ts';
import { isStaleReady } from '../view/stale-ready.ts';
import css from './story-card.module.css';

export type UnreachableNoteNode = Node<
  { readonly machines: readonly { readonly name: string; readonly kubelet: PartId }[] },
  'note'
>;

/** Says that a node which nobody hears still counts as Ready, until its time is over. */
export const UnreachableNote = memo(function SilentNote({ data }: NodeProps<UnreachableNoteNode>) {
  const t = useText();
  const unmarked = useAtPlayhead((trace, us) =>
    data.machines.some(({ name, kubelet }) => isStaleReady(trace, us, name, kubelet)),
  );
  return unmarked ? <p className={css.note}>{t('canvas.node.unmarked')}</p> : null;
});
