import { lazy, Suspense, useEffect, useReducer } from 'react';
import { useText } from '../ui/kit/i18n.ts';
import { lazyView, preloadView } from '../ui/kit/lazy-view.ts';
import type { BottomTab, BuiltInTab } from '../ui/session/state.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import { RestoreCover } from './restore-cover.tsx';
import css from './shell.module.css';
import { type AddonPanel, addonPanels } from '../ui/widgets/addon-registry.ts';

// Each is a separate chunk: xterm and CodeMirror are large, and the first render needs none of them.
const terminalOf = (id: string) =>
  lazyView(async () => {
    // xterm measures its font once, when it opens, and nothing else on the page may have loaded that font yet.
    const font = document.fonts.load('12px "JetBrains Mono Variable"').catch(() => undefined);
    const { TerminalView } = await import('../ui/panels/terminal/terminal-view.tsx');
    await font;
    return { default: () => <TerminalView id={id} /> };
  });
const ManifestEditor = lazy(async () => ({
  default: (await import('../ui/panels/manifest/manifest-editor.tsx')).ManifestEditor,
}));
const BrowserPane = lazy(async () => ({
  default: (await import('../ui/panels/browser/browser-pane.tsx')).BrowserPane,
}));
const ApiReference = lazy(async () => {
  const [{ ApiReference: View }, { descriptionsUrl }] = await Promise.all([
    import('../ui/labs/player/api-reference.tsx'),
    import('./engine-worker.ts'),
  ]);
  return { default: () => <View descriptionsUrl={descriptionsUrl} /> };
});
const EventsTable = lazy(async () => ({
  default: (await import('../ui/panels/tables/table-panels.tsx')).EventsTable,
}));
const ResourcesTable = lazy(async () => ({
  default: (await import('../ui/panels/tables/table-panels.tsx')).ResourcesTable,
}));
const TracePanel = lazy(async () => ({
  default: (await import('../ui/panels/trace/trace-panel.tsx')).TracePanel,
}));
const FaultTray = lazy(async () => ({
  default: (await import('../ui/panels/faults/fault-tray.tsx')).FaultTray,
}));

const BUILT_IN = {
  terminal: terminalOf('t1'),
  'terminal-2': terminalOf('t2'),
  manifest: ManifestEditor,
  browser: BrowserPane,
  reference: ApiReference,
  events: EventsTable,
  resources: ResourcesTable,
  trace: TracePanel,
  faults: FaultTray,
} as const satisfies Record<BuiltInTab, unknown>;

const isBuiltIn = (tab: BottomTab): tab is BuiltInTab => Object.hasOwn(BUILT_IN, tab);

/** The label and content of a tab; the terminal's if no add-on has a panel with this id. */
export function paneOf(tab: BottomTab): Pick<AddonPanel, 'label' | 'View'> {
  if (isBuiltIn(tab)) return { label: `shell.tab.${tab}`, View: BUILT_IN[tab] };
  return addonPanels().find(({ id }) => id === tab) ?? paneOf('terminal');
}

const USABLE_DURING_RESTORE: ReadonlySet<BottomTab> = new Set([
  'terminal',
  'terminal-2',
  'manifest',
  'reference',
]);

/** The content of a tab, loaded when it is first shown. */
export function Pane({ tab }: { readonly tab: BottomTab }) {
  const t = useText();
  const { View } = paneOf(tab);
  // Left to itself, React keeps a fallback on screen for at least 300 ms.
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  useEffect(() => void preloadView(View).then(renderAgain, () => undefined), [View]);
  return (
    <ErrorBoundary resetKey={tab}>
      {!USABLE_DURING_RESTORE.has(tab) && <RestoreCover isSmall />}
      <Suspense fallback={<p className={css.loading}>{t('shell.loading')}</p>}>
        <View />
      </Suspense>
    </ErrorBoundary>
  );
}
