import { ChevronDown, ChevronUp, Columns2, Maximize2, Minimize2, X } from 'lucide-react';
import { type CSSProperties, type ReactNode, useState } from 'react';
import { IconButton } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { useSize } from '../ui/kit/resize.ts';
import { Tabs } from '../ui/kit/tabs.tsx';
import { useIsPhone } from '../ui/kit/use-is-phone.ts';
import { usePermits, useSession, useSessionState } from '../ui/session/hooks.ts';
import { openPanel, setPanelsOpen } from '../ui/session/open-terminal.ts';
import type { BottomTab } from '../ui/session/state.ts';
import type { PageLayout } from './page-layout.ts';
import {
  canSplit,
  defaultPanelHeight,
  PANEL_HEIGHT_MIN_IN_PX,
  TERMINAL_WIDTH_MIN_IN_PX,
} from './panel-layout.ts';
import css from './panels.module.css';
import { Pane, paneOf } from './panes.tsx';
import { readPanelHeight, writePanelHeight } from './preferences.ts';
import { ResizeHandle } from './resize-handle.tsx';
import { useIsNarrow, useWindowHeight } from './use-page-layout.ts';
import { type PaneTabs, useCounts, useInspectorTab, usePanes, useTraceAtWire } from './use-panel-tabs.ts';

const measureCanSplit = (box: DOMRectReadOnly): boolean => canSplit(box.width);

/** The tabbed panels below the canvas. Where there is room, Nodes and Pods get a second pane. */
export function Panels({ layout }: { readonly layout: PageLayout }) {
  const t = useText();
  const session = useSession();
  const isNarrow = useIsNarrow();
  const isOpen = layout.panels === 'open';
  const { ref, size: isWide } = useSize<HTMLElement, boolean>(canSplit(window.innerWidth), measureCanSplit);
  const isLargeText = useSessionState((state) => state.textSize === 'large');
  const isSplittable = isOpen && isWide && !isLargeText && !layout.isWire && !layout.isDrawer;
  const hasInspectorTab = isNarrow && !layout.isDrawer;
  const { first, second } = usePanes(layout, isSplittable, hasInspectorTab);
  const size = usePanelHeight(layout, first.shown);
  const [isMaximized, setMaximized] = useMaximized(isOpen, first.shown);
  useTraceAtWire(layout.isWire);
  useInspectorTab(hasInspectorTab);
  const controls = (
    <div className={css.controls}>
      {isSplittable && <SplitButton />}
      {isOpen && (
        <IconButton
          icon={isMaximized ? Minimize2 : Maximize2}
          iconSize={14}
          label={t(isMaximized ? 'shell.panel.restore' : 'shell.panel.maximize')}
          onClick={() => setMaximized(!isMaximized)}
        />
      )}
      <CollapseButton layout={layout} />
    </div>
  );
  const style = { '--height': `${size.height}px`, '--terminal-w': `${TERMINAL_WIDTH_MIN_IN_PX}px` };
  return (
    <section
      ref={ref}
      className={isNarrow ? `${css.panels} ${css.sheet}` : css.panels}
      style={style as CSSProperties}
      aria-label={t('shell.panels')}
      data-panels={isMaximized ? 'maximized' : layout.panels}
      data-below-caption={layout.caption === 'slim'}
    >
      {isOpen && !isMaximized && <ResizeHandle {...size} />}
      <TabbedPane id="panel" {...first} isOpen={isOpen} onChange={(tab) => openPanel(session, tab)}>
        {second === null && controls}
      </TabbedPane>
      {second !== null && (
        <TabbedPane id="second-panel" {...second} isOpen onChange={(splitTab) => session.set({ splitTab })}>
          {controls}
        </TabbedPane>
      )}
    </section>
  );
}

interface TabbedPaneProps extends PaneTabs {
  readonly id: string;
  readonly isOpen: boolean;
  readonly onChange: (tab: BottomTab) => void;
  /** Buttons at the end of the tab row. */
  readonly children: ReactNode;
}

