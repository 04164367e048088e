import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { STORY_SIZES } from '../graph/sizes.ts';
import { pointerHandlers } from '../pointer-handlers.ts';
import type { PodView } from '../view/pod-view.ts';
import { podChipCapacity } from '../view/story-pod-layout.ts';
import { MachineFaultNote } from './machine-fault-note.tsx';
import { FaultMark } from './card.tsx';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import css from './story-card.module.css';
import { StoryPod } from './story-pod.tsx';
import { type MachineView, useMachine } from './use-machine.ts';
import { useIsHighlighted, useIsCaptionFocus, useCaptionFocus } from './use-part.ts';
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
        data-focus={key}
        {...pointerHandlers(session, { kind: 'object', id: key }, { kind: 'part', id: machine.kubelet })}
      >
        <PartIcon kind="node" size={20} />
        <strong>{data.node.title}</strong>
        {!beside && <State machine={machine} />}
      </button>
      <Place machine={machine} width={beside ? PLACE_BESIDE : PLACE_BELOW} />
    </section>
  );
}

const PLACE_BELOW = STORY_SIZES.machines.width - 30;
const PLACE_BESIDE = 130;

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

function Place({ machine, width }: { readonly machine: MachineView; readonly width: number }) {
  const t = useText();
  const { pods, podsInAll } = machine;
  const room = podChipCapacity(pods, width);
  const first = useFirst(pods, room.named);
  if (pods.length === 0)
    return (
      <div className={`${css.place} ${css.none}`}>
        {podsInAll > 0 ? t('canvas.filter.shown', { n: 0, of: podsInAll }) : t('canvas.node.noPods')}
      </div>
    );
  const more = pods.length - first.length;
  return (
    <div className={css.place}>
      {first.map((pod) => (
        <StoryPod key={pod.key} pod={pod} widthInPx={room.each} />
      ))}
      {more > 0 && (
        <span className={css.more} role="img" aria-label={t('canvas.story.more', { n: more })}>
          +{more}
        </span>
      )}
    </div>
  );
}

const NO_KEYS: readonly string[] = [];

/** Where not all Pods have room: what is spoken of or chosen, then what is not well. */
function useFirst(pods: readonly PodView[], max: number): readonly PodView[] {
  const selected = useSessionState((state) => state.selection?.id ?? '');
  const spokenOf = useCaptionFocus(pods.length > max ? pods.map((pod) => pod.key) : NO_KEYS);
  if (pods.length <= max) return pods;
  const weight = (pod: PodView): number =>
    (pod.key === spokenOf ? 4 : 0) + (pod.key === selected ? 2 : 0) + (pod.status === 'ready' ? 0 : 1);
  const kept = new Set([...pods].sort((one, two) => weight(two) - weight(one)).slice(0, max));
  return pods.filter((pod) => kept.has(pod));
}
