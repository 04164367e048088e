import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { STORY_SIZES } from '../graph/sizes.ts';
import { pointerHandlers } from '../pointer-handlers.ts';
import type { PodArea } from '../view/pod-slots.ts';
import { MachineFaultNote } from './machine-fault-note.tsx';
import { FaultMark } from './card.tsx';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import css from './story-card.module.css';
import { PodSlots } from './pod-slots.tsx';
import { type MachineView, useMachine } from './use-machine.ts';
import { useIsHighlighted, useIsCaptionFocus } from './use-part.ts';
import { mapElementOf } from '../view/map-element.ts';

/** Below this a node's Pods stand beside its name and not under it. */
const TALL_FROM = 90;
/** Below this its name and its Pods keep closer together. */
const LOOSE_FROM = 110;

/** A node in a Story: its name, and a place for its Pods. All of it is one button; its Pods are buttons on it. */
export function StoryMachine({ data, height = STORY_SIZES.machines.cardHeightMax }: CardProps) {
  const t = useText();
  const session = useSession();
  const machine = useMachine(data.node);
  const key = `nodes/${data.node.machines[0] ?? ''}`;
  const selected = useSessionState((state) => mapElementOf(state.selection?.id ?? '') === key);
  const lit = useIsHighlighted([key]);
  const spokenOf = useIsCaptionFocus([key, ...data.node.parts]);
  const beside = height < TALL_FROM;
  const isStaleReady = machine.silent && machine.node.status === 'ready';
  const hasNote = isStaleReady && height >= LOOSE_FROM;
  const names = [
    css.machine,
    beside ? css.beside : height < LOOSE_FROM ? css.tight : '',
    selected ? card.selected : '',
    lit ? card.lit : '',
    spokenOf ? card.spokenOf : '',
  ];
  const label = t('canvas.label.node', {
    name: data.node.title,
    status: machine.node.word,
    pods: machine.podsInAll,
  });
  return (
    <section className={names.filter(Boolean).join(' ')} aria-label={label}>
      <button
        type="button"
        tabIndex={-1}
        className={css.machineFace}
        aria-pressed={selected}
        aria-current={spokenOf ? 'step' : undefined}
        aria-label={label}
        title={isStaleReady ? t('canvas.node.unmarked') : undefined}
        data-focus={key}
        {...pointerHandlers(session, { kind: 'object', id: key }, { kind: 'part', id: machine.kubelet })}
      >
        <PartIcon kind="node" size={20} />
        <strong>{data.node.title}</strong>
        {!beside && <State machine={machine} />}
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

/** What is wrong with a node; a well one says nothing. */
function State({ machine }: { readonly machine: MachineView }) {
  const t = useText();
  const { node, kubeletFault, runtimeFault, silent } = machine;
  const fault = kubeletFault ?? runtimeFault;
  if (fault === 'power-off') return <FaultMark fault={fault} />;
  if (fault)
    return (
      <span className={card.fault}>
        <PartIcon kind="fault" />
        {t('canvas.story.partFault', {
          part: kubeletFault ? 'kubelet' : machine.runtimeName,
          word: t(`canvas.fault.${fault}`),
        })}
      </span>
    );
  if (silent) return <StatusGlyph status="unknown" word={t('canvas.pod.unheardShort')} size={18} />;
  if (machine.machineFault) return <MachineFaultNote fault={machine.machineFault} />;
  if (node.unschedulable) return <span className={css.third}>{t('canvas.node.cordoned')}</span>;
  return node.word === '' || node.status === 'ready' ? null : (
    <StatusGlyph status={node.status} word={node.word} size={18} />
  );
}
