/** The components of a node on its Story card. They appear only while they matter. */
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { GraphNode } from '../graph/graph-node.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { stepActorsAt } from '../../scene/cluster/model/caption-focus.ts';
import { LINKED_CHIP_GAP, type NodeChip, type NodeChips } from '../view/node-chips.ts';
import { type PartFault, partFaultOn } from '../../scene/cluster/model/part-fault.ts';
import { componentOf } from '../../scene/cluster/model/map-element.ts';
import card from './card.module.css';
import css from './story-chips.module.css';
import type { MachineView } from './use-machine.ts';

interface Chip extends NodeChip {
  readonly kind: string;
  readonly hasFault: boolean;
}

export function useNodeChips(node: GraphNode, machine: MachineView): readonly Chip[] {
  const t = useText();
  const session = useSession();
  const roster = useSessionState((state) => state.roster);
  const { subjects = [], linked = [] } = machine.emphasis;
  // Strings, so that the card renders only when they change.
  const faults = useAtPlayhead((trace, us) => node.parts.map((part) => partFaultOn(trace, us, part)).join());
  const acting = useAtPlayhead((_, us) =>
    [machine.kubelet, machine.proxy].filter((part) => stepActorsAt(session, us).includes(part)).join(),
  );
  return node.parts.flatMap((part, index) => {
    const fault = faults.split(',')[index] as PartFault | '';
    // The node itself says that it has no power.
    const hasFault = fault !== '' && fault !== 'power-off';
    const isRequired = hasFault || subjects.includes(part);
    if (!isRequired && !acting.split(',').includes(part)) return [];
    const kind = roster.find(({ id }) => id === part)?.kind ?? '';
    const name = kind === 'runtime' ? machine.runtimeName : componentOf(part);
    const text = hasFault
      ? t('canvas.story.partFault', { part: name, word: t(`canvas.fault.${fault}`) })
      : name;
    return [{ part, kind, text, hasFault, isRequired, isLinked: linked.includes(part) }];
  });
}

export function NodeChipRow({ chips, rows, isRoomy }: NodeChips<Chip>) {
  const t = useText();
  const session = useSession();
  const selected = useSessionState((state) => state.selection?.id);
  const gap =
    chips.filter(({ isLinked }) => isLinked).length > 1 ? { columnGap: LINKED_CHIP_GAP } : undefined;
  return (
    <div className={rows === 0 ? css.inHeader : css.row} style={gap} data-roomy={isRoomy}>
      {chips.map(({ part, kind, text, hasFault }) => (
        <button
          key={part}
          type="button"
          tabIndex={-1}
          className={selected === part ? `${css.chip} ${card.selected}` : css.chip}
          aria-label={t('canvas.label.part', { name: text, part })}
          aria-pressed={selected === part}
          data-fault={hasFault}
          data-focus={`part:${part}`}
          data-subject={part}
          {...pointerHandlers(session, { kind: 'part', id: part }, { kind: 'part', id: part })}
        >
          {isRoomy && <PartIcon kind={hasFault ? 'fault' : kind} size={15} coloured={!hasFault} />}
          {text}
        </button>
      ))}
    </div>
  );
}
