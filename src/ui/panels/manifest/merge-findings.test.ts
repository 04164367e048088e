import '../../objects/preview/texts.ts';
import { expect, test } from 'vitest';
import { type KeyedObject, ObjectIndex } from '../../../kube/relations/object-index.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { checkManifest } from './check-manifest.ts';
import { warningsByFile } from './manifest-warnings.ts';
import { mergeFindings } from './merge-findings.ts';

const t = translatorFor('en');
const MONITOR = 'apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: { name: a }\n';
const INGRESS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: a }
spec: { defaultBackend: { service: { name: a, port: { number: 80 } } } }
`;

function findings(text: string, stored: readonly KeyedObject[] = []) {
  const cluster = new ObjectIndex(stored);
  const check = checkManifest(text);
  const found = { issues: check.issues, warnings: warningsByFile([check], cluster).flat() };
  const { issues, warnings } = mergeFindings(text, found, [], cluster);
  return { issues: issues.map((one) => t.say(one.text)), warnings: warnings.map((one) => t.say(one.text)) };
}

test('an error in another document does not hide that an Ingress has no controller', () => {
  expect(findings(`${MONITOR}---\n${INGRESS}`)).toEqual({
    issues: ['The CRD for ServiceMonitor is not installed'],
    warnings: ['No Ingress controller is installed'],
  });
});

test('a custom resource is no problem once its CRD is in the cluster', () => {
  const name = 'servicemonitors.monitoring.coreos.com';
  const object = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name },
    spec: {
      group: 'monitoring.coreos.com',
      names: { kind: 'ServiceMonitor' },
      versions: [{ name: 'v1', served: true }],
    },
    status: { conditions: [{ type: 'Established', status: 'True' }] },
  };
  const key = `customresourcedefinitions.apiextensions.k8s.io/${name}`;
  expect(findings(MONITOR, [{ key, object }]).issues).toEqual([]);
  expect(findings(MONITOR.replace('/v1', '/v2'), [{ key, object }]).issues).toEqual([
    'kube-apiserver does not serve ServiceMonitor of monitoring.coreos.com/v2.',
  ]);
});

test('a missing object is left to the preview, and a privileged container is no error', () => {
  const pod = `apiVersion: v1
kind: Pod
metadata: { name: a }
spec: { containers: [{ name: a, image: a, envFrom: [{ secretRef: { name: a } }] }] }`;
  expect(findings(pod)).toEqual({ issues: [], warnings: [] });
  expect(findings(pod.replace('image: a', 'image: a, securityContext: { privileged: true }')).issues).toEqual(
    [],
  );
});

test('what kubectl accepts is no error', () => {
  const repeated = findings('apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: b\n  a: c');
  expect(repeated).toEqual({ issues: [], warnings: [expect.stringContaining('already set')] });
  const binding = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: a, namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: a }
subjects: [{ kind: ServiceAccount, name: default, namespace: shop }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: a }`;
  expect(findings(binding)).toEqual({ issues: [], warnings: [] });
});
