import '@xyflow/react/dist/base.css';
import { type CoordinateExtent, type NodeTypes, ReactFlow, useStore } from '@xyflow/react';
import {
  type KeyboardEvent,
  type MouseEvent,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
} from 'react';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { ObjectCard } from '../cards/object-card.tsx';
import type { Folding } from '../graph/fold.ts';
import type { Point, Size } from '../../diagram/geometry.ts';
import { type Emphasis, marksOf } from '../marks.ts';
import type { Scene } from '../scene.ts';
import { DIRECTIONS, firstCard, nextCard } from './camera.ts';
import css from './canvas.module.css';
import { EdgeLayer } from './edge-layer.tsx';
import { useFlowNodes } from './flow-nodes.ts';
import { Heading, Lane, ReleaseFrame } from './lane.tsx';
import { Scrollbar } from './scrollbar.tsx';
import { useCamera, ZOOM_MAX, ZOOM_MIN } from './use-camera.ts';

const nodeTypes = {
  card: ObjectCard,
  lane: Lane,
  release: ReleaseFrame,
  heading: Heading,
} as unknown as NodeTypes;
const proOptions = { hideAttribution: true };
const ZOOM_KEYS = ['Control', 'Meta'];

interface GraphCanvasProps {
  readonly scene: Scene;
  readonly emphasis: Emphasis;
  /** The keys to bring into view when they change, most important first. */
  readonly wanted: readonly string[];
  readonly room: Size;
  readonly baseZoom: number;
  readonly isCentred: boolean;
  readonly onFold: (lane: string, folding: Folding) => void;
}

export function GraphCanvas({
  scene,
  emphasis,
  wanted,
  room,
  baseZoom,
  isCentred,
  onFold,
}: GraphCanvasProps) {
  const t = useText();
  const session = useSession();
  const colours = useAppColours();
  const root = useRef<HTMLDivElement>(null);
  const { layout } = scene;
  const zoom = useStore(({ transform }) => transform[2]);
  const [width, height] = [room.width / zoom, room.height / zoom];
  const camera = useCamera(layout, room, baseZoom, isCentred);
  const [focused, setFocused] = useState<string | null>(null);

  const marks = useMemo(() => marksOf(scene, emphasis), [scene, emphasis]);
  const nodes = useFlowNodes(scene, { marks, colours, focused, width: isCentred ? 0 : width });
  const extent = useMemo((): CoordinateExtent => {
    const spare = (free: number) => (isCentred ? Math.max(0, free / 2) : 0);
    const [x, y] = [spare(width - layout.width), spare(height - layout.height)];
    return [
      [-x, -y],
      [Math.max(layout.width, width) - x, Math.max(layout.height, height) - y],
    ];
  }, [layout.width, layout.height, width, height, isCentred]);

  const wantedCards = wanted.flatMap((key) => scene.cardOf.get(key) ?? []);
  const showWanted = useEffectEvent(() => camera.show(wantedCards));
  // Cards move when a diagnosis arrives and unrelated objects make room for it.
  // A lesson's subjects also stay in view when other cards push them.
  const places = emphasis.subjects?.length
    ? wantedCards.map((id) => JSON.stringify(layout.cards.get(id)))
    : [];
  const wantedStamp = [
    wantedCards,
    places,
    room.width,
    room.height,
    baseZoom,
    emphasis.chain?.links.length,
  ].join();
  useEffect(() => showWanted(), [wantedStamp]);
  // Removing the focused card would drop the focus out of the graph.
  const isFocusLost = focused !== null && !layout.cards.has(focused);
  useEffect(() => {
    if (isFocusLost && document.activeElement === document.body) root.current?.focus();
  }, [isFocusLost]);

  const toggleLane = (id: string | undefined) => {
    const lane = scene.lanes.find((one) => one.id === id);
    if (lane?.action !== undefined) onFold(lane.id, lane.action === 'expand' ? 'expanded' : 'collapsed');
  };
  const cardAt = (target: EventTarget) => {
    const id = (target as Element).closest<HTMLElement>('[data-card]')?.dataset['card'];
    return scene.cards.find((card) => card.id === id);
  };
  const onClick = ({ target }: MouseEvent) => {
    toggleLane((target as Element).closest<HTMLElement>('[data-lane]')?.dataset['lane']);
    const card = cardAt(target);
    if (card === undefined) return;
    const [{ key, object }, second] = card.members;
    if (second !== undefined) return onFold(card.lane.id, 'expanded');
    // A missing object has nothing to inspect, but the object that refers to it explains it.
    const referrer = scene.edges.find(({ to }) => to === card.id)?.from;
    const id = object === undefined ? scene.cards.find((one) => one.id === referrer)?.members[0].key : key;
    if (id !== undefined) session.select({ kind: id.startsWith('pods/') ? 'pod' : 'object', id });
  };
  const moveFocus = (from: string | undefined, direction: Point) => {
    const rect = layout.cards.get(from ?? '');
    const next = rect ? nextCard(layout.cards, rect, direction) : (wantedCards[0] ?? firstCard(layout.cards));
    if (next === undefined) return;
    setFocused(next);
    camera.show([next]);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const card = cardAt(event.target);
    const direction = DIRECTIONS.get(event.key);
    if (event.shiftKey && event.key === 'Enter') toggleLane(card?.lane.id);
    else if (!event.shiftKey && direction !== undefined) moveFocus(card?.id, direction);
    else return;
    event.preventDefault();
  };

  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- handles the events of the cards' buttons
    <div
      ref={root}
      className={css.root}
      role="application"
      aria-label={t('objects.label')}
      aria-describedby="objects-help"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- one tab stop, with arrow keys inside
      tabIndex={0}
      data-canvas
      data-own-arrows
      onClick={onClick}
      onKeyDown={onKeyDown}
      onBlur={({ currentTarget, relatedTarget }) =>
        relatedTarget !== null && !currentTarget.contains(relatedTarget) && setFocused(null)
      }
      onPointerDownCapture={() => setFocused(null)}
    >
      <p id="objects-help" className="unseen">
        {t('objects.help')}
      </p>
      <ReactFlow
        id="objects"
        nodes={nodes}
        nodeTypes={nodeTypes}
        proOptions={proOptions}
        minZoom={ZOOM_MIN}
        maxZoom={ZOOM_MAX}
        translateExtent={extent}
        nodesDraggable={false}
        nodesConnectable={false}
        nodesFocusable={false}
        elementsSelectable={false}
        disableKeyboardA11y
        onlyRenderVisibleElements
        panOnScroll
        panOnScrollSpeed={1}
        zoomOnDoubleClick={false}
        zoomActivationKeyCode={ZOOM_KEYS}
        panActivationKeyCode={null}
        deleteKeyCode={null}
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        onMoveStart={() => root.current?.toggleAttribute('data-moving', true)}
        onMoveEnd={() => root.current?.toggleAttribute('data-moving', false)}
        onPaneClick={() => !session.state.pinned && session.select(null)}
      >
        <EdgeLayer scene={scene} lit={marks.litEdges} />
      </ReactFlow>
      <Scrollbar axis="x" layout={layout} scrollTo={camera.scrollTo} />
      <Scrollbar axis="y" layout={layout} scrollTo={camera.scrollTo} />
    </div>
  );
}
