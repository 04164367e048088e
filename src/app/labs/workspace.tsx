/** The right side of a lab: the terminal and, in practice mode, the map with its timeline. */
import { EyeOff, PanelTopClose, PanelTopOpen } from 'lucide-react';
import { lazy, type ReactNode, Suspense, useEffect, useState } from 'react';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { Tabs } from '../../ui/kit/tabs.tsx';
import { useIsPhone } from '../../ui/kit/use-is-phone.ts';
import { Debrief } from '../../ui/labs/debrief/debrief.tsx';
import { WaitButton } from '../../ui/labs/player/wait-button.tsx';
import { useLabs } from '../../ui/labs/state/store.ts';
import { SessionPlayer } from '../../ui/panels/caption/session-player.tsx';
import { useShortcuts } from '../palette/shortcut-listener.ts';
import { useAtPlayhead, usePermits, useSession, useSessionState } from '../../ui/session/hooks.ts';
import { openTerminal } from '../../ui/session/open-terminal.ts';
import type { SessionState } from '../../ui/session/state.ts';
import { permits } from '../../ui/session/permissions.ts';
import { forwardedPortsAt } from '../../ui/trace/traffic/forwarded-ports.ts';
import { usePodHighlight } from '../../ui/widgets/objects/use-pod-highlight.ts';
import { Banners } from '../banners.tsx';
import { descriptionsUrl } from '../engine-worker.ts';
import { PANEL_HEIGHT_MIN_IN_PX } from '../panel-layout.ts';
import { Pane, paneOf } from '../panes.tsx';
import { ResizeHandle } from '../resize-handle.tsx';
import { Sheets } from '../sheets.tsx';
import { Stage } from '../stage.tsx';
import { useWindowHeight } from '../use-page-layout.ts';
import css from './workspace.module.css';

const ApiReference = lazy(async () => ({
  default: (await import('../../ui/labs/player/api-reference.tsx')).ApiReference,
}));

/** Whether the user has asked for something that only the map shows. */
const needsMap = ({ replay, pace, selection, xray }: SessionState): boolean =>
  replay !== null || pace !== 'live' || selection !== null || xray !== null;

export function Workspace() {
  const t = useText();
  const session = useSession();
  const permitsMap = usePermits('map');
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const hasEnded = usePermits('debrief');
  const isPhone = useIsPhone();
  const isMapNeeded = useSessionState(needsMap);
  const [choice, setChoice] = useState<{ context: string; isShown: boolean } | null>(null);
  const context = `${hasEnded} ${isMapNeeded}`;
  const isWanted = choice?.context === context ? choice.isShown : isMapNeeded || !(hasEnded || isPhone);
  const hasMap = isWanted && permitsMap;
  useShortcuts(true);
  usePodHighlight();
  useEffect(() => {
    if (!isStarting && !permits(session.state, 'debrief')) openTerminal(session);
  }, [session, isStarting]);
  return (
    // A role, because another tag would remount the terminal and the debrief whenever the map opens.
    <div
      role={hasMap && !isStarting ? undefined : 'main'}
      className={css.workspace}
      data-lab-workspace
      aria-busy={isStarting}
    >
      {hasMap && <MapArea isStarting={isStarting} />}
      <Panels hasMap={hasMap}>
        {!permitsMap ? (
          <p className={css.pill}>
            <EyeOff size={16} strokeWidth={1.75} aria-hidden />
            <strong>{t('lab.exam')}</strong>
            <span>{t('lab.exam.hidden')}</span>
          </p>
        ) : (
          <Button
            size="small"
            look="quiet"
            icon={hasMap ? PanelTopClose : PanelTopOpen}
            onClick={() => setChoice({ context, isShown: !hasMap })}
          >
            {t(hasMap ? 'lab.map.hide' : 'lab.map.show')}
          </Button>
        )}
      </Panels>
      {hasEnded && !isStarting && <Debrief />}
      <Banners inCorner />
      <Sheets />
    </div>
  );
}

/** While the setup runs there is nothing that the map may show. */
function MapArea({ isStarting }: { readonly isStarting: boolean }) {
  const t = useText();
  const hasSelection = useSessionState((state) => state.selection !== null);
  const isRestoring = useSessionState((state) => state.isRestoring);
  const hasCaption = useSessionState((state) => state.pace !== 'live');
  return (
    <div className={css.map} data-restoring={isRestoring}>
      {!isStarting && (
        <>
          <div className={css.canvas}>
            <Stage />
            {hasSelection && (
              <aside className={css.inspector} aria-label={t('shell.inspector')}>
                <Pane tab="inspector" />
              </aside>
            )}
          </div>
          <SessionPlayer look={hasCaption ? 'slim' : null} hasColumn={false} hasTransport />
        </>
      )}
    </div>
  );
}

const TERMINAL_SHARE = 0.3;

function Panels({ hasMap, children }: { readonly hasMap: boolean; readonly children: ReactNode }) {
  const t = useText();
  const session = useSession();
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const isSubmitting = useLabs((state) => state.isSubmitting);
  const selected = useSessionState((state) => state.bottomTab);
  const isForwarding = useAtPlayhead((trace, us) => forwardedPortsAt(trace, us).length > 0);
  const tabs = [
    { id: 'terminal', label: t('shell.tab.terminal') },
    { id: 'manifest', label: t('lab.tab.editor') },
    { id: 'reference', label: t('lab.tab.reference') },
    ...(isForwarding ? [{ id: 'browser', label: t(paneOf('browser').label) }] : []),
  ];
  const shown = tabs.some(({ id }) => id === selected) ? selected : 'terminal';
  const hasDebrief = usePermits('debrief');
  const windowHeight = useWindowHeight();
  const [chosenHeight, setHeight] = useState<number>();
  const maxHeight = Math.round(windowHeight * 0.6);
  const height = Math.min(
    maxHeight,
    Math.max(
      PANEL_HEIGHT_MIN_IN_PX,
      chosenHeight ?? (hasDebrief ? 0 : Math.round(windowHeight * TERMINAL_SHARE)),
    ),
  );
  return (
    <section
      className={css.panels}
      style={hasMap ? { flex: `0 1 ${height + 44}px` } : undefined}
      aria-label={t('shell.panels')}
    >
      {hasMap && <ResizeHandle height={height} maxHeight={maxHeight} onResize={setHeight} />}
      <div className={css.tabRow}>
        <Tabs
          label={t('shell.panels')}
          panelId="panel"
          tabs={tabs}
          value={shown}
          onChange={(bottomTab) => session.set({ bottomTab })}
        />
        <WaitButton isDisabled={isStarting || isSubmitting} />
        {children}
      </div>
      <div
        className={css.content}
        id="panel"
        role="tabpanel"
        aria-labelledby={`panel-${shown}`}
        tabIndex={-1}
      >
        {isStarting ? (
          <p className={css.preparing}>{t('lab.preparing')}</p>
        ) : (
          <Suspense fallback={null}>
            {shown === 'reference' ? (
              <ApiReference descriptionsUrl={descriptionsUrl} />
            ) : (
              <Pane tab={shown} />
            )}
          </Suspense>
        )}
      </div>
    </section>
  );
}
