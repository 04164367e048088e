import type { ReactNode } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { STORY_SIZES } from '../graph/sizes.ts';
import { CHIP_ROW_HEIGHT, placeChips } from '../view/node-chips.ts';
import type { PodArea } from '../view/pod-slots.ts';
import type { CardProps } from './card-data.ts';
import { isStaleReady, nodeStatusOf, useNodeCard } from './node-card.tsx';
import { NodeChipRow, useNodeChips } from './node-chips.tsx';
import { NodeFactLabel } from './node-fact-label.tsx';
import { PodSlots } from './pod-slots.tsx';
import css from './story-card.module.css';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import type { MachineView } from './use-machine.ts';

/** On a lower card the Pods are beside the node's name. */
const TALL_FROM = 90;
/** A lower card has less padding. */
const LOOSE_FROM = 110;
const NOTE_HEIGHT = 22;
const POD_ROW_HEIGHT = 20;

/** The room right of a node's icon and name. */
const headerWidthOf = (name: string): number => STORY_SIZES.machines.width - 54 - name.length * 11;

/** What the cluster believes about a node whose header shows that it is down. */
function noteOf(t: Translate, machine: MachineView): ReactNode {
  const { node, kubeletFault } = machine;
  if (isStaleReady(machine)) return t('canvas.node.stillReady');
  return kubeletFault === 'power-off' && node.word !== '' ? (
    <StatusGlyph status={node.status} word={node.word} size={16} />
  ) : null;
}

/** A node at Story depth. The whole card is one button, with buttons for its Pods and components on top. */
export function StoryMachine({ data, height = STORY_SIZES.machines.cardHeightMax }: CardProps) {
  const t = useText();
  const { machine, label, emphasis, button } = useNodeCard(data.node);
  const beside = height < TALL_FROM;
  const status = beside ? null : nodeStatusOf(t, machine);
  const area = podAreaOf(height, machine.pods.length);
  const headerWidth = beside || status !== null ? 0 : headerWidthOf(data.node.title);
  const chips = placeChips(useNodeChips(data.node, machine), headerWidth, area.width);
  const note = noteOf(t, machine);
  const hasNote = note !== null && height >= LOOSE_FROM && chips.rows === 0;
  const taken = hasNote ? NOTE_HEIGHT : chips.rows * CHIP_ROW_HEIGHT;
  const names = [css.machine, beside ? css.beside : height < LOOSE_FROM ? css.tight : '', emphasis];
  return (
    <section
      className={names.filter(Boolean).join(' ')}
      aria-label={label}
      data-subject={button['data-focus']}
    >
      <button type="button" className={css.machineFace} {...button}>
        <PartIcon kind="node" size={20} />
        <strong>{data.node.title}</strong>
        {status}
      </button>
      {status === null && !beside && <NodeFactLabel node={data.node.title} />}
      {chips.rows === 0 && <NodeChipRow {...chips} />}
      <div className={css.place}>
        {chips.rows > 0 && <NodeChipRow {...chips} />}
        <PodSlots
          machine={machine}
          area={{ ...area, height: Math.max(POD_ROW_HEIGHT, area.height - taken) }}
        />
        {hasNote && <p className={css.note}>{note}</p>}
      </div>
    </section>
  );
}

/** Matches `.place` in the style sheet, inside the wider border of a highlighted card. */
function podAreaOf(cardHeight: number, podCount: number): PodArea {
  const { width } = STORY_SIZES.machines;
  if (cardHeight < TALL_FROM) return { width: width - 128, height: cardHeight - 12, fontSize: 16 };
  const fontSize = podCount <= 1 && cardHeight >= LOOSE_FROM ? 18 : 16;
  const header = cardHeight < LOOSE_FROM ? 34 : 38;
  return { width: width - 22, height: cardHeight - header - 10, fontSize };
}
