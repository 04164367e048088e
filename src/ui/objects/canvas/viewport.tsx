import '@xyflow/react/dist/base.css';
import {
  type CoordinateExtent,
  type Node,
  type NodeTypes,
  ReactFlow,
  useViewportStore,
  useReactFlowStoreApi,
} from '@xyflow/react';
import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
} from 'react';
import type { Point, Size } from '../../diagram/geometry.ts';
import type { CardLayout } from '../layout/types.ts';
import { DIRECTIONS, firstCard, nextCard } from './camera.ts';
import css from './canvas.module.css';
import { Scrollbar } from './scrollbar.tsx';
import { useCamera, ZOOM_MAX, ZOOM_MIN } from './use-camera.ts';
import { isFocusUnclaimed } from '../../kit/lost-focus.ts';

const proOptions = { hideAttribution: true };
const ZOOM_KEYS = ['Control', 'Meta'];

interface ViewportProps {
  readonly label: string;
  readonly help: string;
  readonly layout: CardLayout;
  readonly nodes: Node[];
  readonly nodeTypes: NodeTypes;
  readonly room: Size;
  readonly baseZoom: number;
  readonly isCentred: boolean;
  /** The cards to bring into view when they or `stamp` change, most important first. */
  readonly wanted: readonly string[];
  readonly stamp?: string;
  /** The card that the keyboard is on. */
  readonly focused: string | null;
  readonly onFocus: (id: string | null) => void;
  readonly onClick?: (event: MouseEvent) => void;
  readonly onShiftEnter?: (id: string | undefined) => void;
  readonly onPaneClick?: () => void;
  /** The edges. */
  readonly children: ReactNode;
}

export const cardIdAt = (target: EventTarget): string | undefined =>
  (target as Element).closest<HTMLElement>('[data-card]')?.dataset['card'];

/** Scrolls and zooms the cards, and moves the focus between them with the arrow keys. */
export function Viewport({
  label,
  help,
  layout,
  nodes,
  nodeTypes,
  room,
  baseZoom,
  isCentred,
  wanted,
  stamp,
  focused,
  onFocus,
  onClick,
  onShiftEnter,
  onPaneClick,
  children,
}: ViewportProps) {
  const root = useRef<HTMLDivElement>(null);
  const flow = useReactFlowStoreApi().optionsStore;
  // React Flow takes new nodes only after a paint, when the edges have already moved.
  useLayoutEffect(() => flow.getState().setNodes(nodes), [flow, nodes]);
  const zoom = useViewportStore(({ transform }) => transform[2]);
  const width = room.width / zoom;
  const height = room.height / zoom;
  const camera = useCamera(layout, room, baseZoom, isCentred);
  const extent = useMemo((): CoordinateExtent => {
    const spare = (free: number) => (isCentred ? Math.max(0, free / 2) : 0);
    const x = spare(width - layout.width);
    const y = spare(height - layout.height);
    return [
      [-x, -y],
      [Math.max(layout.width, width) - x, Math.max(layout.height, height) - y],
    ];
  }, [layout.width, layout.height, width, height, isCentred]);

  const showWanted = useEffectEvent(() => camera.show(wanted));
  const wantedStamp = [wanted, stamp, room.width, room.height, baseZoom].join();
  useEffect(() => showWanted(), [wantedStamp]);
  // Removing the focused card would drop the focus out of the graph.
  const isFocusLost = focused !== null && !layout.cards.has(focused);
  useEffect(() => {
    // React Flow may not have removed the card yet.
    const isOwn = isFocusUnclaimed() || root.current?.contains(document.activeElement) === true;
    if (isFocusLost && isOwn) root.current?.focus();
  }, [isFocusLost]);

  const moveFocus = (from: string | undefined, direction: Point) => {
    const rect = layout.cards.get(from ?? '');
    const next = rect ? nextCard(layout.cards, rect, direction) : (wanted[0] ?? firstCard(layout.cards));
    if (next === undefined) return;
    onFocus(next);
    camera.show([next]);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const id = cardIdAt(event.target);
    const direction = DIRECTIONS.get(event.key);
    if (event.shiftKey && event.key === 'Enter') onShiftEnter?.(id);
    else if (!event.shiftKey && direction !== undefined) moveFocus(id, direction);
    else return;
    event.preventDefault();
  };

  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- handles the events of the cards' buttons
    <div
      ref={root}
      className={css.root}
      role="application"
      aria-label={label}
      aria-describedby="objects-help"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- one tab stop, with arrow keys inside
      tabIndex={0}
      data-canvas
      data-own-arrows
      onClick={onClick}
      onKeyDown={onKeyDown}
      onBlur={({ currentTarget, relatedTarget }) =>
        relatedTarget !== null && !currentTarget.contains(relatedTarget) && onFocus(null)
      }
      onPointerDownCapture={() => onFocus(null)}
    >
      <p id="objects-help" className="unseen">
        {help}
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
        onPaneClick={onPaneClick}
      >
        {children}
      </ReactFlow>
      <Scrollbar axis="x" layout={layout} scrollTo={camera.scrollTo} />
      <Scrollbar axis="y" layout={layout} scrollTo={camera.scrollTo} />
    </div>
  );
}
