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

const { trace, roster } = playCase({
  preset: 'kubeadm+single-cp',
  lines: [
    `kubectl create configmap ${LONG} --from-literal=LOG_LEVEL=a-value-that-is-too-long-to-show`,
    run(LONG, 'nginx:1.27', { envFrom: [{ configMapRef: { name: LONG } }] }),
    run('db', 'redis:7', { securityContext: { runAsUser: 999, readOnlyRootFilesystem: true } }),
    run('huge', 'nginx:1.27', { resources: { requests: { cpu: '99' } } }),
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
