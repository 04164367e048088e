/** Where Look inside leads from a card. */
import { withArchitecture, withView } from '../session/canvas.ts';
import { setInside } from '../session/change-canvas.ts';
import { openPanel } from '../session/open-terminal.ts';
import type { Session } from '../session/session.ts';
import { allPartsOf, partsOf } from './card-faults.ts';
import type { ComponentKind } from './model/components.ts';
import { type Card, isLeader } from './model/inventory.ts';

/** Cards whose inside is a panel. */
const PANELS: Partial<Readonly<Record<ComponentKind, string>>> = { kibana: 'logs', 'more-nodes': 'nodes' };

/** Returns the function that opens the card's inside view, if it has one. */
export function lookInside(session: Session, card: Card): (() => void) | undefined {
  const { trace, playhead, state } = session;
  const panel = PANELS[card.kind];
  if (panel !== undefined) return () => openPanel(session, panel);
  if (card.kind === 'karmada')
    return () => {
      if (state.clusters.length > 0) session.lookFromAfar();
      const canvas =
        state.clusters.length > 0
          ? withView(state.canvas, 'cluster')
          : withArchitecture(state.canvas, { layer: 'federation', stop: 1 });
      session.set({ canvas, selection: null });
    };
  const parts = [...partsOf(trace, playhead.us, card), ...allPartsOf(session, card)];
  const part =
    card.kind === 'etcd' && !card.isReplica
      ? (parts.find((id) => isLeader(trace, playhead.us, id)) ?? parts[0])
      : parts[0];
  return part === undefined ? undefined : () => setInside(session, { part, view: '', about: '' });
}
