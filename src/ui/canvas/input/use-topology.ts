/** The cluster's cards at the playhead, including those of the user's controllers. */
import { useMemo } from 'react';
import { useAtPlayhead, useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import { controllerPartAt, podOfController } from '../../trace/js-controller.ts';
import { type Topology, topologyOf } from '../../cluster-model/components/topology.ts';

const PREFIX = podOfController('');

export function useTopology(): Topology {
  const { trace } = useSession();
  const roster = useSessionState((state) => state.roster);
  const links = useSessionState((state) => state.links);
  const pods = useObjects(PREFIX);
  // A card stays while its Pod exists, so that a crash does not move the scene.
  const parts = useAtPlayhead((_, us) =>
    pods.flatMap(({ key }) => controllerPartAt(trace, key.slice(PREFIX.length), us) ?? []).join(' '),
  );
  return useMemo(() => {
    const own = parts.split(' ').flatMap((part) => trace.dynamicComponents.at(part, Infinity) ?? []);
    return topologyOf(
      [...roster, ...own.map(({ entry }) => entry)],
      [...links, ...own.flatMap((one) => one.links)],
    );
  }, [trace, roster, links, parts]);
}
