import { type NodeTypes, useViewportStore } from '@xyflow/react';
import { type MouseEvent, useMemo, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { ObjectCard } from '../cards/object-card.tsx';
import type { Folding } from '../graph/fold.ts';
import type { Size } from '../../diagram/geometry.ts';
import { type Emphasis, marksOf } from '../marks.ts';
import type { Scene } from '../scene.ts';
import { EdgeLayer } from './edge-layer.tsx';
import { useFlowNodes } from './flow-nodes.ts';
import { Heading, Lane, ReleaseFrame } from './lane.tsx';
import { cardIdAt, Viewport } from './viewport.tsx';

const nodeTypes = {
  card: ObjectCard,
  lane: Lane,
  release: ReleaseFrame,
  heading: Heading,
} as unknown as NodeTypes;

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
  const { layout } = scene;
  const zoom = useViewportStore(({ transform }) => transform[2]);
  const width = room.width / zoom;
  const [focused, setFocused] = useState<string | null>(null);

  const marks = useMemo(() => marksOf(scene, emphasis), [scene, emphasis]);
  const nodes = useFlowNodes(scene, { marks, colours, focused, width: isCentred ? 0 : width });

  const wantedCards = wanted.flatMap((key) => scene.cardOf.get(key) ?? []);
  // Cards move when a diagnosis arrives and unrelated objects make room for it.
  // A lesson's subjects also stay in view when other cards push them.
  const places = emphasis.subjects?.length
    ? wantedCards.map((id) => JSON.stringify(layout.cards.get(id)))
    : [];

  const toggleLane = (id: string | undefined) => {
    const lane = scene.lanes.find((one) => one.id === id);
    if (lane?.action !== undefined) onFold(lane.id, lane.action === 'expand' ? 'expanded' : 'collapsed');
  };
  const cardWithId = (id: string | undefined) => scene.cards.find((card) => card.id === id);
  const onClick = ({ target }: MouseEvent) => {
    toggleLane((target as Element).closest<HTMLElement>('[data-lane]')?.dataset['lane']);
    const card = cardWithId(cardIdAt(target));
    if (card === undefined) return;
    const [{ key, object }, second] = card.members;
    if (second !== undefined) return onFold(card.lane.id, 'expanded');
    // A missing object has nothing to inspect, but the object that refers to it explains it.
    const referrer = scene.edges.find(({ to }) => to === card.id)?.from;
    const id = object === undefined ? scene.cards.find((one) => one.id === referrer)?.members[0].key : key;
    if (id !== undefined) session.select({ kind: id.startsWith('pods/') ? 'pod' : 'object', id });
  };

  return (
    <Viewport
      label={t('objects.label')}
      help={t('objects.help')}
      layout={layout}
      nodes={nodes}
      nodeTypes={nodeTypes}
      room={room}
      baseZoom={baseZoom}
      isCentred={isCentred}
      wanted={wantedCards}
      stamp={[places, emphasis.chain?.links.length].join()}
      focused={focused}
      onFocus={setFocused}
      onClick={onClick}
      onShiftEnter={(id) => toggleLane(cardWithId(id)?.lane.id)}
      onPaneClick={() => !session.state.pinned && session.select(null)}
    >
      <EdgeLayer scene={scene} lit={marks.litEdges} />
    </Viewport>
  );
}
