import { type ReactNode, useCallback } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** A lesson's title, callout, command and exit button, and the controls in an X-ray's header, the canvas's toolbar, the panels' tab row and a picture. */
type SlotName =
  'title' | 'plate' | 'command' | 'way' | 'xray-controls' | 'canvas-tools' | 'tab-row' | `control:${string}`;

/** The one that was mounted last is used. In Present, a replay's player comes and goes beside the presenter's. */
const slots = createStore<Partial<Record<SlotName, readonly HTMLElement[]>>>(() => ({}));

/** An empty place on the page that another part of it fills, by a portal. */
export function Slot({
  name,
  className,
}: {
  readonly name: SlotName;
  readonly className?: string;
}): ReactNode {
  const keep = useCallback(
    (element: HTMLElement | null) => {
      if (element !== null) slots.setState((now) => ({ [name]: [...(now[name] ?? []), element] }));
      return () => slots.setState((now) => ({ [name]: now[name]?.filter((one) => one !== element) }));
    },
    [name],
  );
  return <div ref={keep} className={className} data-slot={name} />;
}

export const useSlot = (name: SlotName): HTMLElement | undefined =>
  useStore(slots, (now) => now[name]?.at(-1));
