import { ChevronDown, ChevronRight, ChevronUp, Columns2, Square } from 'lucide-react';
import { type KeyboardEvent, type PointerEvent, useEffect, useMemo, useState } from 'react';
import type { KubeObject } from '../kube/json/value.ts';
import { isSystemObject } from '../kube/relations/app.ts';
import { IconButton } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { Tabs } from '../ui/kit/tabs.tsx';
import { useFaults, useObjects, useSession, useSessionState } from '../ui/session/hooks.ts';
import type { BottomTab } from '../ui/session/state.ts';
import { defaultPanelSize, type PanelPosition } from './panel-layout.ts';
import { Pane, paneOf } from './panes.tsx';
import { readPanelSize, writePanelSize } from './preferences.ts';
import css from './shell.module.css';
import { currentWindowSize } from './use-panel-layout.ts';
import { addonPanels } from '../ui/widgets/addon-registry.ts';

const TABS_WITH_COUNTS = 7;
const SIZE_MIN = { below: 96, beside: 320 } as const;
const SIZE_STEP = 24;

interface PanelsProps {
  readonly place: PanelPosition;
  readonly wire: boolean;
}

/**
 * The tabbed panels below the transport or beside the map, one or two at a time. In a narrow window they are a
 * sheet whose first tab is the inspector.
 */
export function Panels({ place, wire }: PanelsProps) {
  const t = useText();
  const open = useSessionState((state) => state.bottomOpen);
  const tab = useSessionState((state) => state.bottomTab);
  const [size, setSize] = useSize(place, wire);
  useTraceAtWire(wire);
  useInspectorTab(place === 'sheet');
  const offered = useOfferedTabs(tab);
  const isOffered = tab === 'inspector' ? place === 'sheet' : offered.includes(tab);
  const shown = isOffered ? tab : 'terminal';
  const beside = place === 'beside';
  const look = { below: '', beside: css.beside, sheet: css.sheet }[place];
  return (
    <section
      className={`${css.bottom} ${look}`}
      style={beside ? { width: size } : {}}
      aria-label={t('shell.panels')}
    >
      <TabRow place={place} wire={wire} shown={shown} offered={offered} />
      {open && <Handle beside={beside} size={size} onSize={setSize} />}
      {open && (
        <div className={css.panes} style={beside ? {} : { height: size }}>
          <div
            className={css.pane}
            id="panel"
            role="tabpanel"
            aria-labelledby={`panel-${shown}`}
            tabIndex={-1}
          >
            <Pane tab={shown} />
          </div>
          {place === 'below' && !wire && <SecondPane first={shown} />}
        </div>
      )}
    </section>
  );
}

/** The built-in tabs and those of the installed add-ons, in order. */
function useOfferedTabs(selected: BottomTab): readonly BottomTab[] {
  // The list of add-ons is fixed before the first render, so their hooks always run in the same order.
  const ofAddons = addonPanels()
    .filter((panel) => panel.useIsInstalled() || (panel.opensWhenMissing === true && panel.id === selected))
    .map(({ id }) => id);
  return ['terminal', 'manifest', 'pods', 'nodes', 'events', 'resources', 'trace', ...ofAddons, 'faults'];
}

/** Wire depth is about the trace; leaving it shows the terminal again. */
function useTraceAtWire(wire: boolean): void {
  const session = useSession();
  useEffect(() => {
    if (!wire) return;
    session.set({ bottomTab: 'trace', bottomOpen: true });
    return () => {
      if (session.state.bottomTab === 'trace') session.set({ bottomTab: 'terminal' });
    };
  }, [wire, session]);
}

/** Where the inspector is a tab, it comes to the front with what is selected, and goes with it. */
function useInspectorTab(isTab: boolean): void {
  const session = useSession();
  const selected = useSessionState((state) => state.selection !== null);
  useEffect(() => {
    if (!isTab || !selected) return;
    const { bottomTab } = session.state;
    session.set({ bottomTab: 'inspector', bottomOpen: true });
    return () => {
      if (session.state.bottomTab === 'inspector')
        session.set({ bottomTab: bottomTab === 'inspector' ? 'terminal' : bottomTab });
    };
  }, [isTab, selected, session]);
}

function SecondPane({ first }: { readonly first: BottomTab }) {
  const t = useText();
  const split = useSessionState((state) => state.splitTab);
  if (split === null || split === first) return null;
  return (
    <section className={css.pane} aria-label={t(paneOf(split).label)}>
      <Pane tab={split} />
    </section>
  );
}

interface TabRowProps extends PanelsProps {
  readonly shown: BottomTab;
  readonly offered: readonly BottomTab[];
}

