/** Which Pods watch a resource, according to kube-apiserver. */
import { EXTENSIONS_NAMESPACE } from '../../../protocol/addons/extensions.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { mapElementOf } from '../../cluster-model/components/map-element.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { type Scope, scopeOf } from './request-scope.ts';

export const DEFINITIONS = 'customresourcedefinitions.apiextensions.k8s.io/';

/** The garbage collector watches every resource, so only Pods count. Of a built-in resource, only the user's controllers do. */
export function podsWatching(trace: TraceWindow, us: number, objectKey: string): readonly string[] {
  const resource = objectKey.slice(0, objectKey.indexOf('/'));
  const isCustom = trace.objectHistory(DEFINITIONS + resource).length > 0;
  const isOfResource = ({ group, resource: plural }: Scope) =>
    (group ? `${plural}.${group}` : plural) === resource;
  const clients = trace
    .parts()
    .flatMap((part) => viewStateDetailOf(trace.viewStateAt(part, us), 'kube-apiserver')?.watches ?? [])
    .filter(({ client, uri }) => client.startsWith('process/') && isOfResource(scopeOf(uri)))
    .filter(({ client }) => isCustom || client.split('/')[2] === EXTENSIONS_NAMESPACE);
  return [...new Set(clients.map(({ client }) => mapElementOf(client)))];
}
