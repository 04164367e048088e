import { describe, expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

const configMap = (data: string, name = 'settings', more = '') =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}${more}}, data: {${data}}}`;
const workload = (kind: string, image: string) => `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web},
  spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "${image}"}]}}}}`;
const widget = (spec: string) =>
  `{apiVersion: acme.io/v1, kind: Widget, metadata: {name: small}, spec: {${spec}}}`;

const FILES = {
  'definition.yaml': `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
    metadata: {name: widgets.acme.io}, spec: {group: acme.io, scope: Namespaced, names: {plural: widgets, kind: Widget},
    versions: [{name: v1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`,
  'old.yaml': configMap('colour: blue, size: small'),
  'new.yaml': configMap('colour: green'),
  'nulls.yaml': configMap('colour: red, size: null', 'other'),
  'held.yaml': configMap('colour: blue', 'held', ', finalizers: [acme.io/hold]'),
  'nameless.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {generateName: temp-}}',
  'web-1.yaml': workload('Deployment', 'nginx:1'),
  'web-2.yaml': workload('Deployment', 'nginx:2'),
  'daemons.yaml': workload('DaemonSet', 'nginx:1'),
  'widget-1.yaml': widget('replicas: 1, parts: [{name: a}]'),
  'widget-2.yaml': widget('parts: [{name: b}]'),
};

describe('--dry-run=client', () => {
  const { type } = cluster();
  type('kubectl apply -f definition.yaml -f old.yaml -f held.yaml -f web-1.yaml -f daemons.yaml', FILES);
  type('kubectl apply -f widget-1.yaml', FILES);
  type('kubectl patch configmap settings -p \'{"data":{"owner":"ops"}}\'');
  type('kubectl delete configmap held --wait=false');
  const container = '.spec.template.spec.containers[0]';

  it.each([
    ['apply -f old.yaml', 'configmap/settings unchanged (dry run)'],
    ['apply -f new.yaml', 'configmap/settings configured (dry run)'],
    ['apply -f nulls.yaml', 'configmap/other created (dry run)'],
    ['apply -f new.yaml -o name', 'configmap/settings'],
    ['apply -f new.yaml -o jsonpath={.data}', '{"colour":"green","owner":"ops"}'],
    ['apply -f new.yaml -o go-template={{.data.colour}}', 'green'],
    ['apply -f new.yaml -o yaml', expect.stringMatching(/colour: green[^]*"colour":"green"/)],
    [
      'apply -f new.yaml -f nulls.yaml -o jsonpath={.items[*].data}',
      '{"colour":"green","owner":"ops"} {"colour":"red"}',
    ],
    [
      `apply -f web-2.yaml -o jsonpath='{${container}.image} {${container}.imagePullPolicy}'`,
      'nginx:2 IfNotPresent',
    ],
    ['apply -f widget-2.yaml -o jsonpath={.spec}', '{"parts":[{"name":"b"}]}'],
    ['apply -f new.yaml -f nameless.yaml -o yaml', 'error: from temp-: cannot use generate name with apply'],
    [
      'apply -f held.yaml',
      'Warning: Detected changes to resource held which is currently being deleted.\nconfigmap/held unchanged (dry run)',
    ],
    [
      `patch widget small -p '{"spec":{"replicas":2}}'`,
      'error: strategic merge patch is not supported for acme.io/v1, Kind=Widget locally, try --type merge',
    ],
    [`patch widget small --type=merge -p '{"spec":{"replicas":2}}' -o jsonpath={.spec.replicas}`, '2'],
    ['scale deploy web --replicas=3 --current-replicas=9 -o jsonpath={.spec.replicas}', '3'],
    ['scale daemonset web --replicas=3', 'daemonset.apps/web scaled (dry run)'],
    ['scale widget small --replicas=3 -o jsonpath={.spec.replicas}', '1'],
  ])('%s', (line, printed) => {
    const { out, err, requests } = type(`kubectl ${line} --dry-run=client`, FILES);
    expect([err, out].filter((text) => text !== '').join('\n')).toEqual(printed);
    expect(requests.filter((request) => !request.startsWith('GET '))).toEqual([]);
  });
});
