/** Dims a card that takes no part in the current story step, and hides one that a topic covers. */
import type { ReactNode } from 'react';
import { useAtPlayhead } from '../../../session/hooks.ts';
import { opacityOf } from '../../shapes/component.tsx';
import css from '../cluster-scene.module.css';
import type { Story } from '../input/use-story.ts';
import { lightOf, visibilityOf } from '../model/story-frame.ts';

interface LitProps {
  readonly story: Story;
  readonly card: string;
  readonly children: ReactNode;
}

export function Lit({ story, card, children }: LitProps) {
  const opacity = useAtPlayhead(() =>
    (opacityOf(lightOf(story(), card)) * visibilityOf(story(), card)).toFixed(2),
  );
  if (Number(opacity) === 0) return null;
  return (
    <g className={css.lit} opacity={opacity}>
      {children}
    </g>
  );
}
