/** The numbered trails of the latest story steps. */

import { useMemo } from 'react';
import { EvidenceLayer } from '../evidence/evidence-layer.tsx';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import type { Story } from '../input/use-story.ts';
import { trailsAt } from '../../pictures/cluster/messages/trails.ts';
import { useStable } from '../use-stable.ts';
import { FrameView } from '../frame-view.tsx';
import type { ClusterFrame } from '../../pictures/cluster/layout/cluster-layout.ts';
import { drawMessageTrails } from '../../pictures/cluster/messages/message-trails.ts';

export function Trails({ story, drawn }: { readonly story: Story; readonly drawn: ClusterFrame }) {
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
