import {
  ChevronDown,
  ChevronUp,
  Maximize2,
  Minimize2,
  PanelLeftClose,
  PanelLeftOpen,
  X,
  PanelBottomClose,
} from 'lucide-react';
import { type CSSProperties, type RefObject, useEffect, useRef, useState, lazy, Suspense } from 'react';
import { IconButton, Button } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { useIsPhone } from '../ui/kit/use-is-phone.ts';
import { focusMain } from '../ui/kit/focus-region.ts';
import { Slot } from '../ui/kit/slot.tsx';
import { openPartOf, viewOf } from '../ui/session/canvas.ts';
import { usePermits, useSession, useSessionState } from '../ui/session/hooks.ts';
import { setPanelsOpen, focusWhenMounted } from '../ui/session/open-terminal.ts';
import { permits } from '../ui/session/permissions.ts';
import type { BottomTab } from '../ui/session/state.ts';
import type { PageLayout } from './page-layout.ts';
import { PanelGroup } from './panel-group.tsx';
import { defaultPanelHeight, defaultPanelWidth } from './panel-layout.ts';
import { menuItem } from './panel-menus.tsx';
import css from './panels.module.css';
import { type PanelSize, ResizeHandle } from './resize-handle.tsx';
import { useIsNarrow, useWindowHeight, useWindowWidth } from './use-page-layout.ts';
import { usePanelSize } from './use-panel-size.ts';
import { useFaultsPane, useOptionalTabs } from './use-panel-tabs.ts';

const PreviewOverlay = lazy(async () => ({
  default: (await import('../ui/panels/terminal/prompt/preview.tsx')).PreviewOverlay,
}));

const PERMANENT_TABS: readonly BottomTab[] = ['terminal', 'manifest', 'browser'];

/** The panels of the user's own cluster: a column beside the canvas, or a row below it. */
export function Panels({ layout }: { readonly layout: PageLayout }) {
  const t = useText();
  const isNarrow = useIsNarrow();
  const { isBeside, isDrawer } = layout;
  const isOpen = layout.panels === 'open';
  const tab = useSessionState((state) => state.bottomTab);
  const hasGestures = useSessionState((state) => permits(state, 'gestures') || state.presenting !== null);
  const size = useSizeOf(layout, tab);
  const [isMaximized, setMaximized] = useMaximized(isOpen, tab);
  const offer = {
    permanent: PERMANENT_TABS,
    optional: useOptionalTabs(),
  };
  useFaultsPane();
  const section = useScrollToOpened(isOpen, isDrawer);
  // The hooks above also run while the panels are folded, because they may unfold them.
  if (layout.panels === null) return null;
  const entries = isMaximized
    ? []
    : [menuItem(t, 'shell.panel.maximize', Maximize2, () => setMaximized(true))];
  const style = { '--size': `${size.value}px` };
  return (
    <section
      ref={section}
      className={isNarrow ? `${css.panels} ${css.sheet}` : css.panels}
      style={style as CSSProperties}
      aria-label={t('shell.panels')}
      data-panels={isMaximized ? 'maximized' : layout.panels}
      data-beside={isBeside}
      data-below-caption={layout.caption === 'slim'}
    >
      {isOpen && !isMaximized && <ResizeHandle {...size} />}
      <PanelGroup offer={offer} isOpen={isOpen} isSplittable={!isNarrow} entries={isOpen ? entries : []}>
        {layout.isPresentation && <Slot name="tab-row" className={css.slot} />}
        {isMaximized && (
          <IconButton
            icon={Minimize2}
            iconSize={14}
            label={t('shell.panel.restore')}
            onClick={() => setMaximized(false)}
          />
        )}
        <CollapseButton layout={layout} />
      </PanelGroup>
      <Suspense fallback={null}>{hasGestures && isOpen && <PreviewOverlay />}</Suspense>
    </section>
  );
}

/** In a low window, the panels open below what is in view. A drawer is only rendered once it is open. */
function useScrollToOpened(isOpen: boolean, isDrawer: boolean): RefObject<HTMLElement | null> {
  const section = useRef<HTMLElement>(null);
  const wasOpen = useRef(isOpen && !isDrawer);
  useEffect(() => {
    if (isOpen && !wasOpen.current) section.current?.scrollIntoView({ block: 'nearest' });
    wasOpen.current = isOpen;
  }, [isOpen]);
  return section;
}

/** In Learn a closed drawer leaves no tab row, so there the button closes it and returns the focus to the map. */
function CollapseButton({ layout }: { readonly layout: PageLayout }) {
  const t = useText();
  const session = useSession();
  const hasStoryLayout = usePermits('story');
  const isOpen = layout.panels === 'open';
  const isPhone = useIsPhone();
  if (layout.isPresentation || !(hasStoryLayout || layout.isDrawer)) {
    const fold = () => {
      setPanelsOpen(session, false);
      focusWhenMounted('[data-unfold]');
    };
    return (
      <Button look="quiet" icon={PanelBottomClose} aria-label={t('shell.terminal.fold')} onClick={fold}>
        {!isPhone && t('shell.terminal.fold')}
      </Button>
    );
  }
  if (layout.isDrawer && hasStoryLayout) {
    const close = () => {
      setPanelsOpen(session, false);
      focusMain();
    };
    return <IconButton icon={X} label={t('shell.terminal.close')} onClick={close} />;
  }
  const [collapse, expand] = layout.isBeside ? [PanelLeftClose, PanelLeftOpen] : [ChevronDown, ChevronUp];
  return (
    <IconButton
      icon={isOpen ? collapse : expand}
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
  const isInLesson = useSessionState((state) => state.place.kind === 'lesson');
  const context = useSessionState((state) =>
    [isOpen, isPhone && tab, state.place.kind, viewOf(state), state.isLive, openPartOf(state)].join(),
  );
  const [chosen, setChosen] = useState<{ context: string; isMaximized: boolean } | null>(null);
  if (chosen !== null && chosen.context !== context) setChosen(null);
  const byDefault = isPhone && isOpen && !isInLesson && !tab.startsWith('terminal') && tab !== 'trace';
  return [chosen?.isMaximized ?? byDefault, (isMaximized) => setChosen({ context, isMaximized })];
}

function useSizeOf({ isBeside, isDrawer, hasTransport }: PageLayout, tab: BottomTab): PanelSize {
  const isNarrow = useIsNarrow();
  const hasStoryLayout = usePermits('story');
  const isArchitecture = useSessionState((state) => viewOf(state) === 'architecture');
  const context = {
    hasStoryLayout,
    tab,
    isDrawer,
    hasTransport,
    isNarrow,
    isArchitecture,
  };
  const defaults = {
    width: defaultPanelWidth(useWindowWidth()),
    height: defaultPanelHeight(useWindowHeight(), context),
  };
  const axis = isBeside ? 'width' : 'height';
  return usePanelSize(axis, defaults[axis], !isNarrow);
}
