/** The whole architecture of the current world in one picture. */
import type { CSSProperties } from 'react';
import { useText } from '../kit/i18n.ts';
import { useSize } from '../kit/resize.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { isPresentationLayout } from '../session/presenting.ts';
import css from './architecture-view.module.css';
import { Caption, Toolbar } from './bars.tsx';
import { CardButton } from './card-button.tsx';
import { CardDetails } from './card-details.tsx';
import { ControlPlaneFrame, NodeFrame } from './frames.tsx';
import { detailSizeOf, type Size } from './layout/geometry.ts';
import { fitPicture } from './layout/layout.ts';
import { isPodKind } from './model/components.ts';
import { API_GROUP } from './model/links.ts';
import { TokenLayer } from './token-layer.tsx';
import { addedAt } from './tour.ts';
import { usePicture } from './use-picture.ts';
import { Legend, WireLayer } from './wire-layer.tsx';
import wires from './wires.module.css';

const sizeOf = ({ width, height }: DOMRectReadOnly): Size => ({ width, height });

export function ArchitectureView() {
  const t = useText();
  const { ref, size } = useSize<HTMLDivElement, Size | null>(null, sizeOf);
  const isInLesson = useSessionState((state) => state.lesson !== null);
  const isPresentation = useSessionState(isPresentationLayout);
  const isStarting = useSessionState((state) => state.engine === 'starting');
  return (
    <div className={css.view} data-architecture data-presentation={isPresentation}>
      {!isInLesson && <Toolbar />}
      <div ref={ref} className={css.space}>
        {isStarting ? (
          <p className={css.starting} role="status">
            {t('architecture.starting')}
          </p>
        ) : (
          size !== null && <Picture space={size} />
        )}
      </div>
      {!isPresentation && <Caption />}
    </div>
  );
}

function Picture({ space }: { readonly space: Size }) {
  const t = useText();
  const session = useSession();
  const isCrowded = useSessionState((state) => /\+(?:prometheus|logs)\b/.test(state.world));
  const tour = useSessionState((state) => (state.lesson === null ? state.tour : null));
  const selectedId = useSessionState((state) => state.selection?.id);
  const { scale, ...size } = fitPicture(space, isCrowded);
  const picture = usePicture(size, tour);
  const { layout, scene } = picture;
  const { cards, nodes } = scene;
  const selected = [...cards, ...nodes.map(({ frame }) => frame)].find(({ id }) => id === selectedId);
  const cardsIn = (node: string) =>
    cards
      .filter((card) => card.node === node)
      .map((card) => (
        <CardButton
          key={card.id}
          card={card}
          fontSize={isPodKind(card.kind) ? layout.podFontSize : layout.fontSize}
          isLit={scene.litCards.has(card.id)}
          isNew={addedAt(tour).includes(card.kind)}
          isSelected={card === selected}
        />
      ));
  return (
    <>
      <div
        className={css.scroller}
        onPointerDown={({ target }) => (target as Element).closest('button') ?? session.select(null)}
      >
        <div className={css.extent} style={{ width: size.width * scale, height: size.height * scale }}>
          <section
            className={`${css.picture} ${wires.flows}`}
            style={
              {
                ...size,
                '--detail': `${detailSizeOf(size.fontSize)}px`,
                transform: `scale(${scale})`,
              } as CSSProperties
            }
            aria-label={t('architecture.title')}
          >
            <ControlPlaneFrame
              layout={layout.controlPlane}
              fontSize={layout.fontSize}
              isLit={tour === 0 || scene.litCards.has(API_GROUP)}
            />
            {cardsIn('')}
            {nodes.map((node) => (
              <div key={node.frame.id}>
                <NodeFrame layout={node} isSelected={node.frame === selected} />
                {cardsIn(node.frame.id)}
              </div>
            ))}
            <WireLayer layout={layout} scene={scene} />
            <Legend bounds={layout.legend} scene={scene} />
            <TokenLayer picture={picture} />
          </section>
        </div>
      </div>
      {selected && <CardDetails key={selected.id} card={selected} />}
    </>
  );
}
