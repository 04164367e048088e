import { type ReactNode, useRef } from 'react';
import type { EventId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { Slot } from '../../kit/slot.tsx';
import { useTimeAttribute } from '../../session/hooks.ts';
import { Announcer } from '../../widgets/caption/announcer.tsx';
import type { CaptionText } from '../../widgets/caption/use-caption-text.ts';
import { Caption } from './caption.tsx';
import css from './player.module.css';

/** `story` is the roomy one; `line` and `slim` leave room for panels; `projector` scales with the screen. */
export type PlayerLook = 'story' | 'line' | 'slim' | 'projector';

interface PlayerProps {
  readonly look: PlayerLook;
  /** Without a caption, the player is a single row. */
  readonly text: CaptionText | null;
  /** The caption's text code. */
  readonly code?: string;
  /** The event that a click on the caption selects, or 0. */
  readonly event?: EventId;
  readonly isScene?: boolean;
  /** On a projector: there is no progress row, and the picture gets its room. */
  readonly isShort?: boolean;
  /** It has a place for a lesson's questions and feedback. */
  readonly hasCallout?: boolean;
  readonly buttons: ReactNode;
  /** The rows below the caption: the progress, the timeline or both. */
  readonly children: ReactNode;
}

/** The page's only player. The buttons keep their place and their focus when the caption appears. */
export function Player({
  look,
  text,
  code,
  event = 0,
  isScene = false,
  isShort,
  hasCallout = false,
  buttons,
  children,
}: PlayerProps) {
  const t = useText();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <section
      ref={box}
      className={css.player}
      aria-label={t(text === null ? 'transport.player' : 'shell.caption')}
      data-look={text === null ? 'row' : look}
      data-presenter={look === 'projector' ? '' : undefined}
      data-scene={isScene}
      data-callout={hasCallout}
      data-short={isShort}
      data-caption={text === null ? undefined : code}
    >
      {text !== null && <Caption event={event} text={text} />}
      {text !== null && <Announcer id={text.id} text={`${text.what} ${text.why}`} />}
      {hasCallout && <Slot name="plate" className={css.callout} />}
      <div className={css.buttons}>{buttons}</div>
      <div className={css.rows}>{children}</div>
    </section>
  );
}