function TabbedPane({ id, tabs, shown, isOpen, onChange, children }: TabbedPaneProps) {
  const t = useText();
  const counts = useCounts();
  return (
    <div className={css.pane}>
      <div className={css.tabRow}>
        <Tabs
          label={t(id === 'panel' ? 'shell.panels' : 'shell.panel.second')}
          panelId={id}
          tabs={tabs.map((tab) => ({ id: tab, label: t(paneOf(tab).label), count: counts[tab] }))}
          value={isOpen ? shown : null}
          onChange={onChange}
        />
        {children}
      </div>
      {isOpen && (
        <div className={css.content} id={id} role="tabpanel" aria-labelledby={`${id}-${shown}`} tabIndex={-1}>
          <Pane tab={shown} />
        </div>
      )}
    </div>
  );
}

function SplitButton() {
  const t = useText();
  const session = useSession();
  const isSplit = useSessionState((state) => state.splitTab !== null);
  return (
    <IconButton
      icon={Columns2}
      label={t(isSplit ? 'shell.panel.unsplit' : 'shell.panel.split')}
      onClick={() => session.set({ splitTab: isSplit ? null : 'pods' })}
    />
  );
}

/** In Learn a closed drawer leaves no tab row, so there the button closes it and returns the focus to the map. */
function CollapseButton({ layout }: { readonly layout: PageLayout }) {
  const t = useText();
  const session = useSession();
  const hasStoryLayout = usePermits('story');
  const isOpen = layout.panels === 'open';
  if (layout.isDrawer && (hasStoryLayout || layout.isPresentation)) {
    const close = () => {
      setPanelsOpen(session, false);
      document.querySelector<HTMLElement>('#map')?.focus();
    };
    return <IconButton icon={X} label={t('shell.terminal.close')} onClick={close} />;
  }
  return (
    <IconButton
      icon={isOpen ? ChevronDown : ChevronUp}
      label={t(isOpen ? 'shell.panel.close' : 'shell.panel.open')}
      aria-expanded={isOpen}
      onClick={() => setPanelsOpen(session, !isOpen)}
    />
  );
}

/**
 * Maximized panels hide the canvas, so they are restored when the user asks for something to watch.
 * A phone shows one pane at a time: only the terminal, or the panel of a lesson, starts below the map.
 */
function useMaximized(isOpen: boolean, tab: BottomTab): readonly [boolean, (isMaximized: boolean) => void] {
  const isPhone = useIsPhone();
  const isInLesson = useSessionState((state) => state.lesson !== null);
  const context = useSessionState(({ mode, view, depth, pace, lesson, xray }) =>
    [isOpen, isPhone && tab, mode, view, depth, pace, lesson, xray].join(),
  );
  const [chosen, setChosen] = useState<{ context: string; isMaximized: boolean } | null>(null);
  if (chosen !== null && chosen.context !== context) setChosen(null);
  const byDefault = isPhone && isOpen && !isInLesson && tab !== 'terminal' && tab !== 'trace';
  return [chosen?.isMaximized ?? byDefault, (isMaximized) => setChosen({ context, isMaximized })];
}

/** The height that the user chose, which is saved for the next visit, or else the default for this window. */
function usePanelHeight({ isWire, isDrawer, hasTransport }: PageLayout, tab: BottomTab) {
  const isNarrow = useIsNarrow();
  const windowHeight = useWindowHeight();
  const hasStoryLayout = usePermits('story');
  const isLargeText = useSessionState((state) => state.textSize === 'large');
  const isArchitecture = useSessionState((state) => state.view === 'architecture');
  const isSaved = !isNarrow && !isWire;
  const [chosen, setChosen] = useState(() => (isSaved ? readPanelHeight() : undefined));
  const maxHeight = Math.round(windowHeight * 0.6);
  const clamp = (height: number) => Math.min(maxHeight, Math.max(PANEL_HEIGHT_MIN_IN_PX, height));
  const onResize = (height: number) => {
    setChosen(clamp(height));
    if (isSaved) writePanelHeight(clamp(height));
  };
  const context = {
    hasStoryLayout,
    tab,
    isWire,
    isDrawer,
    hasTransport,
    isNarrow,
    isLargeText,
    isArchitecture,
  };
  return { height: clamp(chosen ?? defaultPanelHeight(windowHeight, context)), maxHeight, onResize };
}
