import { expect, test } from 'vitest';
import { resourceOfLabel, subresourceOfLabel } from './hop-path.ts';

test.each([
  ['/api/v1/namespaces/default/pods/web/eviction?dryRun=All', 'pods', 'eviction'],
  ['/api/v1/namespaces/default/pods/eviction', 'pods', ''],
  ['/api/v1/namespaces/pods/configmaps/status', 'configmaps', ''],
  ['/apis/apps/v1/namespaces/leases/replicasets', 'replicasets', ''],
  ['/api/v1/nodes/node-1/status', 'nodes', 'status'],
  ['/api/v1/namespaces/events', 'namespaces', ''],
  ['/api/v1/namespaces/shop/finalize', 'namespaces', 'finalize'],
  ['/healthz', '', ''],
])('%s names the resource "%s" and the subresource "%s"', (label, resource, subresource) => {
  expect(resourceOfLabel(label)).toBe(resource);
  expect(subresourceOfLabel(label)).toBe(subresource);
});
