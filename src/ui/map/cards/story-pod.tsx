import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { pointerHandlers } from '../pointer-handlers.ts';
import { type PodView, shortStatus } from '../view/pod-view.ts';
import { nameOnNode } from '../view/short-name.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { podStatusLabel } from './pod-status-label.ts';
import { chipForm, isLongStatus } from '../view/story-pod-layout.ts';
import card from './card.module.css';
import css from './story-card.module.css';
import { useSecondsUntil } from './use-machine.ts';
import { useIsHighlighted, useIsCaptionFocus } from './use-part.ts';
import { mapElementOf } from '../view/map-element.ts';

/** From here on there is room for more than a word. */
const WIDE = 200;
/** Below this `0/1` has to do for `0/1 Running`. */
const NARROW = 120;
/** Of a Pod that is not ready, how many of its containers are. */
const COUNT = /^\d+\/\d+/;
const briefly = (word: string, widthInPx: number): string =>
  widthInPx < NARROW ? (COUNT.exec(word)?.[0] ?? word) : word;

const roomFor = (word: string, widthInPx: number): readonly (string | undefined)[] =>
  widthInPx < NARROW ? [css.narrow, isLongStatus(word) ? css.longWord : ''] : [];

interface StoryPodProps {
  readonly pod: PodView;
  readonly widthInPx: number;
}

/** A Pod on its node in a Story: a box, its name, how it is. */
export const StoryPod = memo(function StoryPod({ pod, widthInPx }: StoryPodProps) {
  const t = useText();
  const session = useSession();
  const selected = useSessionState((state) => mapElementOf(state.selection?.id ?? '') === pod.key);
  const lit = useIsHighlighted([pod.key]);
  const spokenOf = useIsCaptionFocus([pod.key]);
  const seconds = useSecondsUntil(pod.backoffUntilUs);
  const full = podStatusLabel(pod, t);
  const backsOff = pod.heard && seconds > 0 && pod.status === 'warning';
  const said = backsOff
    ? t('canvas.pod.backoff', { n: seconds })
    : !pod.heard || (pod.restarts > 0 && widthInPx >= WIDE)
      ? full
      : shortStatus(pod.word);
  const word = briefly(said, widthInPx);
  const form = chipForm(nameOnNode(pod), word, widthInPx);
  const names = [
    css.pod,
    form.lines === 2 ? css.twoLines : '',
    ...roomFor(word, widthInPx),
    pod.heard ? '' : css.unheard,
    selected ? card.selected : '',
    lit ? card.lit : '',
    spokenOf ? card.spokenOf : '',
  ];
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      aria-label={t('canvas.label.pod', { name: pod.name, status: full })}
      aria-pressed={selected}
      aria-current={spokenOf ? 'step' : undefined}
      title={`${pod.name}: ${full}`}
      data-focus={pod.key}
      data-pod={pod.name}
      {...pointerHandlers(session, { kind: 'pod', id: pod.key }, null)}
    >
      {form.icon && <PartIcon kind="pod" size={20} />}
      <span className={css.podWords}>
        <span className={card.clip}>{shortName(nameOnNode(pod), form.lettersMax)}</span>
        <StatusGlyph status={pod.status} word={word} size={form.lines === 2 ? 15 : 18} />
      </span>
    </button>
  );
});
