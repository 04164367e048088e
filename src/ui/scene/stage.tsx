/** The canvas of the Cluster view in every mode, on React Flow. */
import { ReactFlowProvider, type ViewportStore, useViewportStore } from '@xyflow/react';
import { type RefObject, use, useCallback, useEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { visibleRectOf } from '../diagram/camera.ts';
import type { Frame } from '../diagram/frame.ts';
import { inflate, type Point, point, type Rect, rect, scaled, type Size } from '../diagram/geometry.ts';
import { useText } from '../kit/i18n.ts';
import { useSize } from '../kit/resize.ts';
import { useScreenScale } from '../kit/screen-scale.ts';
import { useSlot } from '../kit/slot.tsx';
import { useSession, useSessionState, useStoryStep } from '../session/hooks.ts';
import { listenForKeys } from '../canvas/input/keyboard.ts';
import { Minimap } from '../canvas/input/minimap.tsx';
import { PodFilterBar } from '../canvas/input/pod-filter-bar.tsx';
import { useStory } from '../canvas/input/use-story.ts';
import { useTopology } from '../canvas/input/use-topology.ts';
import { ZoomControls } from '../canvas/input/zoom-controls.tsx';
import { HandsOnLayer, useControlsPlacement } from '../hands-on/layer.tsx';
import { useOutcome } from '../hands-on/preview/use-outcome.ts';
import { SlotControls } from '../hands-on/submit/scene-controls.tsx';
import { ClipFlow, type PlayedClip } from './clip-flow.tsx';
import { FlowCanvas } from '../canvas/flow-canvas.tsx';
import type { FrameActions } from '../canvas/interactive-frame.tsx';
import { Picture } from './picture.tsx';
import { replayFrameOf } from '../pictures/replay/layout.ts';
import { type CoveredScene, SceneCover } from './scene-cover.ts';
import { type Camera, useCamera } from '../canvas/use-camera.ts';
import { NO_SIZE, sizeOfRect, unscaled, useRoom } from '../canvas/use-room.ts';
import { type Shown, useScene } from './use-scene.ts';
import { useWorkAhead } from './use-work-ahead.ts';
import { useFitted } from '../canvas/evidence/use-fitted.ts';
import { useHeightAboveSheet } from '../canvas/evidence/use-height-above-sheet.ts';
import { detailZoomOf, useViewing, zoomStepOf } from '../canvas/use-viewing.ts';
import { useReplacedFrame } from '../canvas/use-wall-glide.ts';
import { arrangementOf, reachesCorner } from '../pictures/cluster/layout/cluster-places.ts';
import { ControlSlots } from '../canvas/overlays/control-slots.tsx';
import { isDrawnStep, isStageStep } from '../story/stage-step.ts';
import css from '../canvas/stage.module.css';

/** Panning renders again only after this distance. */
const CULLING_STEP = 300;

interface StageProps {
  /** For an export: no controls. */
  readonly isStill: boolean;
  /** Cards cannot be moved, for a page that has no way to put them back. */
  readonly isFixed: boolean;
  /** One half of a comparison: no controls, and highlights mark the differences. */
  readonly isCompared?: boolean;
  /** In place of the cluster, with its name for screen readers and its `data-form`. */
  readonly clip?: PlayedClip & { readonly label: string; readonly help?: string; readonly form: string };
}

/** A zoomed-in large cluster draws only the cards near the screen. */
function nearScreen(
  { transform: [x, y, zoom], width, height }: ViewportStore,
  detailZoom: number,
): Rect | undefined {
  if (detailZoom < 2) return undefined;
  const visible = scaled(visibleRectOf({ x, y, zoom }, { width, height }), detailZoom);
  const snap = (value: number) => Math.round(value / CULLING_STEP) * CULLING_STEP;
  return inflate(
    rect(snap(visible.x), snap(visible.y), snap(visible.width), snap(visible.height)),
    CULLING_STEP,
  );
}

/** Without a toolbar, the zoom buttons get room beside the user's own cluster. Elsewhere they wait until they are needed. */
function useHasButtons(isWanted: boolean): boolean {
  const hasToolbar = Boolean(useSlot('canvas-tools'));
  return useSessionState(
    ({ place, replay, overlay }) =>
      isWanted && !hasToolbar && place.kind !== 'lesson' && replay === null && overlay !== 'lesson-maker',
  );
}

function Controls({
  shown: { canvas, scene, hasMoves },
  camera,
  isFixed,
}: {
  readonly shown: Shown;
  readonly camera: Camera;
  readonly isFixed: boolean;
}) {
  const hasToolbar = Boolean(useSlot('canvas-tools'));
  // A form leaves room only for a column.
  const hasClientColumn = scene?.placed.arrangement === 'wide' && !('wires' in scene.placed);
  const hasZoom = hasToolbar || canvas.hasButtons || camera.isMoved || hasMoves;
  return (
    <>
      <PodFilterBar />
      {hasZoom && (
        <ZoomControls
          isRow={canvas.hasButtons === true && hasClientColumn}
          following={camera.isFollowing}
          isMoved={camera.isMoved}
          canPutBack={hasMoves && !isFixed}
        />
      )}
    </>
  );
}

const heldFrameOf = ({ step, scene, canvas }: Shown): Frame | undefined =>
  step ? replayFrameOf(step.pose(), canvas) : scene?.frame;

function Cover({ shown, ...placement }: Pick<CoveredScene, 'viewport' | 'zoom'> & { readonly shown: Shown }) {
  const cover = use(SceneCover);
  const frame = cover && heldFrameOf(shown);
  return frame && cover({ frame, canvas: shown.canvas, ...placement });
}

function Flow({
  root,
  screen,
  replaced,
  isStill,
  isFixed,
  isCompared,
}: StageProps & {
  readonly root: RefObject<HTMLElement | null>;
  readonly screen: Size;
  readonly replaced: Frame | undefined;
}) {
  const session = useSession();
  const topology = useTopology();
  const isNarrow = arrangementOf(unscaled(screen, useScreenScale())) === 'stacked';
  const story = useStory(topology);
  const canAct = !isStill && !isFixed;
  useWorkAhead(canAct);
  const { controls, area } = useControlsPlacement(screen, canAct);
  const outcome = useOutcome(controls !== 'none');
  const room = useRoom(root, area, isStill, useHasButtons(!isStill && !isCompared && !isNarrow));
  // A camera that only glides into place opens nothing.
  const [isMoved, setIsMoved] = useState(false);
  const zoomStep = useViewportStore(({ transform }) => (isMoved ? zoomStepOf(transform[2] / room.zoom) : 1));
  const [expanded, setExpanded] = useState<readonly string[]>([]);
  const viewing = useViewing(zoomStep, expanded, controls);
  const shown = useScene({
    root,
    topology,
    story,
    room,
    viewing,
    outcome,
    isStill,
    isFixed,
    detailZoom: detailZoomOf(zoomStep, topology.machines.length),
  });
  const {
    extent,
    canvas: { width, height, zoom = 1 },
  } = shown;
  const held = heldFrameOf(shown);
  useHeightAboveSheet(root, shown.layOut, shown.canvas, room.zoom, screen.height - height * room.zoom);
  const fitted = useFitted(held, extent, { width: width * room.zoom, height: height * room.zoom }, room.zoom);
  const camera = useCamera(fitted, screen);
  if (isMoved !== camera.isMoved) setIsMoved(camera.isMoved);
  const { zoomTo, follow } = camera;
  const actions = useMemo(
    (): FrameActions => ({
      zoomTo(box) {
        // The first click of the double click has opened the Evidence panel, which takes the node's room.
        if (!session.state.pinned) session.select(null);
        zoomTo(scaled(box, 1 / zoom));
      },
      toggle: (id) =>
        id.startsWith('system:')
          ? session.set({ showSystem: !session.state.showSystem })
          : setExpanded((ids) => (ids.includes(id) ? ids.filter((one) => one !== id) : [...ids, id])),
    }),
    [session, zoomTo, zoom],
  );
  const onSelectedAt = useCallback(({ x, y }: Point) => follow(point(x / zoom, y / zoom)), [follow, zoom]);
  const visible = useViewportStore(useShallow((flow) => nearScreen(flow, zoom)));
  return (
    <>
      <FlowCanvas
        {...{ fitted, camera }}
        size={shown.canvas}
        controls={
          shown.scene && (
            <>
              {controls === 'slots' && <SlotControls frame={shown.scene.frame} zoom={zoom} />}
              {!isStill && !isCompared && <ControlSlots frame={shown.scene.frame} />}
            </>
          )
        }
      >
        <Picture {...{ shown, story, actions, visible, replaced, onSelectedAt }} />
      </FlowCanvas>
      <Cover shown={shown} viewport={fitted} zoom={room.zoom} />
      {reachesCorner(held, zoom) && <span hidden data-corner-taken />}
      {canAct && <HandsOnLayer {...{ viewing, outcome }} />}
      {camera.isMoved && shown.cards.cards.size > 0 && <Minimap layout={shown.cards} extent={extent} />}
      {!isStill && !isCompared && <Controls {...{ shown, camera, isFixed }} />}
    </>
  );
}

export function Stage(props: StageProps) {
  const t = useText();
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOfRect, true);
  // By the time this canvas has been measured, the previous one is gone.
  const replaced = useReplacedFrame();
  const { clip } = props;
  const scale = useScreenScale();
  const hasCluster = useSessionState(({ roster }) => roster.length > 0);
  const isLesson = useSessionState(({ place }) => place.kind === 'lesson');
  const step = useStoryStep();
  const isReplayed = isStageStep(step) || isDrawnStep(step);
  useEffect(() => (ref.current ? listenForKeys(ref.current) : undefined), [ref]);
  return (
    <div
      ref={ref}
      className={css.root}
      role="application"
      aria-label={clip?.label ?? t('canvas.label')}
      aria-describedby="canvas-help"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- one tab stop, with arrow keys inside
      tabIndex={0}
      data-canvas
      data-form={clip?.form ?? (isReplayed ? 'stage' : `scene-${arrangementOf(unscaled(size, scale))}`)}
      data-lesson={isLesson || clip !== undefined}
      data-compared={props.isCompared}
    >
      <p id="canvas-help" className="unseen">
        {clip?.help ?? t('canvas.help')}
      </p>
      {hasCluster && size.width > 0 && size.height > 0 && (
        <ReactFlowProvider>
          {clip ? (
            <ClipFlow {...{ clip, replaced }} root={ref} screen={size} />
          ) : (
            <Flow {...props} root={ref} screen={size} replaced={replaced} />
          )}
        </ReactFlowProvider>
      )}
    </div>
  );
}
