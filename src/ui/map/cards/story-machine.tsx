import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { STORY_SIZES } from '../graph/sizes.ts';
import type { PodArea } from '../view/pod-slots.ts';
import type { CardProps } from './card-data.ts';
import { isStaleReady, nodeStateOf, useNodeCard } from './node-card.tsx';
import { PodSlots } from './pod-slots.tsx';
import css from './story-card.module.css';

/** Below this a node's Pods stand beside its name and not under it. */
const TALL_FROM = 90;
/** Below this its name and its Pods keep closer together. */
const LOOSE_FROM = 110;

/** A node in a Story: its name, and a place for its Pods. All of it is one button; its Pods are buttons on it. */
export function StoryMachine({ data, height = STORY_SIZES.machines.cardHeightMax }: CardProps) {
  const t = useText();
  const { machine, label, emphasis, button } = useNodeCard(data.node);
  const beside = height < TALL_FROM;
  const hasNote = isStaleReady(machine) && height >= LOOSE_FROM;
  const names = [css.machine, beside ? css.beside : height < LOOSE_FROM ? css.tight : '', emphasis];
  return (
    <section className={names.filter(Boolean).join(' ')} aria-label={label}>
      <button type="button" className={css.machineFace} {...button}>
        <PartIcon kind="node" size={20} />
        <strong>{data.node.title}</strong>
        {!beside && nodeStateOf(t, machine)}
      </button>
      <div className={css.place}>
        <PodSlots machine={machine} area={podAreaOf(height, hasNote, machine.pods.length)} />
        {hasNote && <p className={css.note}>{t('canvas.node.stillReady')}</p>}
      </div>
    </section>
  );
}

const NOTE_HEIGHT = 22;

/** Matches `.place` in the style sheet. */
function podAreaOf(cardHeight: number, hasNote: boolean, podCount: number): PodArea {
  const { width } = STORY_SIZES.machines;
  if (cardHeight < TALL_FROM) return { width: width - 126, height: cardHeight - 12, fontSize: 16 };
  const fontSize = podCount <= 1 && cardHeight >= LOOSE_FROM ? 18 : 16;
  const header = cardHeight < LOOSE_FROM ? 34 : 38;
  return { width: width - 20, height: cardHeight - header - 10 - (hasNote ? NOTE_HEIGHT : 0), fontSize };
}
