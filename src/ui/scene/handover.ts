/** The stage and the Architecture view have their places in the same order, so each takes over the other's camera. */
import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Rect } from '../diagram/geometry.ts';
import { useSession } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';

export const HANDOVER_IN_MS = 600;

type CameraReader = () => Rect | undefined;

const offered = new WeakMap<Session, RefObject<CameraReader>>();

/** `read` returns the visible part of the scene, or undefined if the canvas has other places. */
export function useOfferedCamera(read: CameraReader): void {
  const session = useSession();
  const latest = useRef(read);
  useLayoutEffect(() => {
    latest.current = read;
  });
  // While the next view's code loads, this canvas is hidden and can no longer be measured.
  useLayoutEffect(
    () => () => {
      const camera = latest.current();
      latest.current = () => camera;
    },
    [],
  );
  useEffect(() => {
    offered.set(session, latest);
    return () => void (offered.get(session) === latest && offered.delete(session));
  }, [session]);
}

/** The camera of the canvas that this one replaces, which is still mounted during the first render. */
export function usePreviousCamera(): Rect | undefined {
  const session = useSession();
  const [camera] = useState(() =>
    session.state.reducedMotion ? undefined : offered.get(session)?.current(),
  );
  return camera;
}
