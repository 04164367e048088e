/** Models pkg/api/service/warnings.go. */
import type { Service, ServiceSpec } from '../../../../kube/types/service.ts';
import { cidrWarnings, ipWarnings } from './ip-forms.ts';

const HINTS = 'service.kubernetes.io/topology-aware-hints';
const MODE = 'service.kubernetes.io/topology-mode';

interface Balanced extends ServiceSpec {
  readonly loadBalancerIP?: string;
  readonly loadBalancerSourceRanges?: readonly string[];
  readonly trafficDistribution?: string;
}

const isHeadless = ({ type, clusterIP }: ServiceSpec) => type === 'ClusterIP' && clusterIP === 'None';

/** Fields without effect, as there is no address of the cluster's to balance behind. */
function headlessWarnings(spec: Balanced): readonly string[] {
  if (!isHeadless(spec)) return [];
  const ignored = [
    ...(spec.loadBalancerIP ? ['loadBalancerIP'] : []),
    ...(spec.externalIPs?.length ? ['externalIPs'] : []),
    ...(spec.sessionAffinity === 'None' ? [] : ['SessionAffinity']),
  ];
  return ignored.map((field) => `spec.${field} is ignored for headless services`);
}

function externalWarnings(spec: Balanced): readonly string[] {
  const hasIps = (spec.externalIPs?.length ?? 0) > 0;
  if (spec.type === 'ExternalName')
    return hasIps ? ['spec.externalIPs is ignored when spec.type is "ExternalName"'] : [];
  return spec.externalName ? ['spec.externalName is ignored when spec.type is not "ExternalName"'] : [];
}

export function serviceWarnings({ metadata, spec }: Service): readonly string[] {
  const { externalIPs = [], clusterIP, clusterIPs = [], loadBalancerIP, type } = spec as Balanced;
  const { loadBalancerSourceRanges: ranges = [], trafficDistribution } = spec as Balanced;
  const isOutside = externalIPs.length > 0 && !isHeadless(spec) && type !== 'ExternalName';
  return [
    ...(metadata.annotations?.[HINTS] === undefined
      ? []
      : [`annotation ${HINTS} is deprecated, please use ${MODE} instead`]),
    ...(clusterIP && clusterIP !== 'None' ? clusterIPs : []).flatMap((ip, i) =>
      ipWarnings(`spec.clusterIPs[${i}]`, ip),
    ),
    ...headlessWarnings(spec),
    ...externalIPs.flatMap((ip, i) => ipWarnings(`spec.externalIPs[${i}]`, ip)),
    ...(isOutside
      ? ['spec.externalIPs is deprecated and may no longer be implemented in some clusters']
      : []),
    ...ipWarnings('spec.loadBalancerIP', loadBalancerIP),
    ...ranges.flatMap((cidr, i) => cidrWarnings(`spec.loadBalancerSourceRanges[${i}]`, cidr)),
    ...externalWarnings(spec),
    ...(trafficDistribution === 'PreferClose'
      ? ['spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"']
      : []),
  ];
}
