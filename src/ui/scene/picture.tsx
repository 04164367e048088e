/** One frame of the scene, as SVG in the scene's own coordinates. It has no state. */
import { ramp } from '../diagram/easing.ts';
import { inflate, overlaps, type Rect } from '../diagram/geometry.ts';
import type { Frame } from './frame.ts';
import { ControlPlane, ControlPlaneArea, Gates } from './layers/control-plane.tsx';
import { Deciding } from './layers/deciding.tsx';
import { Faults } from './layers/faults.tsx';
import { DeletionTrails, Messages } from './layers/messages.tsx';
import { NodeCard, nodeOpennessOf } from './layers/node-card.tsx';
import { PodOnNode } from './layers/pod-on-node.tsx';
import { Reconcile } from './layers/reconcile.tsx';
import { SchedulerOutline } from './layers/scheduler-view.tsx';
import { Summary } from './layers/summary.tsx';
import { TravellingRecord, WriteTrails } from './layers/write-path.tsx';
import { COLUMN_NODES_MAX } from './layout.ts';
import { Fade } from './shapes/basics.tsx';
import { OverflowPattern } from './shapes/block.tsx';
import { Wire } from './shapes/component.tsx';
import type { PodRecord } from './story/motion.ts';

interface PictureProps {
  readonly frame: Frame;
  /** What the camera sees. Nodes outside it are not drawn, and small labels appear as it narrows. */
  readonly visible: Rect;
  /** The Pod's record once the playhead is past the story. */
  readonly later?: PodRecord | undefined;
}

function Nodes({ frame, visible }: PictureProps) {
  const { nodes, ownNode, deciding, timeline } = frame;
  const inView = deciding?.openness ?? 0;
  const seen = nodes.filter(({ box }) => overlaps(box, inflate(visible, 40)));
  const others = 1 - nodeOpennessOf(frame);
  // From afar their labels are illegible, and drawing them for many nodes is slow.
  const detail = ramp(frame.canvas.width / visible.width, 0.4, 0.5);
  return (
    <Fade opacity={nodes.length > COLUMN_NODES_MAX ? 1 - ramp(inView, 0, 0.5) : 1}>
      {seen.map(
        (node) =>
          node !== ownNode && (
            <Fade key={node.name} opacity={others}>
              <NodeCard frame={frame} node={node} detail={detail} />
            </Fade>
          ),
      )}
      {ownNode && <NodeCard frame={frame} node={ownNode} />}
      <Fade opacity={(1 - ramp(inView, 0, 0.4)) * (1 - timeline.during('summary', 0, 0.1))}>
        {seen.map((node) => (
          <Fade key={node.name} opacity={node === ownNode ? 1 : others}>
            <Wire points={node.wire} />
          </Fade>
        ))}
      </Fade>
      {ownNode && <PodOnNode frame={frame} node={ownNode} />}
    </Fade>
  );
}

export function Picture({ frame, visible, later }: PictureProps) {
  const { deciding, ownNode } = frame;
  // 0 to 1, as the camera comes close enough for small labels.
  const nearness = frame.isNarrow
    ? ramp(frame.canvas.width / visible.width, 1, 1.08)
    : ramp(visible.height, 500, 420);
  const decision = deciding && { frame, deciding };
  return (
    <g fill="none" strokeLinecap="round" strokeLinejoin="round">
      <defs>
        <OverflowPattern />
      </defs>
      <ControlPlaneArea frame={frame} nearness={nearness} />
      {decision && <SchedulerOutline {...decision} />}
      <ControlPlane frame={frame} visibleX={visible.x} />
      <Nodes frame={frame} visible={visible} />
      {decision && <Deciding {...decision} />}
      <Reconcile frame={frame} />
      <WriteTrails frame={frame} />
      <DeletionTrails frame={frame} />
      {ownNode && <Summary frame={frame} node={ownNode} />}
      <Gates frame={frame} nearness={nearness} />
      <TravellingRecord frame={frame} later={later} />
      <Messages frame={frame} />
      <Faults frame={frame} />
    </g>
  );
}
