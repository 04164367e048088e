/** The kubelet probes a container, and gets a result. */
import { ease, glide } from '../../diagram/easing.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import type { Frame, PlacedNode } from '../frame.ts';
import { Fade, Glyph, Label } from '../shapes/basics.tsx';
import { Trail } from '../shapes/component.tsx';
import type { Motion } from '../story/motion.ts';
import { kubeletBoxOf, runtimeBoxOf } from './node-card.tsx';

interface ProbesProps {
  readonly frame: Frame;
  readonly node: PlacedNode;
  readonly sandbox: Rect;
}

/** A readiness probe never ends a container, so its failures are not counted against the threshold. */
function resultOf({ t }: Frame, { probe, failures, failureThreshold }: Motion<'probe'>): string {
  if (failures === 0) return t('scene.probe.passed');
  return probe === 'readiness'
    ? t('scene.probe.failed')
    : t('scene.probe.failures', { failures, failureThreshold });
}

export function Probes({ frame, node, sandbox }: ProbesProps) {
  const { timeline } = frame;
  const [kubelet, runtime] = [kubeletBoxOf(node.box), runtimeBoxOf(node.box)];
  const [from, toX, laneY] = [point(centreOf(kubelet).x, kubelet.y), rightOf(sandbox) - 40, kubelet.y - 6];
  const route = routeThrough(
    [from, point(from.x, laneY), point(toX, laneY), point(toX, bottomOf(sandbox) - 8)],
    5,
  );
  const [x, y] = [rightOf(runtime) + 18, centreOf(runtime).y];
  const size = frame.isNarrow ? 17 : 14;
  return timeline.cues.map((cue) => {
    const { motion, t } = cue;
    if (motion.kind !== 'probe') return null;
    const status = motion.failures === 0 ? 'ready' : 'failed';
    return (
      <Fade key={motion.fromUs} opacity={timeline.lasting(cue) * ease(t, 0.3, 0.42)}>
        <Label x={x} y={y - 4} size={size} weight={600} isMono>
          {`${motion.probe}Probe`}
        </Label>
        <Trail route={route} share={glide(t, 0.4, 0.75)} colour="var(--now)" width={2} />
        <Fade opacity={ease(t, 0.75, 0.9)}>
          <Glyph status={status} x={rightOf(sandbox) - 4} y={sandbox.y + 3} size={20} />
          <Glyph status={status} x={x + 7} y={y + size + 2} size={14} />
          <Label x={x + 20} y={y + size + 2} size={size} weight={600} fill={`var(--st-${status})`}>
            {resultOf(frame, motion)}
          </Label>
        </Fade>
      </Fade>
    );
  });
}
