/** What moves by itself in Live: the user's objects, and a sample of the requests. */
import { useMemo } from 'react';
import { glide, ramp } from '../../diagram/easing.ts';
import { routeThrough, withoutRepeats } from '../../diagram/route.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { type Flight, FLIGHT_IN_US, type FlightPlan } from '../../cluster-model/messages/flights.ts';
import { REQUEST_IN_US, requestsAt, type SampledRequest } from '../../cluster-model/traffic/requests.ts';
import { APISERVER, ETCD } from '../../cluster-model/components/topology.ts';
import { LiveWebhookLeg } from './webhook/live.tsx';
import { WireView } from '../frame-view.tsx';
import type { Routes } from '../../pictures/cluster/layout/routes.ts';
import { packetBox } from '../../shapes/cargo.ts';
import { CentredBox, RecordCargo, TagCargo } from './cargo-view.tsx';
import { Fade, Place } from './place.tsx';

/** No trail crosses a record. */
const LAYERS = ['trails', 'cargo'] as const;

function Cargo({
  flight: { cargo, objectKind, name, from, patch },
  colour,
}: {
  readonly flight: Flight;
  readonly colour: string;
}) {
  if (cargo.kind === 'binding') return <TagCargo text={cargo.node} colour="var(--now)" />;
  if (cargo.kind === 'status') return <TagCargo text={cargo.word} colour={`var(--st-${cargo.status})`} />;
  return (
    <>
      <RecordCargo kind={objectKind} name={name} colour={colour} isCopy={from === ETCD} />
      {patch && <TagCargo y={40} text={shortName(patch, 24)} colour="var(--own)" />}
      {cargo.kind === 'delete' && <TagCargo y={-37} text="DELETE" colour="var(--st-terminating)" />}
    </>
  );
}

interface MotionProps {
  readonly routes: Routes;
  readonly us: number;
}

function FlyingObject({
  flight,
  routes,
  us,
  layer,
}: MotionProps & { readonly flight: Flight; readonly layer: (typeof LAYERS)[number] }) {
  const { to, startUs, cargo } = flight;
  const from = flight.isAdmitted ? APISERVER : flight.from;
  const colour = useAppColours()(flight.app);
  const points = useMemo(() => routes.viaHub(from, to), [routes, from, to]);
  const route = useMemo(() => routeThrough(points), [points]);
  const progress = (us - startUs) / FLIGHT_IN_US;
  const share = glide(progress, 0, 1);
  if ('uid' in cargo)
    return (
      layer === 'cargo' && (
        <LiveWebhookLeg leg={cargo} {...{ from, routes, progress }}>
          <Cargo flight={flight} colour={colour} />
        </LiveWebhookLeg>
      )
    );
  return (
    <Fade opacity={ramp(progress, 0, 0.12) * ramp(progress, 1, 0.88)}>
      {layer === 'trails' ? (
        <WireView
          wire={{ id: flight.key, points, colour, width: 3, drawn: share, isDotted: from === ETCD }}
        />
      ) : (
        <Place at={route.at(share)}>
          <Cargo flight={flight} colour={colour} />
        </Place>
      )}
    </Fade>
  );
}

function FlyingRequest({
  request: { stops, atUs, isDelivered },
  routes,
  us,
}: MotionProps & { readonly request: SampledRequest }) {
  const points = withoutRepeats(stops.slice(1).flatMap((stop, i) => routes.between(stops[i] ?? stop, stop)));
  if (points.length < 2) return null;
  const progress = (us - atUs) / REQUEST_IN_US;
  return (
    <Fade opacity={ramp(progress, 0, 0.08) * ramp(progress, 1, 0.9)}>
      <Place at={routeThrough(points).at(ramp(progress, 0, isDelivered ? 1 : 0.7))}>
        <CentredBox box={packetBox(!isDelivered && progress > 0.7)} />
      </Place>
    </Fade>
  );
}

export function LiveMotion({ plan, routes }: { readonly plan: FlightPlan; readonly routes: Routes }) {
  const { trace } = useSession();
  // It renders only while something moves.
  const us = useAtPlayhead((_, now) => (plan.at(now).length + requestsAt(trace, now).length > 0 ? now : -1));
  if (us < 0) return null;
  return (
    <g data-live-motion>
      {LAYERS.map((layer) =>
        plan
          .at(us)
          .map(
            (flight) =>
              flight.startUs <= us && <FlyingObject key={flight.id} {...{ flight, routes, us, layer }} />,
          ),
      )}
      {requestsAt(trace, us).map((request) => (
        <FlyingRequest key={request.id} {...{ request, routes, us }} />
      ))}
    </g>
  );
}
