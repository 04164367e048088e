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

/** A request moves about half a pixel in this time, so slow motion need not draw it in every frame. */
const REQUEST_STEP_IN_US = 500;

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

function FlyingRequests({ routes }: { readonly routes: Routes }) {
  const { trace } = useSession();
  const us = useAtPlayhead((_, now) => {
    const stepUs = now - (now % REQUEST_STEP_IN_US);
    return requestsAt(trace, stepUs).length > 0 ? stepUs : undefined;
  });
  if (us === undefined) return null;
  return (
    <g data-live-motion aria-hidden>
      {requestsAt(trace, us).map((request) => (
        <FlyingRequest key={request.id} {...{ request, routes, us }} />
      ))}
    </g>
  );
}

interface LiveMotionProps {
  readonly plan: FlightPlan;
  readonly drawn: ClusterFrame;
}

function Flights({ plan, drawn }: LiveMotionProps) {
  const t = useText();
  const { trace, playhead } = useSession();
  const state = useAtPlayhead((_, now) => liveStateAt(plan, now));
  if (state === '') return null;
  return (
    <g data-live-motion aria-hidden>
      <FrameView frame={liveFrameOf({ ...drawn, trace, t }, plan, playhead.us)} />
    </g>
  );
}

/** Each part renders only while it moves. */
export function LiveMotion({ plan, drawn }: LiveMotionProps) {
  return (
    <>
      <Flights plan={plan} drawn={drawn} />
      <FlyingRequests routes={drawn.routes} />
    </>
  );
}
