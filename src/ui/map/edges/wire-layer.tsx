import { ViewportPortal } from '@xyflow/react';
import { memo } from 'react';
import type { Route } from '../graph/lanes.ts';
import { TRUNK } from '../graph/trunk.ts';
import type { MapForm } from '../graph/model.ts';
import type { EdgeStates } from './edge-state.ts';
import { useTrafficDiagnosis } from '../../widgets/diagnosis/use-traffic-diagnosis.ts';
import { CLIENTS_CARD_ID } from '../graph/request-path-graph.ts';
import { TrunkEdge } from './trunk-edge.tsx';
import { WireEdge } from './wire-edge.tsx';
import css from './wire-edge.module.css';

interface WireLayerProps {
  readonly routes: ReadonlyMap<string, Route>;
  readonly states: EdgeStates;
  readonly form: MapForm;
}

/**
 * All wires in one drawing above the cards, whose borders carry the ports. They are not React Flow's edges: those would look for a handle
 * on each card to begin at, while these know their whole way from the lanes.
 */
export const WireLayer = memo(function WireLayer({ routes, states, form }: WireLayerProps) {
  const trunk = routes.get(TRUNK);
  const branches = [...routes.values()].filter((route) => route.trunkInPx > 0).length;
  return (
    <ViewportPortal>
      <svg className={css.layer} width="1" height="1">
        {trunk && <TrunkEdge route={trunk} states={states} nodes={branches} />}
        {[...routes.values()]
          .filter((route) => route !== trunk)
          .map((route) =>
            route.edge.wire === 'packet' ? (
              <RequestWire key={route.edge.id} route={route} states={states} />
            ) : (
              <WireEdge
                key={route.edge.id}
                route={route}
                states={states}
                says={form === 'wide' && route.edge.pattern === 'watch' && route.points.length === 2}
              />
            ),
          )}
      </svg>
    </ViewportPortal>
  );
});

/** A wire of the request path, which turns red while every request fails. */
function RequestWire({ route, states }: { readonly route: Route; readonly states: EdgeStates }) {
  const { health, chain } = useTrafficDiagnosis();
  // If the chain names no object after the request itself, the request never reached a Service.
  const isBrokenAtEntry = chain?.links.every(({ subject }) => subject === CLIENTS_CARD_ID);
  const isBroken = isBrokenAtEntry === (route.edge.a === CLIENTS_CARD_ID);
  const failure = health !== 'failing' ? undefined : isBroken ? 'broken' : 'failing';
  return <WireEdge route={route} states={states} says={false} failure={failure} />;
}
