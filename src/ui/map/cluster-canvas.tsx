import '@xyflow/react/dist/base.css';
import {
  type AriaLabelConfig,
  type NodeTypes,
  ReactFlow,
  ReactFlowProvider,
  useReactFlow,
  useStore,
} from '@xyflow/react';
import { type CSSProperties, type RefObject, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { type Translate, useText } from '../kit/i18n.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { cornerControls, coveredCorner } from '../scene/cluster/input/avoid-corner.ts';
import { type Camera, makeCamera, ZOOM_MAX, ZOOM_MIN } from './camera.ts';
import css from './cluster-canvas.module.css';
import { WireLayer } from './edges/wire-layer.tsx';
import type { Layout } from './graph/layout.ts';
import type { Depth, MapForm } from './graph/model.ts';
import type { Rect } from './graph/rect.ts';
import type { MapMessage } from './graph/messages.ts';
import { listenForKeys } from '../scene/cluster/input/keyboard.ts';
import { Legend } from './legend.tsx';
import { listenForLongPress } from '../scene/cluster/input/long-press.ts';
import { ApiserverCard } from './cards/apiserver-card.tsx';
import { BrowserCard } from './cards/browser-card.tsx';
import { ClientsCard } from './cards/clients-card.tsx';
import { ControlPlane } from './cards/control-plane.tsx';
import { EtcdCard } from './cards/etcd-card.tsx';
import { FoldedControlPlane } from './cards/folded-control-plane.tsx';
import { KubectlCard } from './cards/kubectl-card.tsx';
import { ControlLoopCard } from './cards/control-loop-card.tsx';
import { MachineCard } from './cards/machine-card.tsx';
import { NodesFrame } from './cards/nodes-frame.tsx';
import { ObjectTray } from './cards/object-tray.tsx';
import { OnDiskLine } from './cards/on-disk-line.tsx';
import { PacketLine } from './cards/packet-line.tsx';
import { CompareCard } from './cards/compare-card.tsx';
import { PodSummary } from './cards/pod-summary.tsx';
import { PortraitCard } from './cards/portrait-card.tsx';
import { OtherMachinesCard } from './cards/other-machines-card.tsx';
import { ServiceCard } from './cards/service-card.tsx';
import { SystemPodsNote } from './cards/system-pods.tsx';
import { SmallCard } from './cards/small-card.tsx';
import { StoryCard } from './cards/story-card.tsx';
import { TileCard } from './cards/tile-card.tsx';
import { WaitingPods } from './cards/waiting-pods.tsx';
import { DotBackground } from './dot-background.tsx';
import { MessageLayer } from './overlay/message-layer.tsx';
import { Minimap } from './minimap.tsx';
import { PodFilterBar } from '../scene/cluster/input/pod-filter-bar.tsx';
import { useMovedScene } from './use-moved-scene.ts';
import { useScene } from './use-scene.ts';
import { legibleAt, SMALLEST_COMPACT_TEXT, SMALLEST_TEXT } from './view/legible.ts';
import { ZoomControls } from '../scene/cluster/input/zoom-controls.tsx';
import { observeResize } from '../kit/resize.ts';

const nodeTypes: NodeTypes = {
  apiserver: ApiserverCard,
  browser: BrowserCard,
  clients: ClientsCard,
  controlPlane: ControlPlane,
  etcd: EtcdCard,
  folded: FoldedControlPlane,
  kubectl: KubectlCard,
  loop: ControlLoopCard,
  machine: MachineCard,
  nodesFrame: NodesFrame,
  note: SystemPodsNote,
  objectTray: ObjectTray,
  onDisk: OnDiskLine,
  packetLine: PacketLine,
  pair: CompareCard,
  podSummary: PodSummary,
  portrait: PortraitCard,
  rest: OtherMachinesCard,
  service: ServiceCard,
  small: SmallCard,
  story: StoryCard,
  tile: TileCard,
  waiting: WaitingPods,
};
const proOptions = { hideAttribution: true };
/** Above this only what is in sight is in the document. */
const NODES_MANY = 160;

/** Inside another page the wheel belongs to that page; it zooms only with Ctrl or Cmd. */
const embedded = globalThis.window !== undefined && window.self !== window.top;

interface ClusterCanvasProps {
  readonly beside?: boolean;
  /** A picture that is taken and not touched: no controls lie over it. Messages are drawn with so many px to one of the page; 0 = it is no such picture. */
  readonly still?: number;
  /** Cards stay where they are: for a page that has no way to put them back. */
  readonly fixed?: boolean;
}

/** The map at the playhead: parts, wires and messages. With `beside` it is one half of a comparison. */
export function ClusterCanvas({ beside = false, still = 0, fixed = false }: ClusterCanvasProps) {
  return (
    <ReactFlowProvider>
      <Picture beside={beside} still={still} fixed={fixed} />
    </ReactFlowProvider>
  );
}

/** What a finger can hit, in px of the screen. */
const FINGER = 44;
/** Where text has to be larger than this, only names are left. */
const DISTANT_ABOVE = 24;
/** The forms of the picture that say less from afar. */
const FADING: ReadonlySet<MapForm> = new Set(['wide', 'compact', 'small', 'road', 'small-road']);

function Picture({ beside, still, fixed }: Required<ClusterCanvasProps>) {
  const t = useText();
  const session = useSession();
  const root = useRef<HTMLDivElement>(null);
  const { scene, bounds, hasMoves } = useMovedScene(useScene(beside, still > 0), root, still === 0 && !fixed);
  const { form } = scene.graph;
  const isPortrait = scene.graph.portrait !== null;
  const textSize = useSessionState((state) => state.textSize);
  const legible = useStore((flow) => legibleAt(flow.transform[2], textSize));
  const finger = useStore((flow) => Math.ceil(FINGER / flow.transform[2]));
  const isFar =
    FADING.has(form) &&
    legible > (form === 'wide' || form === 'road' ? SMALLEST_TEXT : SMALLEST_COMPACT_TEXT);
  const { drag, isMoved, following, track } = useCamera(root, scene.layout, bounds, still > 0);
  useOwnKeys(root);
  const ariaLabels = useMemo(() => ariaLabelsOf(t), [t]);
  return (
    <div
      ref={root}
      className={css.root}
      role="application"
      aria-label={t('canvas.label')}
      aria-describedby="canvas-help"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- an application has its own keys: one tab stop, arrows inside
      tabIndex={0}
      data-depth={scene.depth}
      data-form={isPortrait ? 'portrait' : form}
      data-distant={isFar && legible > DISTANT_ABOVE}
      data-far={isFar}
      style={{ '--legible': `${legible}px`, '--finger': `${finger}px` } as CSSProperties}
    >
      <p id="canvas-help" className="unseen">
        {t('canvas.help')}
      </p>
      <ReactFlow
        nodes={scene.nodes}
        nodeTypes={nodeTypes}
        ariaLabelConfig={ariaLabels}
        proOptions={proOptions}
        minZoom={ZOOM_MIN}
        maxZoom={ZOOM_MAX}
        nodesDraggable={false}
        nodesConnectable={false}
        nodesFocusable={false}
        elementsSelectable={false}
        disableKeyboardA11y
        zoomOnDoubleClick={false}
        zoomOnScroll={!embedded}
        preventScrolling={!embedded}
        zoomActivationKeyCode={embedded ? ['Control', 'Meta'] : null}
        panActivationKeyCode={null}
        deleteKeyCode={null}
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        onlyRenderVisibleElements={scene.nodes.length > NODES_MANY}
        {...drag}
        onPaneClick={() => !session.state.pinned && session.select(null)}
      >
        <DotBackground />
        <WireLayer routes={scene.routes} states={scene.states} graph={scene.graph} />
        <MessageLayer picture={scene} onFrame={track} scale={still} />
        {still === 0 && !isPortrait && <Minimap layout={scene.layout} bounds={bounds} />}
      </ReactFlow>
      {still === 0 && (
        <OverMap
          beside={beside}
          form={form}
          depth={scene.depth}
          isMoved={isMoved}
          canPutBack={hasMoves && !fixed}
          following={following}
        />
      )}
    </div>
  );
}

interface OverMapProps {
  readonly beside: boolean;
  readonly form: MapForm;
  readonly depth: Depth;
  readonly isMoved: boolean;
  readonly canPutBack: boolean;
  readonly following: boolean;
}

/** What a reader needs to find the way on the map, and what its signs mean. */
function OverMap({ beside, form, depth, isMoved, canPutBack, following }: OverMapProps) {
  const isStory = form === 'story' || form === 'story-road';
  return (
    <>
      {!beside && <PodFilterBar />}
      {!beside && (!isStory || isMoved || canPutBack || following) && (
        <ZoomControls
          following={following}
          canPutBack={canPutBack}
          level={form === 'small' || form === 'small-road'}
        />
      )}
      {form === 'wide' && depth === 'components' && <Legend />}
    </>
  );
}

/** The camera: fits at first and after every change of size, until a person moves it; then it stays where it was put. */
function useCamera(root: RefObject<HTMLDivElement | null>, layout: Layout, bounds: Rect, isStill: boolean) {
  const session = useSession();
  const flow = useReactFlow();
  const camera = useRef<Camera | null>(null);
  const current = useRef(layout);
  const seen = useRef(bounds);
  const moved = useRef(false);
  const picture = `${layout.width} ${layout.height}`;
  // The picture that was moved by hand: another one has not been.
  const [movedPicture, setMovedPicture] = useState('');
  const [following, setFollowing] = useState(false);

  // Before the other effects: they fit what is laid out now.
  useEffect(() => {
    current.current = layout;
    seen.current = bounds;
  }, [layout, bounds]);

  useEffect(() => {
    const element = root.current;
    if (!element) return;
    const made = makeCamera({
      flow,
      sizeOf: () => ({ width: element.clientWidth, height: element.clientHeight }),
      roomOf: () => element.getBoundingClientRect(),
      cornerOf: () => coveredCorner(element),
      layoutOf: () => current.current,
      boundsOf: () => seen.current,
      windowOf: () => ({ width: window.innerWidth, height: window.innerHeight }),
      hasColumn: () => !isStill && session.state.textSize === 'normal',
      reducedMotion: () => session.state.reducedMotion,
      onFollow: setFollowing,
    });
    camera.current = made;
    const move = (next: boolean) => {
      moved.current = next;
      setMovedPicture(next ? `${current.current.width} ${current.current.height}` : '');
    };
    const byHand = () => move(true);
    let isNear = false;
    let wasMoved = false;
    const pane = element.querySelector('.react-flow__pane');
    pane?.addEventListener('wheel', byHand, { passive: true });
    // The view switch changes its width with the language.
    const stopResize = observeResize(
      [element, ...cornerControls(element)],
      () => !moved.current && made.fit(false),
    );
    const stopView = session.onView((command) => {
      if (typeof command === 'object') {
        // Nothing else moves the camera meanwhile.
        if (command.near !== null && !isNear) wasMoved = moved.current;
        isNear = command.near !== null;
        moved.current = isNear || wasMoved;
        return made.comeNear(command.near);
      }
      if (command === 'fit' || command === 'zoom-in' || command === 'zoom-out') move(command !== 'fit');
      if (command === 'fit') made.fit(true);
      else if (command === 'zoom-in') made.zoomBy(1.25);
      else if (command === 'zoom-out') made.zoomBy(0.8);
      else if (command === 'follow') made.toggleFollow();
      else if (command === 'leave') made.leaveFollow();
    });
    return () => {
      stopView();
      stopResize();
      pane?.removeEventListener('wheel', byHand);
    };
  }, [flow, root, session, isStill]);

  // Another depth or another set of machines is another picture: it is shown whole.
  const { width, height } = layout;
  useEffect(() => {
    moved.current = false;
    camera.current?.fit(false);
  }, [width, height]);
  // A card that was put outside comes into view, unless the camera is where a person wants it.
  const extent = `${bounds.x} ${bounds.y} ${bounds.width} ${bounds.height}`;
  useEffect(() => {
    if (!moved.current) camera.current?.fit(false);
  }, [extent]);
  const drag = {
    onMoveStart: (event: unknown) => camera.current?.setDragging(event !== null),
    onMove: (event: unknown) => {
      if (event === null || moved.current) return;
      moved.current = true;
      setMovedPicture(picture);
    },
    onMoveEnd: () => camera.current?.setDragging(false),
  };
  const track = useCallback((tokens: readonly MapMessage[], playing: boolean) => {
    camera.current?.track(tokens, playing);
  }, []);
  return { drag, isMoved: movedPicture === picture, following, track };
}

function useOwnKeys(root: RefObject<HTMLDivElement | null>): void {
  useEffect(() => {
    const element = root.current;
    if (!element) return undefined;
    const stops = [listenForKeys(element), listenForLongPress(element)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [root]);
}

function ariaLabelsOf(t: Translate): Partial<AriaLabelConfig> {
  return {
    'node.a11yDescription.default': t('canvas.help'),
    'node.a11yDescription.keyboardDisabled': t('canvas.help'),
    'edge.a11yDescription.default': t('canvas.help'),
    'controls.ariaLabel': t('canvas.zoom'),
    'controls.zoomIn.ariaLabel': t('canvas.zoom.in'),
    'controls.zoomOut.ariaLabel': t('canvas.zoom.out'),
    'controls.fitView.ariaLabel': t('canvas.zoom.fit'),
    'minimap.ariaLabel': t('canvas.minimap'),
  };
}
