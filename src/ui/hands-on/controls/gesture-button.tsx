/** A button that previews its gesture while it is pointed at, held or focused, and runs it on a click. */
import {
  type FocusEvent,
  type MouseEvent,
  type PointerEvent,
  useEffect,
  useState,
  type ButtonHTMLAttributes,
} from 'react';
import { runGesture, withNamespace } from '../../session/gesture.ts';
import { useSession } from '../../session/hooks.ts';
import type { Gesture } from '../../session/state.ts';
import { useStable } from '../../canvas/use-stable.ts';

export const commandGesture = (
  line: string,
  more: Partial<Gesture> = {},
  files?: Readonly<Record<string, string>>,
): Gesture => ({
  action: { kind: 'kubectl', session: 't1', line, ...(files && { files }) },
  trigger: 'click',
  ...more,
});

export function usePreview(given: Gesture | undefined): void {
  const session = useSession();
  const preview = useStable(given ? withNamespace(session, given) : null);
  useEffect(() => {
    if (preview === null) return undefined;
    session.set({ preview });
    return () => {
      if (session.state.preview === preview) session.set({ preview: null });
    };
  }, [session, preview]);
}

export const pointingHandlers = (onPoint: (isPointed: boolean) => void) => ({
  onPointerEnter: ({ pointerType }: PointerEvent) => pointerType !== 'mouse' && onPoint(true),
  /* A button that appears under a resting mouse is not pointed at. */
  onPointerMove: () => onPoint(true),
  onPointerLeave: () => onPoint(false),
  onFocus: ({ target }: FocusEvent) => target.matches(':focus-visible') && onPoint(true),
  onBlur: () => onPoint(false),
  /* A long touch previews. */
  onContextMenu: (event: MouseEvent) => event.preventDefault(),
});

interface GestureButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  /** Without one, the button is disabled. */
  readonly gesture: Gesture | undefined;
  readonly onRun?: () => void;
}

export function GestureButton({ gesture, onRun, ...rest }: GestureButtonProps) {
  const session = useSession();
  const [isPointed, setIsPointed] = useState(false);
  usePreview(isPointed ? gesture : undefined);
  const run = () => {
    /* The next preview would hide the command that has just run. */
    setIsPointed(false);
    onRun?.();
    if (gesture) void runGesture(session, gesture);
  };
  return (
    <button type="button" disabled={!gesture} {...rest} {...pointingHandlers(setIsPointed)} onClick={run} />
  );
}
