/** Glides between frames in real time, for changes that are not part of the run. */
import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Frame } from '../diagram/frame.ts';
import { CHANGE_SHARE, MOVED_AT, tween } from '../diagram/tween.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { isPlaceReady, showsCluster } from '../session/place.ts';
import type { Session } from '../session/session.ts';

/** Everything changes at once, whatever its turn in a step would be. */
export const withoutCues = ({ size, items, wires, labels, zoom }: Frame): Frame => ({
  size,
  zoom,
  items: items.map((item) => ({ ...item, cue: undefined, way: undefined })),
  labels: labels.map((item) => ({ ...item, cue: undefined, way: undefined })),
  wires: wires.map(({ span: _span, ...wire }) => wire),
});

/** Each new `from` starts a glide. With `hasCues`, it plays the frame's whole motion. */
export function useWallGlide(
  from: Frame | undefined,
  to: Frame,
  durationInMs: number,
  hasCues = false,
): Frame {
  const isStill = useSessionState(({ reducedMotion }) => reducedMotion);
  const [played, setPlayed] = useState({ from, share: 0 });
  // A glide that was skipped must not start later, when motion is turned on.
  const [skipped, setSkipped] = useState<Frame>();
  if (isStill && skipped !== from) setSkipped(from);
  const isSkipped = isStill || skipped === from;
  useEffect(() => {
    if (from === undefined || isSkipped) return undefined;
    const startMs = performance.now();
    let request = requestAnimationFrame(function tick(nowMs) {
      const share = (nowMs - startMs) / durationInMs;
      setPlayed({ from, share });
      if (share < 1) request = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(request);
  }, [from, isSkipped, durationInMs]);
  const share = played.from === from ? played.share : 0;
  const start = share < 1 && !isSkipped ? from : undefined;
  const frameAt = useMemo(() => start && tween(start, hasCues ? to : withoutCues(to)), [start, to, hasCues]);
  return frameAt?.(hasCues ? share : share * (MOVED_AT + CHANGE_SHARE)) ?? to;
}

/** The value before the latest change of `occasion`. */
export function useBefore<T>(value: T, occasion: unknown = value, first?: T): T | undefined {
  const [known, setKnown] = useState({ occasion, value, before: first });
  if (known.occasion === occasion && known.value === value) return known.before;
  const before = known.occasion === occasion ? known.before : known.value;
  setKnown({ occasion, value, before });
  return before;
}

interface Offer {
  readonly latest: RefObject<Frame>;
  readonly cluster: RefObject<string>;
}

const onScreen = new WeakMap<Session, Offer>();

const clusterOf = ({ state }: Session): string => `${state.world} ${state.guest} ${state.branch}`;

export const frameOnScreen = (session: Session): Frame | undefined => onScreen.get(session)?.latest.current;

/** The last frame of the same cluster on the stage that this one replaces. */
export function useReplacedFrame(): Frame | undefined {
  const session = useSession();
  const [frame] = useState(() => {
    const offer = onScreen.get(session);
    return offer && offer.cluster.current === clusterOf(session) ? offer.latest.current : undefined;
  });
  return frame;
}

export function useOfferedFrame(frame: Frame): void {
  const session = useSession();
  const latest = useRef(frame);
  const cluster = useRef('');
  useLayoutEffect(() => {
    latest.current = frame;
    cluster.current = clusterOf(session);
  });
  useEffect(() => {
    onScreen.set(session, { latest, cluster });
    return () => {
      // A loading place's cover comes between the Cluster view and Architecture.
      const isCovered = showsCluster(session.state) && !isPlaceReady(session.state);
      if (onScreen.get(session)?.latest === latest && !isCovered) onScreen.delete(session);
    };
  }, [session]);
}
