import { expect, test } from 'vitest';
import { translatorFor } from '../kit/i18n.ts';
import { topologyOf } from '../cluster-model/components/topology.ts';
import { playCase } from '../scene/testing/cases.ts';
import { relatedForms } from './related-forms.ts';

const { trace, roster } = playCase({
  preset: 'ha+standbys+dns',
  lines: [
    'kubectl run web --image=nginx:1.27 --port=80 --expose',
    'kubectl run box --image=busybox:1.36 -- sleep 3600',
    'kubectl exec box -- nslookup web.default.svc.cluster.local',
  ],
});
const context = { trace, t: translatorFor('en'), topology: topologyOf(roster, []), us: trace.frontierUs };

test.each([
  ['kube-scheduler/cp-2', ['leader']],
  ['kube-apiserver/cp-1', ['connection', 'balancer']],
  ['services/default/web', ['selector', 'probes', 'endpoints', 'ports']],
  ['services/default/kubernetes', ['ports']],
  ['pods/default/box', ['placement', 'processes', 'pod', 'dns']],
  ['pods/default/web', ['placement', 'processes', 'pod']],
  // Prometheus is not installed, so there is no alert to show.
  ['nodes/node-1', ['memory', 'runtimes']],
  ['etcd-1', []],
])('%s offers the forms %j', (key, names) => {
  expect(relatedForms(context, key, key).map(({ name }) => name)).toEqual(names);
});
