/** What the views inside the panel share. */
import { createContext, use } from 'react';
import type { Evidence } from '../../../protocol/evidence.ts';
import { selectionFor } from '../../session/citation.ts';
import { useSession } from '../../session/hooks.ts';
import type { InspectorTab, Selection } from '../../session/state.ts';

export interface Panel {
  /** What it shows. While it is pinned, the session's selection may be another. */
  readonly selection: Selection;
  /** The tab, or a view that a button of the Evidence tab has opened. */
  readonly tab: InspectorTab;
  readonly show: (selection: Selection) => void;
  /** The cluster cannot be changed here, and its components have no details. */
  readonly isReadOnly: boolean;
}

export const PanelContext = createContext<Panel | null>(null);

export function usePanel(): Panel {
  const panel = use(PanelContext);
  if (panel === null) throw new Error('usePanel needs the Evidence panel around it');
  return panel;
}

/** Returns a function that opens other evidence. Back returns to the present one, and the playhead stays. */
export function useOpenEvidence(): (evidence: Evidence) => void {
  const { trace, playhead } = useSession();
  const { selection, show } = usePanel();
  return (evidence) => {
    const { atUs = Math.floor(playhead.us), isOfStep = false } = selection.cited ?? {};
    show({ ...selectionFor(trace, { evidence, atUs, isOfStep }), from: selection });
  };
}
