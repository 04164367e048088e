import { expect, test } from 'vitest';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { parseSubjects } from '../../lesson-state/parse-subjects.ts';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { playCase } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { drawingOf } from '../read-form.ts';

const LONG = 'a-rather-long-name-for-an-object';

const run = (name: string, image: string, container: object) =>
  `kubectl run ${name} --image=${image} --overrides='${JSON.stringify({ spec: { containers: [{ name, image, ...container }] } })}'`;

const apply = (kind: string, name: string, spec: object) =>
  `echo '${JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, spec })}' | kubectl apply -f -`;

const busybox = (name: string, script: string, more: object = {}) => ({
  name,
  image: 'busybox:1.36',
  command: ['sh', '-c', script],
  ...more,
});

const mounts = (...names: readonly string[]) => ({
  volumeMounts: names.map((name) => ({ name, mountPath: `/mnt/${name}` })),
});
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const SHARED = { name: 'data', persistentVolumeClaim: { claimName: 'shared' } };

const UNUSUAL = [
  'kubectl create configmap settings --from-literal=a=1 --from-literal=b=2 --from-literal=c=3',
  'kubectl create secret generic login --from-literal=password=old',
  apply('PersistentVolumeClaim', 'shared', CLAIM),
  apply('PersistentVolumeClaim', 'typo', { ...CLAIM, storageClassName: 'fats' }),
  apply('Pod', 'crowded', {
    nodeSelector: { 'kubernetes.io/hostname': 'node-1' },
    volumes: [SHARED, { name: 'settings', configMap: { name: 'settings' } }, { name: 'tmp', emptyDir: {} }],
    initContainers: [
      busybox('wait-for-database', 'true'),
      busybox('migrate', 'cd /mnt/data; echo 1 > a; echo 2 > b; echo 3 > c', mounts('data')),
      busybox('log-shipper', 'sleep 999', { restartPolicy: 'Always', ...mounts('settings') }),
    ],
    containers: [
      busybox('app', 'sleep 999', mounts('data', 'settings', 'tmp')),
      {
        name: 'cache',
        image: 'polinux/stress',
        command: ['stress', '--vm', '1', '--vm-bytes', '250M'],
        resources: { requests: { memory: '28Mi' }, limits: { memory: '32Mi' } },
      },
    ],
  }),
  apply('Pod', 'reader', {
    nodeSelector: { 'kubernetes.io/hostname': 'node-1' },
    volumes: [SHARED],
    initContainers: [busybox('chown', 'true', { securityContext: { runAsUser: 0, runAsGroup: 0 } })],
    containers: [
      busybox('app', 'sleep 999', {
        envFrom: [{ secretRef: { name: 'login' } }],
        resources: { limits: { memory: '1Gi' } },
      }),
    ],
  }),
  apply('Pod', 'blocked', {
    initContainers: [{ name: 'setup', image: 'busybox:9.99' }],
    containers: [{ name: 'web', image: 'nginx:1.27' }],
  }),
  'sleep 20',
  `kubectl patch secret login -p '{"stringData":{"password":"new"}}'`,
  `kubectl patch configmap settings -p '{"data":{"b":"7"}}'`,
].join('; ');

const { trace, roster } = playCase({
  preset: 'kubeadm+single-cp',
  lines: [
    `kubectl create configmap ${LONG} --from-literal=LOG_LEVEL=a-value-that-is-too-long-to-show`,
    run(LONG, 'nginx:1.27', { envFrom: [{ configMapRef: { name: LONG } }] }),
    run('db', 'redis:7', { securityContext: { runAsUser: 999, readOnlyRootFilesystem: true } }),
    run('huge', 'nginx:1.27', { resources: { requests: { cpu: '99' } } }),
    UNUSUAL,
    'kubectl create deployment many --image=nginx:1.27 --replicas=12',
    'kubectl run private --image=registry.example/team/app:2024-10-01',
    'kubectl run crash --image=busybox:1.36 -- false',
    `kubectl logs ${LONG}`,
  ],
});

function drawingFor(subject: string) {
  const us = trace.frontierUs;
  const context = { trace, t: translatorFor('en'), topology: topologyOf(roster, []), sinceUs: us, us };
  return drawingOf(context, parseSubjects([subject]));
}

test.each([
  [`processes:pods/default/${LONG}`, 'pause'],
  ['processes:pods/default/private', 'not created'],
  ['processes:pods/default/db', 'read-only'],
  [`config:pods/default/${LONG}`, '$LOG_LEVEL'],
  [`stream:pods/default/${LONG}`, 'request'],
  ['pod:pods/default/crash', 'RESTARTS'],
  ['pull:deployments.apps/default/many', '12/12'],
  ['pull:pods/default/private', 'Back-off'],
  ['static-pods:cp-1', 'etcd.yaml'],
  ['config:pods/default/crowded', '/mnt/settings/b'],
  ['config:pods/default/reader', '*** v1'],
  ['pod:pods/default/crowded', '+1 more volume'],
  ['processes:pods/default/crowded', '+1 more container'],
  ['processes:pods/default/blocked', 'setup'],
  ['processes:pods/default/reader', '+1 more setting'],
  ['pull:pods/default/blocked', '9.99'],
  ['memory:nodes/node-1', 'OOMKilled'],
  ['storage:persistentvolumeclaims/default/shared', '+1 more'],
  ['storage:persistentvolumeclaims/default/typo', 'not found'],
  ['runtimes:nodes', 'containerd'],
])('%s fits a laptop and a phone, and shows %s', (subject, text) => {
  const draw = drawingFor(subject) ?? expect.unreachable();
  for (const area of [AREAS.wide, AREAS.phone]) {
    const frame = drawingFrameOf(draw, area);
    expect(frameProblems(frame, area)).toEqual([]);
    expect(textsOf(frame)).toContain(text);
  }
});

test.each([
  'processes:pods/default/huge',
  'stream:pods/default/huge',
  'pull:pods/default/huge',
  'config:pods/default/db',
  'config:pods/default/missing',
  `pull:configmaps/default/${LONG}`,
  'static:node-1',
])('%s has nothing to draw', (subject) => {
  expect(drawingFor(subject)).toBeUndefined();
});
