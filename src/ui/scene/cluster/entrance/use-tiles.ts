/** Where the nodes have drawn their Pods. */
import { useCallback, useLayoutEffect, useReducer } from 'react';
import type { Rect } from '../../../diagram/geometry.ts';
import { useSession } from '../../../session/hooks.ts';
import type { Places } from '../model/anchors.ts';
import { nodeOf } from '../model/pod-view.ts';
import { cardOfNode } from '../model/topology.ts';
import type { Stop } from './outcomes.ts';

export interface PodTile extends Stop {
  readonly box: Rect;
}

/** Nodes report their tiles after rendering, so the caller renders again if they have changed meanwhile. */
export function useTiles(places: Places, isOpen: boolean): readonly PodTile[] {
  const { trace, playhead } = useSession();
  const { us } = playhead;
  const [, report] = useReducer((_: string, tiles: string) => tiles, '');
  const read = useCallback(
    () =>
      (isOpen ? trace.objectsAt(us, 'pods/') : [])
        .flatMap(({ key, object }) => {
          const node = nodeOf(object);
          const box = places.tileOf(cardOfNode(node), key);
          return box ? [{ node, pod: key, box }] : [];
        })
        .toSorted((a, b) => a.box.y - b.box.y || a.box.x - b.box.x),
    [isOpen, trace, us, places],
  );
  useLayoutEffect(() => report(JSON.stringify(read())), [read]);
  return read();
}
