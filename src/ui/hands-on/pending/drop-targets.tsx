/** Invisible buttons over the nodes, and over the bars of a group. A click drops the Pod; a first tap only previews. */
import { type KeyboardEvent, useEffect, useRef } from 'react';
import type { Frame } from '../../diagram/frame.ts';
import { useText } from '../../kit/i18n.ts';
import { ARROW_KEY_DIRECTIONS } from '../../canvas/input/keyboard.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { placeIn } from '../controls/box-view.tsx';
import { barId } from '../fit/fit-frame.ts';
import type { FitRow } from '../fit/fit-pose.ts';
import css from './pending.module.css';
import type { Placing } from './pod-card.tsx';

export function DropTargets({
  frame,
  rows,
  placing: { isHeld, pointed, point, drop },
}: {
  readonly frame: Frame;
  readonly rows: readonly FitRow[];
  readonly placing: Placing;
}) {
  const t = useText();
  const box = useRef<HTMLDivElement>(null);
  const isFirstTap = useRef(false);
  useEffect(() => {
    if (isHeld && document.activeElement?.matches(':focus-visible'))
      box.current?.querySelector('button')?.focus();
  }, [isHeld]);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const way = ARROW_KEY_DIRECTIONS[event.key];
    if (way === undefined) return;
    event.preventDefault();
    const { nextElementSibling, previousElementSibling } = event.currentTarget;
    ((way.x + way.y > 0 ? nextElementSibling : previousElementSibling) as HTMLElement | null)?.focus();
  };
  const target = (key: string, node: string, id: string) => (
    <button
      key={key}
      type="button"
      className={css.target}
      style={placeIn(frame, id)}
      tabIndex={id === nodeId(node) ? 0 : -1}
      data-node={node}
      aria-label={t('hands.bindTo', { node })}
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && point(node)}
      onPointerDown={({ pointerType }) => {
        isFirstTap.current = pointerType !== 'mouse' && pointed !== node;
      }}
      onFocus={() => point(node)}
      onKeyDown={onKeyDown}
      onClick={({ detail }) => (detail > 0 && isFirstTap.current ? point(node) : drop(node))}
    />
  );
  return (
    <div ref={box}>
      {rows.flatMap(({ name, group }, i) => [
        target(`row:${i}`, name, nodeId(name)),
        ...(group?.nodes ?? []).map(([node]) => target(node, node, barId(node))),
      ])}
    </div>
  );
}
