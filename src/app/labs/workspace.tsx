/** The right side of a lab: the terminal and, in practice mode, the map with its timeline. */
import { EyeOff, PanelRightClose, PanelRightOpen } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { EvidencePanelState } from '../../ui/canvas/evidence/panel-link.ts';
import { BesideTerminal } from '../../ui/kit/beside-terminal.ts';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { preloadView } from '../../ui/kit/lazy-view.ts';
import { useScreenScale } from '../../ui/kit/screen-scale.ts';
import { useIsPhone } from '../../ui/kit/use-is-phone.ts';
import { Debrief } from '../../ui/labs/debrief/debrief.tsx';
import { WaitButton } from '../../ui/labs/player/wait-button.tsx';
import { useLabs } from '../../ui/labs/state/store.ts';
import { SessionPlayer } from '../../ui/panels/caption/session-player.tsx';
import { preloadClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { isOpenOnCanvas, viewOf } from '../../ui/session/canvas.ts';
import { useShortcuts } from '../palette/shortcut-listener.ts';
import { usePermits, useSession, useSessionState } from '../../ui/session/hooks.ts';
import { openTerminal } from '../../ui/session/open-terminal.ts';
import type { SessionState } from '../../ui/session/state.ts';
import { permits } from '../../ui/session/permissions.ts';
import { usePodHighlight } from '../../ui/widgets/objects/use-pod-highlight.ts';
import { Banners } from '../banners.tsx';
import { EvidencePanel } from '../evidence-panel.tsx';
import { PanelGroup } from '../panel-group.tsx';
import { defaultPanelWidth } from '../panel-layout.ts';
import { paneOf } from '../panes.tsx';
import { ResizeHandle } from '../resize-handle.tsx';
import { Sheets } from '../sheets.tsx';
import { Stage } from '../stage.tsx';
import { useHasSelection, useIsNarrow, useWindowHeight, useWindowWidth } from '../use-page-layout.ts';
import { usePanelSize } from '../use-panel-size.ts';
import css from './workspace.module.css';

/** Whether the user has asked for something that only the map shows. */
const needsMap = (state: SessionState): boolean =>
  state.replay !== null || !state.isLive || state.selection !== null || isOpenOnCanvas(state, 'inside');

/** From this window width on, the Objects view fits beside the task and the terminal. */
const OBJECTS_BESIDE_FROM_IN_PX = 1680;

const preloadAfterPaint = (): void =>
  void requestAnimationFrame(() => setTimeout(() => void preloadClusterPicture()));

export function Workspace() {
  const t = useText();
  const session = useSession();
  const permitsMap = usePermits('map');
  const isMockExam = useLabs(({ run }) => run?.mockExam !== undefined);
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const hasEnded = usePermits('debrief');
  const isPhone = useIsPhone();
  const isReplaying = useSessionState((state) => state.replay !== null);
  const isMapNeeded = useSessionState(needsMap);
  const [choice, setChoice] = useState<{ context: string; isShown: boolean } | null>(null);
  const context = `${hasEnded} ${isMapNeeded}`;
  const isWanted = choice?.context === context ? choice.isShown : isMapNeeded || !(hasEnded || isPhone);
  const hasMap = isWanted && permitsMap;
  const isNarrow = useIsNarrow();
  const isWide = useWindowWidth() >= OBJECTS_BESIDE_FROM_IN_PX;
  // The task takes a column too, so the other views and the debrief need the rest of the width.
  const fitsBeside = useSessionState(
    (state) =>
      (viewOf(state) === 'cluster' || (viewOf(state) === 'objects' && isWide)) &&
      !isOpenOnCanvas(state, 'inside') &&
      (state.canvas.kind !== 'decision' || state.replay !== null),
  );
  const isBeside = hasMap && fitsBeside && !isNarrow && !hasEnded;
  useShortcuts(true);
  usePodHighlight();
  // The scene loads while the worker runs the setup. The terminal goes first, because it takes commands at once.
  useEffect(() => {
    if (permitsMap) void Promise.allSettled([preloadView(paneOf('terminal').View)]).then(preloadAfterPaint);
  }, [permitsMap]);
  useEffect(() => {
    // A lab with starter code opens on the Code tab.
    if (!permits(session.state, 'debrief') && session.state.bottomTab !== 'code') openTerminal(session);
  }, [session]);
  // An open Evidence panel would keep the map, which leaves the terminal no room above the debrief.
  useEffect(() => {
    if (hasEnded) session.select(null);
  }, [session, hasEnded]);
  return (
    // A role, because another tag would remount the terminal and the debrief whenever the map opens.
    <div
      role={hasMap && !isStarting ? undefined : 'main'}
      className={css.workspace}
      data-lab-workspace
      data-replay={isReplaying}
      data-beside={isBeside}
      aria-busy={isStarting}
    >
      {hasMap && <MapArea isStarting={isStarting} isBeside={isBeside} />}
      <Panels hasMap={hasMap} isBeside={isBeside}>
        {!permitsMap ? (
          <p className={css.pill}>
            <EyeOff size={16} strokeWidth={1.75} aria-hidden />
            <strong>{t('lab.exam')}</strong>
            <span>{t(isMockExam ? 'lab.mock.hidden' : 'lab.exam.hidden')}</span>
          </p>
        ) : (
          <MapToggle hasMap={hasMap} onToggle={() => setChoice({ context, isShown: !hasMap })} />
        )}
      </Panels>
      {hasEnded && !isStarting && <Debrief />}
      <Banners inCorner />
      <Sheets />
    </div>
  );
}

/** Beside the map, the tab row has room only for the icon. */
function MapToggle({ hasMap, onToggle }: { readonly hasMap: boolean; readonly onToggle: () => void }) {
  const label = useText()(hasMap ? 'lab.map.hide' : 'lab.map.show');
  return (
    <Button
      size="small"
      look="quiet"
      icon={hasMap ? PanelRightClose : PanelRightOpen}
      aria-label={label}
      title={label}
      onClick={onToggle}
    >
      {!hasMap && label}
    </Button>
  );
}

/** While the setup runs there is nothing that the map may show. */
function MapArea({ isStarting, isBeside }: { readonly isStarting: boolean; readonly isBeside: boolean }) {
  const t = useText();
  const hasSelection = useHasSelection();
  const isRestoring = useSessionState((state) => state.isRestoring);
  const hasCaption = useSessionState((state) => !state.isLive);
  return (
    <div className={css.map} data-restoring={isRestoring}>
      {isStarting && <p className={css.preparing}>{t('lab.preparing')}</p>}
      {!isStarting && (
        <BesideTerminal value={isBeside}>
          <div className={css.canvas}>
            <EvidencePanelState value={hasSelection ? 'open' : 'closed'}>
              <Stage />
            </EvidencePanelState>
            {hasSelection && <EvidencePanel />}
          </div>
          <SessionPlayer look={hasCaption ? 'slim' : null} hasTransport />
        </BesideTerminal>
      )}
    </div>
  );
}

const TABS = {
  permanent: ['terminal', 'manifest', 'browser', 'reference'],
  optional: ['terminal-2', 'code'],
};
const TERMINAL_HEIGHT_SHARE = 0.3;
/** What the task and the narrowest scene take of the window. */
const TASK_AND_SCENE_WIDTH_IN_PX = 744;

interface PanelsProps {
  readonly hasMap: boolean;
  readonly isBeside: boolean;
  readonly children: ReactNode;
}

function Panels({ hasMap, isBeside, children }: PanelsProps) {
  const t = useText();
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const isSubmitting = useLabs((state) => state.isSubmitting);
  const hasDebrief = usePermits('debrief');
  const [windowWidth, windowHeight] = [useWindowWidth(), useWindowHeight()];
  const taskAndSceneWidth = Math.round(TASK_AND_SCENE_WIDTH_IN_PX * useScreenScale().pictureMin);
  const width = Math.min(defaultPanelWidth(windowWidth) + 50, windowWidth - taskAndSceneWidth);
  const height = hasDebrief ? 0 : Math.round(windowHeight * TERMINAL_HEIGHT_SHARE);
  const size = usePanelSize(isBeside ? 'width' : 'height', isBeside ? width : height, false);
  return (
    <section
      className={css.panels}
      style={isBeside ? { width: size.value } : hasMap ? { flex: `0 1 ${size.value + 44}px` } : undefined}
      aria-label={t('shell.panels')}
    >
      {hasMap && <ResizeHandle {...size} />}
      <PanelGroup
        offer={TABS}
        isOpen
        isSplittable={isBeside || !hasMap}
        placeholder={isStarting ? <p className={css.preparing}>{t('lab.preparing')}</p> : undefined}
      >
        <WaitButton isDisabled={isStarting || isSubmitting} />
        {children}
      </PanelGroup>
    </section>
  );
}
