/** The choice of view, at the canvas's top left. */
import { Network, Server, Workflow } from 'lucide-react';
import { useLayoutEffect, useRef } from 'react';
import { useText } from '../ui/kit/i18n.ts';
import { observeResize } from '../ui/kit/resize.ts';
import { SegmentedControl } from '../ui/kit/tabs.tsx';
import { viewOf } from '../ui/session/canvas.ts';
import { setView } from '../ui/session/change-canvas.ts';
import { useSession, useSessionState } from '../ui/session/hooks.ts';
import css from './stage.module.css';

export function ViewSwitch() {
  const t = useText();
  const session = useSession();
  const view = useSessionState(viewOf);
  // Elsewhere, Architecture is a place of its own, in the top bar.
  const hasArchitecture =
    useSessionState((state) => state.place.kind === 'lesson') || view === 'architecture';
  const isCompact = useSessionState((state) => state.place.kind === 'lesson' && view === 'cluster');
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    publishBounds(element);
    return observeResize([element], () => publishBounds(element));
  }, []);
  return (
    <div ref={ref} className={css.switches} data-view-switch data-compact={isCompact}>
      <SegmentedControl
        label={t('shell.view')}
        options={[
          { id: 'cluster', label: t('shell.view.cluster'), icon: Server, keyName: 'V' },
          { id: 'objects', label: t('shell.view.objects'), icon: Workflow, keyName: 'V' },
          ...(hasArchitecture
            ? [{ id: 'architecture', label: t('shell.view.architecture'), icon: Network } as const]
            : []),
        ]}
        value={view}
        onChange={(id) => setView(session, id)}
      />
    </div>
  );
}

/** Other controls on the canvas place themselves beside or below the switch with these variables. */
function publishBounds({ parentElement, offsetLeft, offsetWidth, offsetHeight }: HTMLElement): void {
  parentElement?.style.setProperty('--view-switch-end', `${offsetLeft + offsetWidth}px`);
  parentElement?.style.setProperty('--view-switch-h', `${offsetHeight}px`);
}
