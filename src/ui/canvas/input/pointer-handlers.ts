/** Pointer handlers for map elements: select, highlight, fault menu and X-ray. */
import type { MouseEvent } from 'react';
import { highlightHandlers } from '../../session/highlight.ts';
import type { Session } from '../../session/session.ts';
import type { Selection } from '../../session/state.ts';
import { selectOnScene } from './open-menu.ts';

/** The part whose inside view belongs to a component, a node or an add-on's Pod. */
function insidePartOf(session: Session, { kind, id }: Selection): string | undefined {
  if (kind === 'part') return id;
  return id.startsWith('nodes/')
    ? id.replace('nodes/', 'kubelet/')
    : session.trace.dynamicComponents.addonInPod(id, session.playhead.us);
}

/**
 * A click selects, a right click opens the fault menu of `menu`, and hovering highlights every mention. A double
 * click opens the inside view. While one is open, a click goes to another.
 */
export function pointerHandlers(session: Session, selection: Selection, menu: Selection | null) {
  return {
    ...highlightHandlers(session, [selection.id]),
    onClick: (event: MouseEvent) => {
      event.stopPropagation();
      // Beside Details, the scene leads to the other components' Details.
      const isBeside = session.state.xray !== null && session.state.xrayPicture === null;
      const xray = isBeside ? insidePartOf(session, selection) : undefined;
      if (xray === undefined) selectOnScene(session, selection);
      else if (xray !== session.state.xray)
        session.set({ xray, xrayView: 'details', xrayAbout: '', selection: null });
    },
    onDoubleClick: (event: MouseEvent) => {
      event.stopPropagation();
      const xray = insidePartOf(session, selection);
      if (xray !== undefined) session.set({ xray });
    },
    onContextMenu: (event: MouseEvent) => {
      if (!menu) return;
      event.preventDefault();
      event.stopPropagation();
      session.openFaultMenu(menu, event.clientX, event.clientY);
    },
  };
}
