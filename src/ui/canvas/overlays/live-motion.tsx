/** What moves by itself in Live: the user's objects and API requests, and a sample of the traffic. */
import { memo, useMemo } from 'react';
import { ramp } from '../../diagram/easing.ts';
import { routeThrough, withoutRepeats } from '../../diagram/route.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import type { FlightPlan } from '../../cluster-model/messages/flights.ts';
import { REQUEST_IN_US, requestsAt, type SampledRequest } from '../../cluster-model/traffic/requests.ts';
import { FrameView } from '../frame-view.tsx';
import type { ClusterFrame } from '../../pictures/cluster/layout/cluster-layout.ts';
import type { Routes } from '../../pictures/cluster/layout/routes.ts';
import { liveFrameOf, liveStateAt } from '../../pictures/cluster/messages/live-frame.ts';
import { packetBox } from '../../shapes/cargo.ts';
import { useStable } from '../use-stable.ts';
import { CentredBox } from './cargo-view.tsx';
import { Fade, Place } from './place.tsx';

const Packet = memo(({ hasFailed }: { readonly hasFailed: boolean }) => (
  <CentredBox box={packetBox(hasFailed)} />
));

function FlyingRequest({
  request: { stops, atUs, isDelivered },
  routes,
  us,
}: {
  readonly request: SampledRequest;
  readonly routes: Routes;
  readonly us: number;
}) {
  const parts = useStable(stops);
  const route = useMemo(() => {
    const points = withoutRepeats(parts.slice(1).flatMap((to, i) => routes.between(parts[i] ?? to, to)));
    return points.length < 2 ? undefined : routeThrough(points);
  }, [parts, routes]);
  if (route === undefined) return null;
  const progress = (us - atUs) / REQUEST_IN_US;
  return (
    <Fade opacity={ramp(progress, 0, 0.08) * ramp(progress, 1, 0.9)}>
      <Place at={route.at(ramp(progress, 0, isDelivered ? 1 : 0.7))}>
        <Packet hasFailed={!isDelivered && progress > 0.7} />
      </Place>
    </Fade>
  );
}

export function LiveMotion({ plan, drawn }: { readonly plan: FlightPlan; readonly drawn: ClusterFrame }) {
  const t = useText();
  const { trace, playhead } = useSession();
  // It renders only while something moves.
  const state = useAtPlayhead((_, now) => (requestsAt(trace, now).length > 0 ? now : liveStateAt(plan, now)));
  if (state === '') return null;
  const { us } = playhead;
  return (
    <g data-live-motion aria-hidden>
      <FrameView frame={liveFrameOf({ ...drawn, trace, t }, plan, us)} />
      {requestsAt(trace, us).map((request) => (
        <FlyingRequest key={request.id} routes={drawn.routes} {...{ request, us }} />
      ))}
    </g>
  );
}
