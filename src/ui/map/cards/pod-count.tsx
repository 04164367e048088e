import type { Status } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import css from './machine-card.module.css';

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
