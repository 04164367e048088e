import { Tooltip as Radix } from 'radix-ui';
import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import css from './layer.module.css';
import { listenForLongPress } from './long-press.ts';

/** Clear of the finger. */
const OFFSET_IN_PX = 32;

/** What a mouse would get by resting on an element. In a field, a long press selects and pastes. */
function tooltipOf(target: Element): string {
  if (target.closest('input, textarea, [contenteditable]') !== null) return '';
  for (let at: Element | null = target; at !== null; at = at.parentElement) {
    const text =
      at.getAttribute('data-tooltip') ??
      at.getAttribute('title') ??
      (at instanceof SVGElement ? at.querySelector(':scope > title')?.textContent : null);
    if (text) return text;
  }
  return '';
}

/** Put once in the page: a long press opens an element's context menu, or else shows its tooltip until the next touch. */
export function LongPressLayer() {
  const [shown, setShown] = useState<{ text: string; left: number; top: number } | null>(null);
  useEffect(
    () =>
      listenForLongPress((target, left, top) => {
        const text = tooltipOf(target);
        if (text !== '') setShown({ text, left, top });
        return text !== '';
      }),
    [],
  );
  if (shown === null) return null;
  const { text, left, top } = shown;
  return createPortal(
    <Radix.Root open onOpenChange={() => setShown(null)}>
      <Radix.Trigger asChild>
        <span style={{ position: 'fixed', left, top }} />
      </Radix.Trigger>
      <Radix.Content className={`${css.tip} ${css.held}`} sideOffset={OFFSET_IN_PX} collisionPadding={8}>
        {text}
      </Radix.Content>
    </Radix.Root>,
    document.body,
  );
}
