import { expect, test } from 'vitest';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { parseSubjects } from '../../lesson-state/parse-subjects.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { stillFrameOf } from '../../pictures/cluster/still-frame.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';

const FILES = {
  'hook.js': `export const validate = ({ name }) => name !== 'bad';`,
  'crd.json': JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'certificaterequests.security.example.com' },
    spec: {
      group: 'security.example.com',
      scope: 'Cluster',
      names: { kind: 'CertificateRequest', plural: 'certificaterequests' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
      ],
    },
  }),
  'request.json': JSON.stringify({
    apiVersion: 'security.example.com/v1',
    kind: 'CertificateRequest',
    metadata: { name: 'wildcard-for-the-shop' },
  }),
};

const { trace, roster, tell } = openStoryHarness();
for (const line of [
  'kubectl apply -f crd.json',
  'kubectl apply -f request.json',
  'kubectl create configmap settings --from-literal=color=red',
  `kubectl patch configmap settings -p '{"metadata":{"finalizers":["example.com/a","example.com/b","example.com/c"]}}'`,
  'kubectl delete configmap settings --wait=false',
  'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default',
  'kubectl create quota mixed --hard=pods=50,services=3,requests.storage=10Gi,secrets=9',
  'kubectl create deployment web --image=nginx:1.27 --replicas=8',
  'orrery load hook.js',
  'kubectl run bad --image=nginx:1.27',
])
  tell({ kind: 'kubectl', session: 't1', line, files: FILES }, 1);

test.each([
  [['conflict:configmaps/default/settings'], 'Terminal 2'],
  [['access:serviceaccounts/default/default'], 'ClusterRoleBinding'],
  [['quota:resourcequotas/default/mixed'], '8/50'],
  [['watches:configmaps/default/settings'], 'MODIFIED ×2'],
  [['finalizers:configmaps/default/settings'], 'not running'],
  [['kinds:certificaterequests.security.example.com'], 'CertificateRequest'],
  // Released lesson files have these subjects.
  [['certificaterequests.security.example.com/wildcard-for-the-shop', 'operator'], 'not running'],
  [['webhook:call'], 'Waiting for the webhook'],
  [['webhook:call', 'webhook:reply'], 'Denied'],
])('%j draws objects that no lesson has', (subjects, text) => {
  for (const area of [AREAS.wide, AREAS.phone]) {
    const frame = stillFrameOf(
      { trace, roster, us: trace.frontierUs },
      parseSubjects(subjects),
      area,
      translatorFor('en'),
    );
    expect(frameProblems(frame, area)).toEqual([]);
    expect(textsOf(frame)).toContain(text);
  }
});
