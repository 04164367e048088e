import { X } from 'lucide-react';
import { lazy, type RefObject, Suspense, useLayoutEffect, useRef, useState } from 'react';
import { IconButton } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { SelectionBar } from '../ui/panels/faults/selection-bar.tsx';
import { USERS } from '../ui/cluster-model/components/topology.ts';
import { usePermits, useSession, useSessionState } from '../ui/session/hooks.ts';
import { permits } from '../ui/session/permissions.ts';
import css from './inspector-sheet.module.css';
import { Pane } from './panes.tsx';

const TrafficPanel = lazy(async () => ({
  default: (await import('../ui/panels/traffic/traffic-panel.tsx')).TrafficPanel,
}));

/** The side of the canvas away from the selected shape. Following a link inside the sheet does not move it. */
function useFreeSide(sheet: RefObject<HTMLElement | null>): 'left' | 'right' {
  const selected = useSessionState((state) => state.selection?.id);
  const [side, setSide] = useState<'left' | 'right'>('left');
  const isPlaced = useRef(false);
  useLayoutEffect(() => {
    const canvas = sheet.current?.parentElement;
    const isInUse = isPlaced.current && sheet.current?.matches(':hover') === true;
    isPlaced.current = true;
    const shape = canvas?.querySelector('.react-flow [aria-pressed="true"]')?.getBoundingClientRect();
    if (!canvas || shape === undefined || isInUse) return;
    const { x, width } = canvas.getBoundingClientRect();
    setSide(shape.x + shape.width / 2 < x + width * 0.44 ? 'right' : 'left');
  }, [sheet, selected]);
  return side;
}

/** Beside the terminal the canvas has no width to give, so the inspector covers the side that is not selected. */
export function InspectorSheet({ side }: { readonly side?: 'right' }) {
  const t = useText();
  const sheet = useRef<HTMLElement>(null);
  const freeSide = useFreeSide(sheet);
  const session = useSession();
  const canBreak = usePermits('faults');
  const isSender = useSessionState(
    (state) =>
      state.selection?.id === USERS && state.inspectorTab !== 'diagnosis' && permits(state, 'anyAction'),
  );
  return (
    <aside
      ref={sheet}
      className={css.sheet}
      data-inspector-sheet
      data-side={side ?? freeSide}
      aria-label={t('shell.inspector')}
    >
      <div className={css.content}>
        {isSender ? (
          <div className={css.traffic}>
            <IconButton
              icon={X}
              label={t('shell.close')}
              keyName="Esc"
              onClick={() => session.select(null)}
            />
            <Suspense fallback={null}>
              <TrafficPanel />
            </Suspense>
          </div>
        ) : (
          <Pane tab="inspector" />
        )}
      </div>
      {canBreak && <SelectionBar isDocked />}
    </aside>
  );
}
