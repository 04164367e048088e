/** The map, between the layers' toolbar and their caption. */
import { Play } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import type { Frame } from '../diagram/frame.ts';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { CARD_ID, CORNER_ID, POINTED_ID } from '../pictures/map/map-frame.ts';
import { Stage } from '../scene/stage.tsx';
import { useFederationClip } from '../scene/use-federation-clip.ts';
import { layerOf, stopOf, tourOf } from '../session/canvas.ts';
import { setArchitecture } from '../session/change-canvas.ts';
import { useAtPlayhead, useSession, useSessionState, useThrottledAtPlayhead } from '../session/hooks.ts';
import { isPresentationLayout } from '../session/presenting.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import css from './architecture-view.module.css';
import { Caption, Toolbar } from './bars.tsx';
import type { ComponentKind } from './model/components.ts';
import { findCard, inventoryAt } from './model/inventory.ts';
import { PointingCard } from './pointing-card.tsx';
import { startAll } from './stop-card.ts';
import { useMapClip, useStoryline, useWorld } from './use-clip.ts';
import { usePointed } from './use-pointed.ts';

export function ArchitectureView() {
  const t = useText();
  const isInLesson = useSessionState((state) => state.place.kind === 'lesson');
  const isPresentation = useSessionState(isPresentationLayout);
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const { steps } = useStoryline();
  const [pointedKind, setPointedKind] = useState<ComponentKind>();
  // After its path, the user's own federation is shown live.
  const showsAllClusters = useSessionState(
    (state) =>
      layerOf(state) === 'federation' &&
      state.clusters.length > 0 &&
      tourOf(state) === null &&
      (isInLesson || stopOf(state) >= steps.length),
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
          <OneCluster onPoint={setPointedKind} />
        )}
      </div>
      {!isPresentation && <Caption pointed={pointedKind} />}
    </div>
  );
}

function AllClusters() {
  const t = useText();
  const clip = { ...useFederationClip(false), label: t('architecture.title'), form: 'scene-federation' };
  return <Stage isStill={false} isFixed clip={clip} />;
}

function OneCluster({ onPoint }: { readonly onPoint: (kind: ComponentKind | undefined) => void }) {
  const t = useText();
  const session = useSession();
  const world = useWorld();
  const isBroken = useAtPlayhead((trace, us) => trace.faultsAt(us).length > 0);
  const canStart = useSessionState(
    (state) => isBroken && state.place.kind !== 'lesson' && layerOf(state) === 'overview',
  );
  const layer = useSessionState(layerOf);
  const pointed = usePointed(isBroken);
  const [node, setNode] = useState<string>();
  // A click on a node, or on one of its agents, opens it.
  const clicked = pointed.isKept
    ? /^(?:nodes|kubelet|containerd|kube-proxy)\/(.+)/.exec(pointed.id ?? '')?.[1]
    : undefined;
  if (clicked !== undefined && clicked !== node) setNode(clicked);
  // The shape under the pointer is replaced, and never reports that the pointer has left.
  useEffect(() => session.highlight([]), [session, node, layer]);
  const { pinned, ...clip } = useMapClip(world, pointed.id, node);
  const card = useThrottledAtPlayhead(
    useCallback(
      (_: TraceWindow, us: number) =>
        (pointed.id && findCard(inventoryAt(world, us, [pointed.id, ...pinned]).cards, pointed.id)) || null,
      [world, pointed.id, pinned],
    ),
  );
  const kind = card?.kind;
  useEffect(() => {
    onPoint(kind);
    return () => onPoint(undefined);
  }, [onPoint, kind]);
  const openNode = (name: string) => {
    setNode(name);
    session.select(null);
    setArchitecture(session, { layer: 'overview' });
  };
  const controlsOn = ({ items }: Frame) => {
    const [area, corner, subject] = [CARD_ID, CORNER_ID, POINTED_ID].map(
      (id) => items.find((item) => item.id === id)?.rect,
    );
    if (area && card)
      return <PointingCard key={card.id} {...{ card, area, pointed, subject }} onOpenNode={openNode} />;
    return (
      canStart &&
      corner && (
        <div
          className={`${css.corner} nopan`}
          style={{ left: corner.x, top: corner.y, width: corner.width, height: corner.height }}
        >
          <Button icon={Play} onClick={() => void startAll(session)}>
            {t('architecture.start')}
          </Button>
        </div>
      )
    );
  };
  const names = { label: t('architecture.title'), help: t('architecture.help'), form: 'scene-architecture' };
  return (
    <>
      <Stage isStill={false} isFixed clip={{ ...clip, ...names, controlsOn }} />
      {clip.isBusy && <span hidden aria-busy />}
    </>
  );
}
