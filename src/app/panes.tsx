import { lazy, Suspense } from 'react';
import { useText } from '../ui/kit/i18n.ts';
import type { BottomTab, BuiltInTab } from '../ui/session/state.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import { RestoreCover } from './restore-cover.tsx';
import css from './shell.module.css';
import { type AddonPanel, addonPanels } from '../ui/widgets/addon-registry.ts';

// Each is a separate chunk: xterm and CodeMirror are large, and the first render needs none of them.
const Inspector = lazy(async () => ({
  default: (await import('../ui/panels/inspector/inspector.tsx')).Inspector,
}));
const Terminal = lazy(async () => {
  // xterm measures its font once, when it opens, and nothing else on the page may have loaded that font yet.
  const font = document.fonts.load('12px "JetBrains Mono Variable"').catch(() => undefined);
  const { Terminal: loaded } = await import('../ui/panels/terminal/terminal.tsx');
  await font;
  return { default: loaded };
});
const ManifestEditor = lazy(async () => ({
  default: (await import('../ui/panels/manifest/manifest-editor.tsx')).ManifestEditor,
}));
const BrowserPane = lazy(async () => ({
  default: (await import('../ui/panels/browser/browser-pane.tsx')).BrowserPane,
}));
const PodsTable = lazy(async () => ({
  default: (await import('../ui/panels/tables/table-panels.tsx')).PodsTable,
}));
const NodesTable = lazy(async () => ({
  default: (await import('../ui/panels/tables/table-panels.tsx')).NodesTable,
}));
const EventsTable = lazy(async () => ({
  default: (await import('../ui/panels/tables/table-panels.tsx')).EventsTable,
}));
const ResourcesTable = lazy(async () => ({
  default: (await import('../ui/panels/tables/table-panels.tsx')).ResourcesTable,
}));
const TraceView = lazy(async () => ({
  default: (await import('../ui/panels/trace/trace-view.tsx')).TraceView,
}));
const FaultTray = lazy(async () => ({
  default: (await import('../ui/panels/faults/fault-tray.tsx')).FaultTray,
}));

const BUILT_IN = {
  inspector: Inspector,
  terminal: Terminal,
  manifest: ManifestEditor,
  browser: BrowserPane,
  pods: PodsTable,
  nodes: NodesTable,
  events: EventsTable,
  resources: ResourcesTable,
  trace: TraceView,
  faults: FaultTray,
} as const satisfies Record<BuiltInTab, unknown>;

const isBuiltIn = (tab: BottomTab): tab is BuiltInTab => Object.hasOwn(BUILT_IN, tab);

/** The label and content of a tab; the terminal's if no add-on has a panel with this id. */
export function paneOf(tab: BottomTab): Pick<AddonPanel, 'label' | 'View'> {
  if (isBuiltIn(tab)) return { label: `shell.tab.${tab}`, View: BUILT_IN[tab] };
  return addonPanels().find(({ id }) => id === tab) ?? paneOf('terminal');
}

/** The content of a tab, loaded when it is first shown. */
export function Pane({ tab }: { readonly tab: BottomTab }) {
  const t = useText();
  const { View } = paneOf(tab);
  return (
    <ErrorBoundary resetKey={tab}>
      {tab !== 'terminal' && tab !== 'manifest' && <RestoreCover isSmall />}
      <Suspense fallback={<p className={css.loading}>{t('shell.loading')}</p>}>
        <View />
      </Suspense>
    </ErrorBoundary>
  );
}
