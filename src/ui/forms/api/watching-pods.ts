/** Which Pods watch a resource, according to kube-apiserver. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import { mapElementOf } from '../../cluster-model/components/map-element.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';

/** The garbage collector watches every resource, so only Pods count. `objectKey` is any object of a named group. */
export function podsWatching(trace: TraceWindow, us: number, objectKey: string): readonly string[] {
  const [plural, ...group] = objectKey.slice(0, objectKey.indexOf('/')).split('.');
  const isOfResource = (uri: string) =>
    uri.startsWith(`/apis/${group.join('.')}/`) && uri.split('?')[0]?.endsWith(`/${plural}`);
  const clients = trace
    .parts()
    .flatMap((part) => viewStateDetailOf(trace.viewStateAt(part, us), 'kube-apiserver')?.watches ?? [])
    .filter(({ client, uri }) => client.startsWith('process/') && isOfResource(uri));
  return [...new Set(clients.map(({ client }) => mapElementOf(client)))];
}
