/** The stage with every system named, between the layers' toolbar and their caption. */
import { useCallback } from 'react';
import { useText } from '../kit/i18n.ts';
import { useFederationClip } from '../scene/use-federation-clip.ts';
import { Stage } from '../scene/stage.tsx';
import { layerOf, tourOf } from '../session/canvas.ts';
import { useSessionState, useThrottledAtPlayhead } from '../session/hooks.ts';
import { isPresentationLayout } from '../session/presenting.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import css from './architecture-view.module.css';
import { Caption, Toolbar } from './bars.tsx';
import { CardDetails } from './card-details.tsx';
import { findCard } from './model/inventory.ts';
import { cardsAt } from './pose/pose.ts';
import { useStoryline } from './use-architecture-caption.ts';
import { useArchitectureClip, useWorld } from './use-clip.ts';

export function ArchitectureView() {
  const t = useText();
  const isInLesson = useSessionState((state) => state.place.kind === 'lesson');
  const isPresentation = useSessionState(isPresentationLayout);
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const hasStoryline = useStoryline() !== undefined;
  const showsAllClusters = useSessionState(
    (state) =>
      layerOf(state) === 'federation' && state.clusters.length > 0 && tourOf(state) === null && !hasStoryline,
  );
  return (
    <div className={css.view} data-architecture data-presentation={isPresentation}>
      {!isInLesson && <Toolbar />}
      <div className={css.space}>
        {isStarting ? (
          <p className={css.starting} role="status">
            {t('architecture.starting')}
          </p>
        ) : showsAllClusters ? (
          <AllClusters />
        ) : (
          <OneCluster />
        )}
      </div>
      {!isPresentation && <Caption />}
    </div>
  );
}

function AllClusters() {
  const t = useText();
  const clip = { ...useFederationClip(false), label: t('architecture.title'), form: 'scene-federation' };
  return <Stage isStill={false} isFixed clip={clip} />;
}

function OneCluster() {
  const t = useText();
  const world = useWorld();
  const clip = useArchitectureClip(world);
  const selected = useSessionState((state) => state.selection?.id);
  const card = useThrottledAtPlayhead(
    useCallback(
      (_: TraceWindow, us: number) =>
        (selected && findCard(cardsAt(world, us, [selected]), selected)) || null,
      [world, selected],
    ),
  );
  const names = { label: t('architecture.title'), help: t('architecture.help'), form: 'scene-architecture' };
  return (
    <>
      {clip && <Stage isStill={false} isFixed clip={{ ...clip, ...names }} />}
      {clip?.isBusy && <span hidden aria-busy />}
      {card && <CardDetails key={card.id} card={card} />}
    </>
  );
}
