import { ViewportPortal } from '@xyflow/react';
import { lazy, memo, Suspense } from 'react';
import type { Route } from '../graph/lanes.ts';
import { TRUNK } from '../graph/trunk.ts';
import type { Graph } from '../graph/model.ts';
import type { EdgeStates } from './edge-state.ts';
import { useTrafficDiagnosis } from '../../widgets/diagnosis/use-traffic-diagnosis.ts';
import { CLIENTS_CARD_ID, requestPathEdgeId, SERVICE_CARD_ID } from '../graph/request-path-graph.ts';
import { EntryNotes } from './entry-notes.tsx';
import { TrunkEdge } from './trunk-edge.tsx';
import { WireEdge, type WireProps } from './wire-edge.tsx';
import css from './wire-edge.module.css';
import { subjectAttribute } from '../../kit/subject.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { subjectsOnEdge } from '../view/subjects.ts';
import { useLinkWires } from '../cards/use-subject.ts';

const SubjectLinks = lazy(async () => ({ default: (await import('./subject-links.tsx')).SubjectLinks }));

interface WireLayerProps {
  readonly routes: ReadonlyMap<string, Route>;
  readonly states: EdgeStates;
  readonly graph: Graph;
}

/**
 * All wires in one drawing above the cards, whose borders carry the ports. They are not React Flow's edges: those would look for a handle
 * on each card to begin at, while these know their whole way from the lanes.
 */
export const WireLayer = memo(function WireLayer({ routes, states, graph }: WireLayerProps) {
  const subjects = useSubjects();
  const links = useLinkWires();
  const subjectsOf = ({ edge }: Route) => subjectAttribute(...subjectsOnEdge(graph, edge, subjects));
  const trunk = routes.get(TRUNK);
  const branches = [...routes.values()].filter((route) => route.trunkInPx > 0).length;
  const entry = routes.get(requestPathEdgeId(CLIENTS_CARD_ID, SERVICE_CARD_ID));
  const isRoomy = graph.portrait === null && graph.form === 'story-road';
  return (
    <ViewportPortal>
      <svg className={css.layer} width="1" height="1">
        {trunk && <TrunkEdge route={trunk} states={states} nodes={branches} />}
        {[...routes.values()]
          .filter((route) => route !== trunk)
          .map((route) =>
            route.edge.wire === 'packet' ? (
              <RequestWire key={route.edge.id} route={route} states={states} subjects={subjectsOf(route)} />
            ) : (
              <WireEdge
                key={route.edge.id}
                route={route}
                states={states}
                subjects={subjectsOf(route)}
                says={graph.form === 'wide' && route.edge.pattern === 'watch' && route.points.length === 2}
              />
            ),
          )}
      </svg>
      {entry && isRoomy && <EntryNotes route={entry} graph={graph} />}
      {links.length > 0 && (
        <Suspense>
          <SubjectLinks subjects={links} />
        </Suspense>
      )}
    </ViewportPortal>
  );
});

/** A wire of the request path, which turns red while every request fails. */
function RequestWire({ route, states, subjects }: Pick<WireProps, 'route' | 'states' | 'subjects'>) {
  const { health, chain } = useTrafficDiagnosis();
  // If the chain names no object after the request itself, the request never reached a Service.
  const isBrokenAtEntry = chain?.links.every(({ subject }) => subject === CLIENTS_CARD_ID);
  const isBroken = isBrokenAtEntry === (route.edge.a === CLIENTS_CARD_ID);
  const failure = health !== 'failing' ? undefined : isBroken ? 'broken' : 'failing';
  return <WireEdge route={route} states={states} says={false} subjects={subjects} failure={failure} />;
}
