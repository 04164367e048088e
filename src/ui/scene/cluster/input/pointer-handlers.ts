/** Pointer handlers for map elements: select, highlight, fault menu and X-ray. */
import type { MouseEvent } from 'react';
import { highlightHandlers } from '../../../session/highlight.ts';
import type { Session } from '../../../session/session.ts';
import type { Selection } from '../../../session/state.ts';

/**
 * A click selects, a right click opens the fault menu of `menu`, and hovering highlights every mention. A double
 * click opens the X-ray of a part or of an add-on's Pod.
 */
export function pointerHandlers(session: Session, selection: Selection, menu: Selection | null) {
  return {
    ...highlightHandlers(session, [selection.id]),
    onClick: (event: MouseEvent) => {
      event.stopPropagation();
      session.select(selection);
    },
    onDoubleClick: (event: MouseEvent) => {
      event.stopPropagation();
      const { kind, id } = selection;
      const xray = kind === 'part' ? id : session.trace.dynamicComponents.addonInPod(id, session.playhead.us);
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
