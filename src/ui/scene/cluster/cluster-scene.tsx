/** The whole cluster as one scene on React Flow: the Cluster view of every mode. */
import '@xyflow/react/dist/base.css';
import './texts.ts';
import { ReactFlow, ReactFlowProvider, type ReactFlowState, useStore, ViewportPortal } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef } from 'react';
import { viewportFor, visibleRectOf } from '../../diagram/camera.ts';
import { inflate, overlaps, type Size } from '../../diagram/geometry.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { isPresentationLayout } from '../../session/presenting.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import css from './cluster-scene.module.css';
import { listenForKeys } from './input/keyboard.ts';
import { listenForLongPress } from './input/long-press.ts';
import { Minimap } from './input/minimap.tsx';
import { PodFilterBar } from './input/pod-filter-bar.tsx';
import { useCamera, ZOOM } from './input/use-camera.ts';
import { useCardMoves } from './input/use-card-moves.ts';
import { useStory } from './input/use-story.ts';
import { useTopology } from './input/use-topology.ts';
import { ZoomControls } from './input/zoom-controls.tsx';
import { MessageLegend } from './layers/message-legend.tsx';
import { SERVICES_MAX } from './layers/traffic.tsx';
import { type Arrangement, type ClusterLayout, clusterLayoutOf, extentOf, isNodeCard } from './layout.ts';
import { CONTAINERS_ZOOM, type Detail, OPEN_ZOOM, PRESENTED_NAME_SIZE, textSizeAt } from './model/detail.ts';
import { sceneTrafficAt } from './model/services.ts';
import { isOwnCard, type Topology } from './model/topology.ts';
import { Picture } from './picture.tsx';
import { TOPICS } from './topics.ts';
import { isProgramPart } from '../../../protocol/external-program.ts';

const TOPIC_SHOTS = TOPICS.map(({ shotOf }) => shotOf);
const OPTIONS = { hideAttribution: true } as const;
const DEPTH_NAMES = { 1: 'story', 2: 'components', 3: 'wire' } as const;
/** Inside another page the wheel belongs to that page, and zooms only with Ctrl or Cmd. */
const IS_EMBEDDED = globalThis.window !== undefined && window.self !== window.top;
/** The wide arrangement has more detail, so the stacked one must be this much larger to win. */
const STACKED_GAIN_MIN = 1.3;
/** Below this zoom, the wide arrangement loses its small labels. */
const WIDE_ZOOM_MIN = 0.62;
/** The wide arrangement also needs a column for the Services, which the compact one has above its nodes. */
const COMPACT_BELOW_ZOOM = 1;
const COMPACT_GAIN_MIN = 1.05;

export interface ClusterSceneProps {
  /** For an export: no controls, and no transitions. */
  readonly isStill: boolean;
  /** Cards cannot be moved, for a page that has no way to put them back. */
  readonly isFixed: boolean;
  /** One half of a comparison: no controls, and highlights mark the differences. */
  readonly isCompared?: boolean;
}

/** Real programs do not count, so that the arrangement stays when one connects. */
function zoomFor(layout: ClusterLayout, size: Size): number {
  const cards = new Map([...layout.cards].filter(([id]) => !isProgramPart(id) && !isOwnCard(id)));
  return viewportFor(extentOf({ ...layout, cards }, false), size).zoom;
}

/** Lessons are directed for the wide arrangement, so they never get the compact one. */
function useGivenLayout(topology: Topology, isLesson: boolean): ClusterLayout {
  const [wide, compact, stacked] = useMemo(() => {
    const of = (arrangement: Arrangement) => clusterLayoutOf(topology, arrangement);
    return [of('wide'), of('compact'), of('stacked')] as const;
  }, [topology]);
  return useStore((size) => {
    const zoomOf = (layout: ClusterLayout) => zoomFor(layout, size);
    const isCompact =
      !isLesson && zoomOf(wide) < COMPACT_BELOW_ZOOM && zoomOf(compact) > zoomOf(wide) * COMPACT_GAIN_MIN;
    const best = isCompact ? compact : wide;
    return zoomOf(best) < WIDE_ZOOM_MIN && zoomOf(stacked) > zoomOf(best) * STACKED_GAIN_MIN ? stacked : best;
  });
}

/** Components open as the user zooms in, and at the deeper levels whenever single messages can be followed. */
function useDetail(isMoved: boolean): Detail {
  const setting = useSessionState((state) => state.textSize);
  const showsMessages = useSessionState(({ depth, pace }) => depth === 3 || (depth === 2 && pace !== 'live'));
  const textSize = useStore(({ transform }) => textSizeAt(transform[2], setting));
  const isOpen = useStore(({ transform }) => isMoved && transform[2] >= OPEN_ZOOM) || showsMessages;
  const showsContainers = useStore(({ transform }) => transform[2] >= CONTAINERS_ZOOM);
  const nameSize = useSessionState(isPresentationLayout) ? PRESENTED_NAME_SIZE : undefined;
  return useMemo(
    () => ({ textSize, isLarge: setting === 'large', isOpen, showsContainers, nameSize }),
    [textSize, setting, isOpen, showsContainers, nameSize],
  );
}

