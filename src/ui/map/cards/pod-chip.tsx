import { memo } from 'react';
import type { Status } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { pointerHandlers } from '../pointer-handlers.ts';
import { useIsRequestTarget } from '../view/request-target.ts';
import { type PodView, shortStatus } from '../view/pod-view.ts';
import { splitNameSuffix, nameOnNode } from '../view/short-name.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import card from './card.module.css';
import css from './machine-card.module.css';
import { useSecondsUntil } from './use-machine.ts';
import { useIsHighlighted, useIsCaptionFocus } from './use-part.ts';
import { podStatusLabel } from './pod-status-label.ts';
import { mapElementOf } from '../view/map-element.ts';

interface PodChipProps {
  readonly pod: PodView;
  /** In a row the word is dropped for what runs; the summary beside it is the legend. */
  readonly form: 'card' | 'row';
  /** Three chips share a row: long words are said short. */
  readonly short: boolean;
  readonly lettersMax: number;
}

/** From so many letters on, as in `Completed`, a word is set closer where three chips share a row. */
const LONG_WORD = 9;

/**
 * Beside two others there is no room for a name and a sign with its word. What runs well has the end of its name behind the sign; of everything else
 * the sign and that end share the first line, and the word has the second.
 */
function Lines({ pod, form, short, lettersMax, word }: PodChipProps & { readonly word: string }) {
  const name = nameOnNode(pod);
  const clipped = (text: string) => <span className={card.clip}>{text}</span>;
  const coloured = (
    <span
      className={`${css.word} ${card.clip} ${word.length >= LONG_WORD ? css.longWord : ''}`}
      style={{ color: `var(--st-${pod.status})` }}
    >
      {word}
    </span>
  );
  if (form === 'row')
    return (
      <>
        <StatusGlyph status={pod.status} word={null} size={14} />
        {clipped(shortName(name, lettersMax))}
        {pod.status !== 'ready' && coloured}
      </>
    );
  const { head, tail } = splitNameSuffix(name);
  if (short && !runsWell(pod))
    return (
      <>
        <StatusGlyph status={pod.status} word={clipped(tail.length > 1 ? tail : name)} tiny />
        {coloured}
      </>
    );
  return (
    <>
      {clipped(short ? head : shortName(name, lettersMax))}
      <StatusGlyph status={pod.status} word={clipped(short ? tail : word)} tiny />
    </>
  );
}

const runsWell = (pod: PodView): boolean => pod.heard && pod.status === 'ready';

/** A Pod on its machine: name, shape and printed STATUS. */
export const PodChip = memo(function PodChip({ pod, form, short, lettersMax }: PodChipProps) {
  const t = useText();
  const session = useSession();
  const selected = useSessionState((state) => mapElementOf(state.selection?.id ?? '') === pod.key);
  const lit = useIsHighlighted([pod.key]);
  const spokenOf = useIsCaptionFocus([pod.key]);
  const asked = useIsRequestTarget(pod.key);
  const seconds = useSecondsUntil(pod.backoffUntilUs);
  const full = podStatusLabel(pod, t);
  const names = [
    css.pod,
    css[form],
    form === 'card' && short && !runsWell(pod) ? css.narrow : '',
    selected ? card.selected : '',
    lit ? card.lit : '',
    spokenOf ? card.spokenOf : '',
    pod.heard ? '' : css.unheard,
    asked ? css.asked : '',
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
      <Lines pod={pod} form={form} short={short} lettersMax={lettersMax} word={wordOf()} />
    </button>
  );

  function wordOf(): string {
    if (!pod.heard) return short ? t('canvas.pod.unheardShort') : full;
    const said = short ? shortStatus(pod.word) : pod.word;
    return seconds > 0 && pod.status === 'warning' ? t('canvas.pod.backoff', { n: seconds }) : said;
  }
});

interface PodCountProps {
  readonly status: Status;
  readonly n: number;
  /** Shape and number alone, where the words of all shapes stand beside. */
  readonly bare?: boolean;
}

/** "12 Running" for more Pods than a card can name. */
export function PodCount({ status, n, bare = false }: PodCountProps) {
  const t = useText();
  if (bare)
    return (
      <span className={css.bareCount}>
        <StatusGlyph status={status} word={null} tiny />
        {n}
      </span>
    );
  return (
    <span className={css.count}>
      <strong>{n}</strong>
      <StatusGlyph status={status} word={t(`canvas.pod.${status}`)} tiny />
    </span>
  );
}
