import { useStore } from '@xyflow/react';
import type { CSSProperties } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { legibleAt } from '../view/legible.ts';
import { mapElementOf } from '../../scene/cluster/model/map-element.ts';
import {
  arrangePods,
  halfOf,
  type PodArea,
  type PodSlot,
  SLOT_GAP,
  type SlotSize,
  slotText,
} from '../view/pod-slots.ts';
import { type PodView, shortStatus } from '../../scene/cluster/model/pod-view.ts';
import { useIsRequestTarget } from '../view/request-target.ts';
import card from './card.module.css';
import css from './pod-slots.module.css';
import { podStatusLabel } from '../../scene/cluster/model/pod-status-label.ts';
import { type MachineView } from './use-machine.ts';
import { useSecondsUntil } from '../../scene/cluster/input/use-pods.ts';
import { useIsCaptionFocus, useIsHighlighted } from '../../scene/cluster/input/use-part.ts';
import { usePodSubject } from './use-subject.ts';

interface PodSlotsProps {
  readonly machine: MachineView;
  readonly area: PodArea;
  /** Enlarges the text when the map is zoomed out, at the cost of slots. */
  readonly keepsLegible?: boolean;
}

/** The Pods on a node's card. */
export function PodSlots({ machine, area, keepsLegible = false }: PodSlotsProps) {
  const t = useText();
  const session = useSession();
  const textSize = useSessionState((state) => state.textSize);
  const fontSize = useStore(({ transform }) =>
    keepsLegible ? Math.max(area.fontSize, legibleAt(transform[2], textSize)) : area.fontSize,
  );
  const { pods, podsInAll, emphasis } = machine;
  const style = { height: area.height, fontSize, gap: SLOT_GAP };
  if (pods.length === 0)
    return (
      <div className={css.none} style={style}>
        {podsInAll > 0 ? t('canvas.filter.shown', { n: 0, of: podsInAll }) : t('canvas.node.noPods')}
      </div>
    );
  const { slots, size, hidden } = arrangePods(pods, { ...area, fontSize }, emphasis);
  const [next] = hidden;
  const more = t('canvas.story.more', { n: hidden.length });
  const counter = next !== undefined && (
    <button
      type="button"
      tabIndex={-1}
      className={css.more}
      aria-label={more}
      title={[...new Set(hidden.map(({ app }) => app.name))].join(', ')}
      data-focus={`more:${machine.kubelet}`}
      onClick={(event) => {
        event.stopPropagation();
        // Selecting pins a Pod, so repeated clicks go through all of them.
        const selected = session.state.selection?.id ?? '';
        const keys = hidden.map(({ key }) => key).sort();
        session.select({ kind: 'pod', id: keys.find((key) => key > selected) ?? keys[0] ?? next.key });
      }}
    >
      +{hidden.length}
    </button>
  );
  const names = [css.area, (area.isNarrow || size.isDense) && css.striped, area.isNarrow && css.narrow];
  return (
    <div className={names.filter(Boolean).join(' ')} style={{ ...style, fontSize: size.fontSize }}>
      <div className={css.slots}>
        {slots.map((slot) => (
          <Slot key={slot.first.key} slot={slot} size={size} />
        ))}
        {size.isDense && counter}
      </div>
      {!size.isDense && counter}
    </div>
  );
}

/** The ways to write a status, best first. */
function statusWords(t: Translate, pod: PodView, backoffInSeconds: number): readonly string[] {
  const full = podStatusLabel(pod, t);
  if (!pod.heard) return [full, t('canvas.pod.unheardShort')];
  const isCountingDown = backoffInSeconds > 0 && pod.status === 'warning';
  const countdown = [
    t('canvas.pod.retryIn', { word: pod.word, n: backoffInSeconds }),
    t('canvas.pod.backoff', { n: backoffInSeconds }),
  ];
  return [...(isCountingDown ? countdown : [full, pod.word]), shortStatus(pod.word)];
}

/** A click on a group selects its first Pod, which then gets a slot of its own. */
function Slot({ slot, size }: { readonly slot: PodSlot; readonly size: SlotSize }) {
  const t = useText();
  const session = useSession();
  const { first, pods } = slot;
  const isGroup = pods.length > 1;
  const pod = isGroup ? { ...first, restarts: 0, backoffUntilUs: 0 } : first;
  const keys = pods.map(({ key }) => key);
  const selected = useSessionState((state) => mapElementOf(state.selection?.id ?? '') === pod.key);
  const subject = usePodSubject(keys);
  const spokenOf = useIsCaptionFocus(keys);
  const names = [
    css.slot,
    size.isStacked && css.stacked,
    selected && card.selected,
    useIsHighlighted(keys) && css.lit,
    useIsRequestTarget(...keys) && css.asked,
    spokenOf && css.spokenOf,
    !pod.heard && css.unheard,
  ];
  const colour = useAppColours()(pod.app);
  const { name, word } = slotText(slot, size, statusWords(t, pod, useSecondsUntil(pod.backoffUntilUs)));
  const status = podStatusLabel(pod, t);
  const label = isGroup
    ? t('canvas.label.podGroup', { n: pods.length, app: pod.app.name, namespace: pod.app.namespace, status })
    : t('canvas.label.pod', { name: pod.name, status });
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      style={
        {
          width: (slot.isHalf ? halfOf(size) : size).width,
          height: size.height,
          '--app': colour,
        } as CSSProperties
      }
      aria-label={label}
      aria-pressed={selected}
      aria-current={spokenOf ? 'step' : undefined}
      title={isGroup ? label : `${pod.app.namespace}/${pod.name}: ${status}`}
      data-focus={pod.key}
      data-subject={subject}
      data-pod={isGroup ? undefined : pod.name}
      {...pointerHandlers(session, { kind: 'pod', id: pod.key }, null)}
    >
      <span className={css.tile}>
        <PartIcon kind="pod" size={size.fontSize} />
      </span>
      <span className={css.words}>
        <span className={card.clip}>{name}</span>
        <StatusGlyph status={pod.status} word={word === '' ? null : word} size={size.fontSize} />
      </span>
    </button>
  );
}
