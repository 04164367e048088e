/** Variables that tell a container where Services are. Models pkg/kubelet/envvars and kubelet_pods.go getServiceEnvVarMap. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { Service } from '../../../kube/types/service.ts';
import { storeOf } from '../../client-go/informer.ts';
import type { KubeletState, PodWorker } from './types.ts';

const nameOf = (text: string) => text.replaceAll('-', '_').toUpperCase();

/** Every container that starts is told of the same Services. */
const variablesOfService = memoizeByIdentity(({ metadata, spec }: Service): ReadonlyMap<string, string> => {
  const into = new Map<string, string>();
  const { clusterIP: ip = '', ports = [] } = spec;
  const first = ports[0];
  if (ip === '' || ip === 'None' || !first) return into;
  const prefix = nameOf(metadata.name ?? '');
  into.set(`${prefix}_SERVICE_HOST`, ip);
  into.set(`${prefix}_SERVICE_PORT`, String(first.port));
  for (const { name, port } of ports)
    if (name) into.set(`${prefix}_SERVICE_PORT_${nameOf(name)}`, String(port));
  const url = ({ port, protocol = 'TCP' }: (typeof ports)[number]) =>
    `${protocol.toLowerCase()}://${ip}:${port}`;
  into.set(`${prefix}_PORT`, url(first));
  for (const port of ports) {
    const protocol = port.protocol ?? 'TCP';
    const link = `${prefix}_PORT_${port.port}_${protocol}`;
    into.set(link, url(port));
    into.set(`${link}_PROTO`, protocol.toLowerCase());
    into.set(`${link}_PORT`, String(port.port));
    into.set(`${link}_ADDR`, ip);
  }
  return into;
});

/** `kubernetes` always; the other Services of the Pod's namespace unless it wants none (enableServiceLinks). */
export function serviceVariables(state: KubeletState, worker: PodWorker): ReadonlyMap<string, string> {
  const { namespace } = worker.pod.metadata;
  const services = storeOf<Service>(state.informers, 'services');
  const api = services.get('default/kubernetes');
  const variables = new Map(api && variablesOfService(api));
  if (worker.pod.spec.enableServiceLinks === false) return variables;
  for (const [, service] of services.range(`${namespace}/`, `${namespace}/\uffff`))
    if (service !== api) for (const [name, value] of variablesOfService(service)) variables.set(name, value);
  return variables;
}
