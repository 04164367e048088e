/** What a node's card has in common on the Story map and the portrait map. */
import type { ComponentProps, ReactNode } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { GraphNode } from '../graph/graph-node.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { mapElementOf } from '../../scene/cluster/model/map-element.ts';
import card from './card.module.css';
import { FaultMark } from './card.tsx';
import { MachineFaultNote } from './machine-fault-note.tsx';
import { type MachineView, useMachine } from './use-machine.ts';
import { useIsCaptionFocus, useIsHighlighted } from '../../scene/cluster/input/use-part.ts';

interface NodeCard {
  readonly machine: MachineView;
  readonly label: string;
  /** Class names for being selected, highlighted or the caption's subject. */
  readonly emphasis: string;
  /** Props of the button that covers the card. */
  readonly button: ComponentProps<'button'> & { readonly 'data-focus': string };
}

/** The kubelet has stopped reporting, but the Node still says Ready. */
export const isStaleReady = ({ silent, node }: MachineView): boolean => silent && node.status === 'ready';

export function useNodeCard(node: GraphNode): NodeCard {
  const t = useText();
  const session = useSession();
  const machine = useMachine(node);
  const key = `nodes/${node.machines[0] ?? ''}`;
  const selected = useSessionState((state) => mapElementOf(state.selection?.id ?? '') === key);
  const lit = useIsHighlighted([key]);
  const spokenOf = useIsCaptionFocus([key, ...node.parts]);
  const label = t('canvas.label.node', {
    name: node.title,
    status: machine.node.word,
    pods: machine.podsInAll,
  });
  return {
    machine,
    label,
    emphasis: [selected && card.selected, lit && card.lit, spokenOf && card.spokenOf]
      .filter(Boolean)
      .join(' '),
    button: {
      tabIndex: -1,
      'aria-pressed': selected,
      'aria-current': spokenOf ? 'step' : undefined,
      'aria-label': label,
      title: isStaleReady(machine) ? t('canvas.node.unmarked') : undefined,
      'data-focus': key,
      ...pointerHandlers(session, { kind: 'object', id: key }, { kind: 'part', id: machine.kubelet }),
    },
  };
}

/** What is wrong with a node; null for a healthy one. */
export function nodeStateOf(t: Translate, machine: MachineView): ReactNode {
  const { kubeletFault, runtimeFault, proxyFault } = machine;
  const fault = kubeletFault ?? runtimeFault ?? proxyFault;
  if (fault && fault !== 'power-off')
    return (
      <span className={card.fault}>
        <PartIcon kind="fault" />
        {t('canvas.story.partFault', {
          part: kubeletFault ? 'kubelet' : runtimeFault ? machine.runtimeName : 'kube-proxy',
          word: t(`canvas.fault.${fault}`),
        })}
      </span>
    );
  return nodeStatusOf(t, machine);
}

/** The same without the faults of the node's components, for a card that marks those itself. */
export function nodeStatusOf(t: Translate, machine: MachineView): ReactNode {
  const { node, kubeletFault, silent } = machine;
  if (kubeletFault === 'power-off') return <FaultMark fault={kubeletFault} />;
  if (silent && !kubeletFault)
    return <StatusGlyph status="unknown" word={t('canvas.pod.unheardShort')} size={18} />;
  if (machine.machineFault) return <MachineFaultNote fault={machine.machineFault} />;
  if (node.unschedulable) return <span className={card.third}>{t('canvas.node.cordoned')}</span>;
  return node.word === '' || node.status === 'ready' ? null : (
    <StatusGlyph status={node.status} word={node.word} size={18} />
  );
}
