import './texts.ts';
import { ReactFlowProvider } from '@xyflow/react';
import { useCallback, useMemo, useState } from 'react';
import type { App } from '../../kube/relations/app.ts';
import { useSize } from '../kit/resize.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { useShownChain } from '../widgets/diagnosis/shown-chain.ts';
import { useDiagnosis } from '../widgets/diagnosis/use-diagnosis.ts';
import { GraphCanvas } from './canvas/graph-canvas.tsx';
import { NoMatches, NoObjects } from './empty-state.tsx';
import type { Filter } from './graph/filter.ts';
import type { Folding } from './graph/fold.ts';
import { COLUMN } from './layout/types.ts';
import type { Emphasis } from './marks.ts';
import css from './objects-view.module.css';
import { type Activity, activityAt } from './strip/activity.ts';
import { ControlPlaneStrip } from './strip/control-plane-strip.tsx';
import { Toolbar } from './toolbar.tsx';
import { useScene } from './use-scene.ts';

const NO_FILTER: Filter = { namespace: null, onlyProblems: false, around: null };
const NO_ROOM = { width: 0, height: 0 };
/** Turns the smallest text, 11 px, into the 14 px of a projector. */
const LARGE_TEXT_ZOOM = 1.28;
/** A highlight of more objects than this marks their stacks instead of opening them. */
const HIGHLIGHTS_PINNED_MAX = 4;

const roomOf = ({ width, height }: DOMRectReadOnly) => ({
  width: Math.floor(width),
  height: Math.floor(height),
});

function useActivity(): Activity | null {
  const showSystem = useSessionState((state) => state.showSystem);
  const isLive = useSessionState((state) => state.pace === 'live' && state.playing);
  return useThrottledAtPlayhead(
    useCallback(
      (trace: TraceWindow, us: number) => activityAt(trace, us, { showSystem, isLive }),
      [showSystem, isLive],
    ),
  );
}

/** A live graph of the API objects at the playhead. */
export function ObjectsView() {
  const session = useSession();
  const selected = useSessionState(({ selection }) =>
    selection?.kind === 'object' || selection?.kind === 'pod' ? selection.id : null,
  );
  const highlight = useSessionState((state) => state.highlight);
  const selectedPods = useSessionState((state) => state.selectedPods);
  const baseZoom = useSessionState((state) => (state.textSize === 'large' ? LARGE_TEXT_ZOOM : 1));
  const chains = useDiagnosis();
  const chain = useShownChain(selected ?? '');
  const activity = useActivity();
  const { ref, size } = useSize<HTMLDivElement, typeof NO_ROOM>(NO_ROOM, roomOf);
  const room = useMemo(
    () => ({ width: size.width / baseZoom, height: size.height / baseZoom }),
    [size, baseZoom],
  );
  const [chosenFilter, setFilter] = useState(NO_FILTER);
  const hasProblems = chains.length > 0;
  const filter = useMemo(
    () => (hasProblems ? chosenFilter : { ...chosenFilter, onlyProblems: false }),
    [chosenFilter, hasProblems],
  );
  const [choices, setChoices] = useState<ReadonlyMap<string, Folding>>(new Map());
  const onFold = (lane: string, folding: Folding) => setChoices(new Map(choices).set(lane, folding));

  const mentioned = highlight.filter((key) => key.includes('/')).slice(0, HIGHLIGHTS_PINNED_MAX);
  const selection =
    selected === null ? [] : [selected, ...(chain?.links.map(({ subject }) => subject) ?? [])];
  const { graph, scene } = useScene({
    filter,
    chains,
    pinnedKeys: [...selection, ...mentioned],
    room,
    choices,
  });
  const emphasis = useMemo(
    (): Emphasis => ({
      selected,
      highlighted: [...highlight, ...selectedPods],
      activity,
      chain,
      rootCauses: chains.map(({ rootCause }) => rootCause.subject),
    }),
    [selected, highlight, selectedPods, activity, chain, chains],
  );

  // An object that is selected elsewhere, such as in the search, must not stay hidden behind a filter.
  const [lastSelected, setLastSelected] = useState(selected);
  if (selected !== lastSelected) {
    setLastSelected(selected);
    if (selected !== null && graph.nodes.has(selected) && !scene.cardOf.has(selected)) setFilter(NO_FILTER);
  }

  const namespaces = useMemo(
    () => [...new Set(graph.lanes.map(({ namespace }) => namespace))].filter(Boolean).sort(),
    [graph],
  );
  const apps = useMemo(() => scene.lanes.flatMap(({ app }) => app ?? []), [scene]);
  const kinds = useMemo(
    () => [...new Set([...graph.nodes.values()].map(({ kind }) => kind))].join(' '),
    [graph],
  );
  const onShowApp = useCallback(
    (app: App) => {
      const own = scene.cards.filter(
        ({ lane, section, beside }) => lane.id === app.id && section === 'main' && beside === undefined,
      );
      const top = [COLUMN.workload, COLUMN.replicaSet, COLUMN.pod].flatMap((column) =>
        own.filter((card) => card.column === column),
      );
      const node = top[0]?.members[0];
      if (node !== undefined) session.select({ kind: node.kind === 'Pod' ? 'pod' : 'object', id: node.key });
    },
    [scene, session],
  );

  return (
    <div className={css.view} data-objects-view>
      <Toolbar
        namespaces={namespaces}
        apps={apps}
        problemCount={chains.length}
        selected={scene.cardOf.has(selected ?? '') ? selected : null}
        filter={filter}
        onFilter={setFilter}
        onShowApp={onShowApp}
      />
      <div ref={ref} className={css.graph}>
        {graph.nodes.size === 0 ? (
          <NoObjects />
        ) : scene.cards.length === 0 ? (
          <NoMatches onClear={() => setFilter(NO_FILTER)} />
        ) : (
          size.width > 0 && (
            <ReactFlowProvider>
              <GraphCanvas
                scene={scene}
                emphasis={emphasis}
                wanted={mentioned.some((key) => scene.cardOf.has(key)) ? mentioned : selection}
                room={size}
                baseZoom={baseZoom}
                onFold={onFold}
              />
            </ReactFlowProvider>
          )
        )}
      </div>
      <ControlPlaneStrip activity={activity} kinds={kinds} />
    </div>
  );
}
