/** Pointer handlers for map elements: select, highlight, fault menu and X-ray. */
import type { MouseEvent } from 'react';
import { insideOf, isArchitectureAlone, withInside } from '../../session/canvas.ts';
import { highlightHandlers } from '../../session/highlight.ts';
import type { Session } from '../../session/session.ts';
import type { Selection } from '../../session/state.ts';
import { type CitedTarget, lookInside, selectOnScene } from './open-menu.ts';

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
export function pointerHandlers(
  session: Session,
  selection: Selection,
  menu: Selection | null,
  cited?: CitedTarget,
) {
  return {
    ...highlightHandlers(session, [selection.id]),
    onClick: (event: MouseEvent) => {
      event.stopPropagation();
      // Beside Details, the scene leads to the other components' Details.
      const inside = insideOf(session.state);
      const part = inside?.picture === null ? insidePartOf(session, selection) : undefined;
      if (part === undefined) selectOnScene(session, selection, cited);
      else if (part !== inside?.part)
        session.set({
          canvas: withInside(session.state.canvas, { part, view: 'details', about: '' }),
          selection: null,
        });
    },
    onDoubleClick: (event: MouseEvent) => {
      event.stopPropagation();
      const part = insidePartOf(session, selection);
      // The map also has shapes that are not one simulated part, such as all of etcd, and Kibana.
      const isOnMap = isArchitectureAlone(session.state);
      if (part === undefined || (isOnMap && !session.trace.viewStateAt(part, session.playhead.us))) return;
      lookInside(session, part);
    },
    onContextMenu: (event: MouseEvent) => {
      if (!menu) return;
      event.preventDefault();
      event.stopPropagation();
      session.openFaultMenu(menu, event.clientX, event.clientY);
    },
  };
}