function TabRow({ place, wire, shown, offered }: TabRowProps) {
  const t = useText();
  const session = useSession();
  const open = useSessionState((state) => state.bottomOpen);
  const large = useSessionState((state) => state.textSize === 'large');
  const counts = useCounts();
  const ids = place === 'sheet' ? (['inspector', ...offered] as const) : offered;
  // Seven tabs in half a window: in large letters, or with one more, there is no room for the counts.
  const isTight = place === 'beside' && (large || ids.length > TABS_WITH_COUNTS);
  const tabs = ids.map((id) => ({
    id,
    label: t(paneOf(id).label),
    ...(isTight ? {} : { count: counts[id] }),
  }));
  return (
    <div className={css.tabRow}>
      <Tabs
        label={t('shell.panels')}
        panelId="panel"
        tabs={tabs}
        value={shown}
        onChange={(id) => session.set({ bottomTab: id, bottomOpen: true })}
      />
      <div className={css.tabEnd}>
        {place === 'below' && !wire && <SplitButton />}
        <IconButton
          icon={open ? (place === 'beside' ? ChevronRight : ChevronDown) : ChevronUp}
          label={t(open ? 'shell.panel.close' : 'shell.panel.open')}
          aria-expanded={open}
          onClick={() => session.set({ bottomOpen: !open })}
        />
      </div>
    </div>
  );
}

function SplitButton() {
  const t = useText();
  const session = useSession();
  const isSplit = useSessionState((state) => state.splitTab !== null);
  return (
    <IconButton
      icon={isSplit ? Square : Columns2}
      label={t(isSplit ? 'shell.panel.unsplit' : 'shell.panel.split')}
      onClick={() => session.set({ splitTab: isSplit ? null : 'pods' })}
    />
  );
}

/** The person's own size, kept for the next visit; until there is one, what serves on this window. */
function useSize(place: PanelPosition, wire: boolean): readonly [number, (size: number) => void] {
  const side = place === 'beside' ? 'beside' : 'below';
  const isKept = place !== 'sheet' && !wire;
  const isPresenting = useSessionState((state) => state.textSize === 'large');
  const [own, setOwn] = useState(() => (isKept ? readPanelSize(side) : undefined));
  const room = currentWindowSize();
  const size = own ?? defaultPanelSize(place, wire, room, isPresenting);
  const { widthInPx, heightInPx } = room;
  const max = Math.round(side === 'beside' ? widthInPx * 0.6 : heightInPx * 0.6);
  const change = (next: number) => {
    const kept = Math.min(max, Math.max(SIZE_MIN[side], next));
    setOwn(kept);
    if (isKept) writePanelSize(side, kept);
  };
  return [Math.min(size, max), change];
}

/** The number of rows in a table: system objects count only while they are shown. */
function useListedCount(prefix: string): number {
  const objects = useObjects(prefix);
  const showSystem = useSessionState((state) => state.showSystem);
  return useMemo(
    () => objects.filter(({ object }) => showSystem || !isSystemObject(object as KubeObject)).length,
    [objects, showSystem],
  );
}

function useCounts(): Partial<Record<BottomTab, number>> {
  const faults = useFaults().length;
  const pods = useListedCount('pods/');
  const nodes = useObjects('nodes/').length;
  const events = useListedCount('events');
  return { pods, nodes, events, ...(faults > 0 ? { faults } : {}) };
}

interface HandleProps {
  readonly beside: boolean;
  readonly size: number;
  readonly onSize: (size: number) => void;
}

/** Drag, or arrow keys, for the height of the panels, or their width beside the map. */
function Handle({ beside, size, onSize }: HandleProps) {
  const t = useText();
  const onPointerMove = (event: PointerEvent) => {
    if (event.buttons === 1) onSize(size - (beside ? event.movementX : event.movementY));
  };
  const [more, less] = beside ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === more ? SIZE_STEP : event.key === less ? -SIZE_STEP : 0;
    if (step === 0) return;
    event.preventDefault();
    onSize(size + step);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be dragged
    <div
      className={css.handle}
      role="separator"
      aria-orientation={beside ? 'vertical' : 'horizontal'}
      aria-label={t('shell.resize')}
      aria-valuenow={size}
      aria-valuemin={SIZE_MIN[beside ? 'beside' : 'below']}
      aria-valuemax={Math.round((beside ? window.innerWidth : window.innerHeight) * 0.6)}
      tabIndex={0}
      data-own-arrows
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={onPointerMove}
      onKeyDown={onKeyDown}
    />
  );
}
