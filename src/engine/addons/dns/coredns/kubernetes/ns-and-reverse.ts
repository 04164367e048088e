/**
 * Names of CoreDNS itself and reverse lookups: `ns.dns`, NS and PTR records. Models plugin/kubernetes/ns.go
 * and reverse.go.
 */
import { ipText, parseIp } from '../../../../../kube/notation/ip-address.ts';
import { labelsOf } from '../../../../../kube/resolver/domain-name.ts';
import { type ClusterIndex, type IndexedSlice, slicesWithIp } from '../cluster-index.ts';
import type { KubernetesConfig } from '../config.ts';
import { endpointLabel, isExposed, type Target } from './targets.ts';

const NAME_SERVER = 'ns.dns.';

export function isNameServer(name: string, zone: string): boolean {
  return name === `${NAME_SERVER}${zone}`;
}

/** Addresses of the Services that CoreDNS is an endpoint of; its own where there is none. */
export function nameServers(
  config: KubernetesConfig,
  index: ClusterIndex,
  localIps: readonly string[],
  zone: string,
): readonly Target[] {
  const slices = config.watchesEndpoints ? localIps.flatMap((ip) => slicesWithIp(index, ip)) : [];
  if (slices.length === 0) return localIps.map((host) => ({ host, port: 0, owner: `${NAME_SERVER}${zone}` }));
  return slices.flatMap(({ service: key, addresses }) => {
    const service = index.services.get(key);
    if (service === undefined) return [];
    const owner = `${service.name}.${service.namespace}.svc.${zone}`;
    return service.isHeadless
      ? addresses.map((each) => ({
          host: each.ip,
          port: 0,
          owner: `${endpointLabel(each, config)}.${owner}`,
        }))
      : service.clusterIps.map((host) => ({ host, port: 0, owner }));
  });
}

/** The address that a reverse name stands for; undefined for one that is not whole. */
export function addressOfReverse(name: string): string | undefined {
  const labels = [...labelsOf(name)].slice(0, -2).reverse();
  const isV4 = name.endsWith('.in-addr.arpa.');
  if (!isV4 && !name.endsWith('.ip6.arpa.')) return undefined;
  if (labels.length !== (isV4 ? 4 : 32)) return undefined;
  const text = isV4 ? labels.join('.') : (labels.join('').match(/.{1,4}/g) ?? []).join(':');
  const bytes = parseIp(text);
  return bytes === undefined ? undefined : ipText(bytes);
}

/** The names of an address: that of the Service whose ClusterIP it is, or those of the endpoints that have it. */
export function namesOfIp(config: KubernetesConfig, index: ClusterIndex, ip: string): readonly string[] {
  const isServed = (namespace: string) =>
    config.namespaces.length === 0 || isExposed(config, index, namespace);
  for (const key of index.servicesByIp.get(ip) ?? []) {
    const service = index.services.get(key);
    if (service && isServed(service.namespace))
      return [`${service.name}.${service.namespace}.svc.${config.primaryZone}`];
  }
  const slices = config.watchesEndpoints ? slicesWithIp(index, ip) : [];
  const namesIn = ({ service, addresses }: IndexedSlice) => {
    const [namespace = '', name = ''] = service.split('/');
    return isServed(namespace)
      ? addresses
          .filter((address) => address.ip === ip)
          .map(
            (address) => `${endpointLabel(address, config)}.${name}.${namespace}.svc.${config.primaryZone}`,
          )
      : [];
  };
  return [...new Set(slices.flatMap(namesIn))];
}
