/** The numbered trails of the latest story steps, or of the request that the Evidence panel lists. */

import { useMemo } from 'react';
import { useStore } from 'zustand';
import { heldPictureOf } from '../evidence/panel-link.ts';
import { arrowIdOf } from '../evidence/shapes.ts';
import { EvidenceLayer } from '../evidence/evidence-layer.tsx';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { Story } from '../input/use-story.ts';
import { trailsAt } from '../../pictures/cluster/messages/trails.ts';
import { useStable } from '../use-stable.ts';
import { FrameView } from '../frame-view.tsx';
import type { ClusterFrame } from '../../pictures/cluster/layout/cluster-layout.ts';
import { drawMessageTrails } from '../../pictures/cluster/messages/message-trails.ts';
import { drawRequestPath, type PathLeg } from '../../pictures/cluster/messages/request-trails.ts';
import { narrowLaneLabels } from './narrow-lane-labels.ts';
import { reachingDot } from './reach-dots.ts';

interface TrailsProps {
  readonly story: Story;
  readonly drawn: ClusterFrame;
}

export function Trails({ story, drawn }: TrailsProps) {
  const path = useStore(heldPictureOf(useSession()), (picture) => picture.path);
  return path ? <RequestTrails {...{ path, drawn }} /> : <StepTrails {...{ story, drawn }} />;
}

function RequestTrails({ path, drawn }: { readonly path: readonly PathLeg[]; readonly drawn: ClusterFrame }) {
  const sentCount = useSessionState(
    ({ playheadUs }) => path.filter(({ hop }) => hop.atUs <= playheadUs).length,
  );
  const selected = useSessionState(({ selection }) => Number(selection?.id));
  const frame = useMemo(() => {
    const { wires, labels } = drawRequestPath(drawn, path, sentCount);
    const hops = path.map(({ hop }) => hop);
    return {
      labels: drawn.routes.hasWideLane ? labels : narrowLaneLabels(drawn, path, wires),
      wires: wires.map((wire) => reachingDot(wire, hops, drawn.frame.items)),
    };
  }, [drawn, path, sentCount]);
  return (
    <g data-trails={frame.wires.length}>
      <FrameView frame={frame} />
      <EvidenceLayer frame={frame} current={arrowIdOf([selected])} isOverlay />
    </g>
  );
}

function StepTrails({ story, drawn }: TrailsProps) {
  const { trace, storySteps } = useSession();
  const frame = useAtPlayhead(story);
  const trails = frame
    ? trailsAt(trace, storySteps, frame, drawn.routes).filter(
        ({ isCurrent, opacity }) => !isCurrent && opacity === 1,
      )
    : [];
  const ids = useStable(trails.map(({ hop, number }) => ({ hop, number })));
  // In a lesson, the trails are the step's own.
  const colour = frame?.current.step.kind === 'lesson' ? 'var(--now)' : 'var(--t2)';
  const shapes = useMemo(() => drawMessageTrails(drawn, ids, colour), [drawn, ids, colour]);
  const trailFrame = useMemo(
    () => ({ wires: shapes.map(({ wire }) => wire), labels: shapes.flatMap(({ label }) => label) }),
    [shapes],
  );
  return (
    <g data-trails={shapes.length}>
      <FrameView frame={trailFrame} />
      <EvidenceLayer frame={trailFrame} isOverlay />
    </g>
  );
}
