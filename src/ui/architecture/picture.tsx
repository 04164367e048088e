/** The whole architecture at the playhead, as SVG in the scene's coordinates. */
import { memo } from 'react';
import { centreOf, type Rect } from '../diagram/geometry.ts';
import { useText } from '../kit/i18n.ts';
import { ETCD } from '../scene/cluster/model/topology.ts';
import { PLACES } from '../scene/layout.ts';
import { Box, Label, mix } from '../scene/shapes/basics.tsx';
import { LinkWire } from '../scene/stage/canvas/link-wire.tsx';
import { useSessionState } from '../session/hooks.ts';
import { useSubjects } from '../widgets/subjects/use-subjects.ts';
import { type Focus, opacityOf, subjectsOfCard } from './focus.ts';
import { CardFrame } from './layers/card-frame.tsx';
import { CardView } from './layers/card.tsx';
import { GateIcons } from './layers/contents.tsx';
import { LessonWires, LitWires, StorylineTrails } from './layers/trails.tsx';
import { type Card, HEADING_Y, type Layout } from './layout.ts';
import { isPodKind } from './model/components.ts';
import type { Storyline } from './storylines/player.ts';

interface PictureProps {
  readonly layout: Layout;
  readonly focus: Focus;
  readonly storyline: Storyline | undefined;
  readonly tour: number | null;
  /** The font size that a lesson's subjects need at the camera's zoom; 0 outside Present. */
  readonly subjectSize: number;
}

function Heading({ area, text }: { readonly area: Rect; readonly text: string }) {
  return (
    <>
      <Label x={centreOf(area).x} y={HEADING_Y} size={22} weight={600} anchor="middle" fill="var(--t2)">
        {text}
      </Label>
      <path d={`M${area.x} ${HEADING_Y + 24}v-7h${area.width}v7`} stroke="var(--line2)" strokeWidth={1.5} />
    </>
  );
}

export const Picture = memo(function Picture({ layout, focus, storyline, tour, subjectSize }: PictureProps) {
  const t = useText();
  const cluster = useSessionState((state) => state.cluster);
  const isInLesson = useSessionState((state) => state.lesson !== null);
  const isFederationLayer = useSessionState((state) => state.layer === 'federation');
  const subjects = useSubjects();
  const { cards, topology, nodesArea, outsideArea } = layout;
  const opacity = (card: Card) => opacityOf(card, focus, tour, isInLesson || tour !== null);
  const brightest = (kind: string) => Math.max(0, ...cards.filter((card) => card.kind === kind).map(opacity));
  const hasFederation = isFederationLayer || subjects.some((one) => /karmada|^cluster\//.test(one));
  const isDrawn = (card: Card) => hasFederation || !(card.kind === 'member' || (isInLesson && card.isAbsent));
  const sizeOf = (card: Card) =>
    subjectsOfCard(card).some((one) => subjects.includes(one)) ? subjectSize : 0;
  // An enlarged tile lies over its neighbors.
  const layerOf = (card: Card) => Number(isPodKind(card.kind) && sizeOf(card) > 0);
  const controlPlane = t('scene.controlPlane');
  const gates = (
    <g data-id="gates" opacity={brightest('apiserver')}>
      <GateIcons />
    </g>
  );
  return (
    <g fill="none" strokeLinecap="round" strokeLinejoin="round">
      {/* A close-up would cut through them. */}
      <g data-id="headings" opacity={focus.area.y < HEADING_Y ? 1 : 0}>
        <Heading area={PLACES.controlPlane} text={cluster ? `${cluster} · ${controlPlane}` : controlPlane} />
        <Heading area={nodesArea} text={t('architecture.nodes')} />
        <Heading area={outsideArea} text={t('architecture.outside')} />
      </g>
      <g data-subject="control-plane">
        <Box
          box={PLACES.controlPlane}
          radius={22}
          fill={mix('var(--bg)', 'var(--s3)', 0.25)}
          stroke="var(--line)"
        />
      </g>
      {[...layout.cluster.links].map(([card, { wire }]) => (
        <LinkWire
          key={card}
          wire={card === ETCD ? 'etcd' : 'http'}
          pairs={topology.pairsOf(card)}
          points={wire}
        />
      ))}
      {layout.index.has('load-balancer') && (
        <path d={`M${centreOf(PLACES.client).x} 268v36`} stroke="var(--line2)" strokeWidth={1.5} />
      )}
      <g data-id="etcd" opacity={brightest('etcd')}>
        <CardFrame box={PLACES.etcd} kind="etcd" title="etcd" />
      </g>
      {cards
        .filter(isDrawn)
        .toSorted((a, b) => layerOf(a) - layerOf(b))
        .map((card) => (
          <CardView
            key={card.id}
            card={card}
            machine={topology.machines.find(({ name }) => card.node === `nodes/${name}`)}
            opacity={opacity(card)}
            sizeMin={sizeOf(card)}
          />
        ))}
      {isInLesson ? (
        <LessonWires wires={focus.wires} layout={layout} />
      ) : (
        <LitWires wires={focus.wires} layout={layout} />
      )}
      {storyline ? <StorylineTrails storyline={storyline} layout={layout} gates={gates} /> : gates}
    </g>
  );
});
