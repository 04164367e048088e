import type { Pod } from '../../../../../kube/types/pod.ts';
import type { StageWorld } from '../../types.ts';
import { type AdmissionPlugin, createsResource } from './plugin.ts';

const ZONE = 'topology.kubernetes.io/zone';
const REGION = 'topology.kubernetes.io/region';

type Labels = Readonly<Record<string, string>>;

/** Where a node says that it stands; undefined when it says nothing. */
export function topologyLabelsOf(nodeName: string, world: StageWorld): Labels | undefined {
  const labels = world.cached('minions', nodeName)?.metadata.labels;
  const [zone, region] = [labels?.[ZONE], labels?.[REGION]];
  if (zone === undefined && region === undefined) return undefined;
  return {
    ...(region === undefined ? {} : { [REGION]: region }),
    ...(zone === undefined ? {} : { [ZONE]: zone }),
  };
}

/** A Pod knows the zone of its node. Models plugin/pkg/admission/podtopologylabels; most Pods get their node by a binding, which asks the same. */
export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  handles: (call) =>
    createsResource(call, '', 'pods') && Boolean((call.object as Pod | undefined)?.spec.nodeName),
  admit: (object, _call, world) => {
    const labels = topologyLabelsOf((object as Pod).spec.nodeName ?? '', world);
    if (labels === undefined) return object;
    return { ...object, metadata: { ...object.metadata, labels: { ...object.metadata.labels, ...labels } } };
  },
};
