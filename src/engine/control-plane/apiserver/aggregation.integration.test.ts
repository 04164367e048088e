import { beforeAll, describe, expect, test } from 'vitest';
import { terminal } from '../../world/testing/terminal.ts';

const API = 'metrics.k8s.io/v1beta1';

describe('aggregated APIs', () => {
  let cluster: ReturnType<typeof terminal>;
  beforeAll(() => {
    cluster = terminal('standard+metrics');
    cluster.wait(50);
  });

  test('an available API is part of discovery', () => {
    const { type } = cluster;
    expect(type('kubectl api-versions')).toContain(API);
    expect(type('kubectl api-resources')).toMatch(/^pods +metrics.k8s.io\/v1beta1 +true +PodMetrics$/m);
    expect(type('kubectl get --raw /apis')).toContain(API);
    expect(type('kubectl get --raw /apis/metrics.k8s.io')).toContain('"kind":"APIGroup"');
    expect(type('kubectl get nodemetrics')).toMatch(/^node-1 +\d+/m);
  });

  test('an unavailable API is stale, and holds up the deletion of a namespace until it is back', () => {
    const { type } = cluster;
    type('kubectl create namespace old; kubectl create configmap settings -n old');
    type('kubectl scale deployment metrics-server -n kube-system --replicas=0', 5);
    expect(type('kubectl api-versions')).not.toContain(API);
    expect(type('kubectl api-resources').split('\n').at(-1)).toBe(
      `error: unable to retrieve the complete list of server APIs: ${API}: stale GroupVersion discovery: ${API}`,
    );
    expect(type('kubectl top nodes')).toBe('error: Metrics API not available');
    type('kubectl delete namespace old --wait=false', 20);
    expect(type('kubectl describe namespace old')).toMatch(
      /DiscoveryFailed +Discovery failed for some groups, 1 failing/,
    );
    expect(type('kubectl get configmaps -n old -o name')).toBe('');
    type('kubectl scale deployment metrics-server -n kube-system --replicas=1', 120);
    expect(type('kubectl get namespace old')).toContain('NotFound');
  });

  test('a ready Pod that does not serve the API fails the discovery check', () => {
    const { type, apply } = cluster;
    type('kubectl run web --image=nginx:1.27 --port=443 --expose', 10);
    apply(`apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.shop.example.com}
spec: {group: shop.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10, service: {namespace: default, name: web}}`);
    cluster.wait(6);
    expect(type('kubectl get apiservice v1.shop.example.com')).toContain('False (FailedDiscoveryCheck)');
  });
});
