import { useReactFlow, useViewportStore } from '@xyflow/react';
import { ArrowDown } from 'lucide-react';
import type { Size } from '../../diagram/geometry.ts';
import { useText } from '../../kit/i18n.ts';
import { faultsBelow, type Picture } from './picture/shapes.ts';
import css from './preview.module.css';

/** Room for the cards that a callout hangs from. */
const LEAD = 80;
const BAR_HEIGHT = 30;

/** Counts the callouts below the view, and scrolls to the next. */
export function ProblemsBelow({ picture, room }: { readonly picture: Picture; readonly room: Size }) {
  const t = useText();
  const flow = useReactFlow();
  const bottom = useViewportStore(({ transform: [, y, zoom] }) => (room.height - y) / zoom);
  const below = faultsBelow(picture, bottom).length === 0 ? [] : faultsBelow(picture, bottom - BAR_HEIGHT);
  const [next] = below;
  if (next === undefined) return null;
  const scroll = () => {
    const { x, zoom } = flow.getViewport();
    const top = Math.min((next.rect.y - LEAD) * zoom, picture.height * zoom - room.height);
    void flow.setViewport({ x, y: -Math.round(top), zoom });
  };
  return (
    <button
      type="button"
      className={css.below}
      data-tone={below.some(({ tone }) => tone === 'error') ? 'error' : 'warning'}
      onClick={scroll}
    >
      <ArrowDown size={16} aria-hidden />
      {t('preview.below', { n: below.length })}
    </button>
  );
}