/** Nodes in a grid are drawn only while they are near the screen. */
function hiddenNodesOf(
  { cards, nodesFrame }: ClusterLayout,
  { transform: [x, y, zoom], width, height }: ReactFlowState,
): string {
  if (nodesFrame === null) return '';
  const visible = inflate(visibleRectOf({ x, y, zoom }, { width, height }), 200);
  return [...cards].flatMap(([id, box]) => (isNodeCard(id) && !overlaps(box, visible) ? [id] : [])).join(' ');
}

function Scene({ isStill, isFixed, isCompared = false }: ClusterSceneProps) {
  const t = useText();
  const session = useSession();
  const root = useRef<HTMLDivElement>(null);
  const roster = useSessionState((state) => state.roster);
  const depth = useSessionState((state) => state.depth);
  const isLesson = useSessionState((state) => state.lesson !== null);
  const topology = useTopology();
  const { layout, settled, hasMoves } = useCardMoves(
    useGivenLayout(topology, isLesson),
    root,
    !isStill && !isFixed,
  );
  const servicesMax = SERVICES_MAX[layout.arrangement];
  const traffic = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => sceneTrafficAt(trace, us, servicesMax), [servicesMax]),
  );
  const hasTraffic = traffic.hasUsers || traffic.services.length > 0;
  const extent = useMemo(() => extentOf(settled, hasTraffic), [settled, hasTraffic]);
  const story = useStory(topology, settled, TOPIC_SHOTS);
  const camera = useCamera(root, { layout: settled, extent, story, isStill });
  const detail = useDetail(camera.isMoved);
  const hasControls = !isStill && !isCompared;
  // In a replay it would cover the topics.
  const hasLegend = useSessionState(({ replay }) => hasControls && (replay === null || depth === 3));
  const hidden = useStore((flow) => hiddenNodesOf(layout, flow));
  useEffect(() => {
    const stops = root.current ? [listenForKeys(root.current), listenForLongPress(root.current)] : [];
    return () => {
      for (const stop of stops) stop();
    };
  }, []);
  return (
    <div
      ref={root}
      className={css.root}
      role="application"
      aria-label={t('canvas.label')}
      aria-describedby="canvas-help"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- one tab stop, with arrow keys inside
      tabIndex={0}
      data-depth={DEPTH_NAMES[depth]}
      data-form={`scene-${layout.arrangement}`}
      data-lesson={isLesson}
      data-still={isStill}
      data-compared={isCompared}
    >
      <p id="canvas-help" className="unseen">
        {t('canvas.help')}
      </p>
      <ReactFlow
        proOptions={OPTIONS}
        minZoom={ZOOM.min}
        maxZoom={ZOOM.max}
        disableKeyboardA11y
        zoomOnDoubleClick={false}
        zoomOnScroll={!IS_EMBEDDED}
        preventScrolling={!IS_EMBEDDED}
        zoomActivationKeyCode={IS_EMBEDDED ? ['Control', 'Meta'] : null}
        panActivationKeyCode={null}
        deleteKeyCode={null}
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        onMove={camera.onMove}
        onPaneClick={() => !session.state.pinned && session.select(null)}
      >
        <ViewportPortal>
          {/* An export measures the element, so it needs a size. */}
          <svg className={css.picture} width={1000} height={1000}>
            {roster.length > 0 && (
              <Picture
                {...{ topology, layout, detail, traffic, story, hidden }}
                onZoom={camera.zoomTo}
                onSelectedAt={camera.follow}
              />
            )}
          </svg>
        </ViewportPortal>
      </ReactFlow>
      {hasControls && <PodFilterBar />}
      {hasLegend && <MessageLegend layout={layout} />}
      {!isStill && camera.isMoved && <Minimap layout={layout} extent={extent} />}
      {hasControls && ((layout.arrangement !== 'stacked' && !isLesson) || camera.isMoved) && (
        <ZoomControls
          following={camera.isFollowing}
          isMoved={camera.isMoved}
          canPutBack={hasMoves && !isFixed}
          level={depth === 3}
        />
      )}
    </div>
  );
}

export function ClusterScene(props: ClusterSceneProps) {
  return (
    <ReactFlowProvider>
      <Scene {...props} />
    </ReactFlowProvider>
  );
}
