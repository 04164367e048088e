import { describe, expect, test } from 'vitest';
import type { HttpResponse } from '../../../../wires/http.ts';
import { pod, type Rig, rig as createRig } from '../../testing/rig.ts';

const PSS = 'pod-security.kubernetes.io/';
const PODS = '/api/v1/namespaces/default/pods';
const HOST = 'host namespaces (hostNetwork=true)';

const messageOf = (answer: HttpResponse) => (answer.body as { readonly message?: string }).message;

function label(rig: Rig, labels: object): HttpResponse {
  const answer = rig.ask('PATCH', '/api/v1/namespaces/default', { metadata: { labels } });
  rig.run(100_000);
  return answer;
}

const onHost = (name: string) =>
  pod(name, { hostNetwork: true, containers: [{ name: 'c', image: 'nginx' }] });

describe('a Pod that its Namespace does not want', () => {
  test('is refused, by its name and for all reasons', () => {
    const rig = createRig();
    expect(rig.ask('POST', PODS, onHost('a')).code).toBe(201);
    label(rig, { [`${PSS}enforce`]: 'baseline', [`${PSS}enforce-version`]: 'v1.36' });
    const refused = rig.ask('POST', PODS, onHost('b'));
    expect(refused.code).toBe(403);
    expect(messageOf(refused)).toBe(`pods "b" is forbidden: violates PodSecurity "baseline:v1.36": ${HOST}`);
    expect(rig.ask('POST', PODS, pod('c')).code).toBe(201);
  });

  test('is only warned of where that is asked for', () => {
    const rig = createRig();
    label(rig, { [`${PSS}warn`]: 'baseline' });
    const answer = rig.ask('POST', PODS, onHost('a'));
    expect([answer.code, answer.warnings]).toEqual([
      201,
      [`would violate PodSecurity "baseline:latest": ${HOST}`],
    ]);
  });

  test('can be changed, but runs no other image', () => {
    const rig = createRig();
    rig.ask('POST', PODS, onHost('a'));
    label(rig, { [`${PSS}enforce`]: 'baseline' });
    const patch = (body: object) => rig.ask('PATCH', `${PODS}/a`, body).code;
    expect(patch({ metadata: { labels: { a: 'b' } } })).toBe(200);
    expect(patch({ spec: { containers: [{ name: 'c', image: 'httpd' }] } })).toBe(403);
  });
});

test('a workload is warned of, as its Pods will be refused', () => {
  const rig = createRig();
  label(rig, { [`${PSS}enforce`]: 'baseline' });
  const template = {
    metadata: { labels: { app: 'd' } },
    spec: { hostNetwork: true, restartPolicy: 'OnFailure', containers: [{ name: 'c', image: 'nginx' }] },
  };
  const cronJob = {
    metadata: { name: 'd' },
    spec: { schedule: '* * * * *', jobTemplate: { spec: { template } } },
  };
  const answer = rig.ask('POST', '/apis/batch/v1/namespaces/default/cronjobs', cronJob);
  expect([answer.code, answer.warnings]).toEqual([
    201,
    [`would violate PodSecurity "baseline:latest": ${HOST}`],
  ]);
});

describe('a Namespace', () => {
  test('tells of Pods that a stricter standard would not have let in, and of none when it becomes laxer', () => {
    const rig = createRig();
    for (const name of ['b', 'a', 'c']) rig.ask('POST', PODS, onHost(name));
    rig.ask('POST', PODS, pod('fine'));
    rig.run(100_000);
    expect(label(rig, { [`${PSS}enforce`]: 'baseline' }).warnings).toEqual([
      'existing pods in namespace "default" violate the new PodSecurity enforce level "baseline:latest"',
      'a (and 2 other pods): host namespaces',
    ]);
    expect(label(rig, { team: 'x' }).warnings ?? []).toEqual([]);
    expect(label(rig, { [`${PSS}enforce`]: 'privileged' }).warnings ?? []).toEqual([]);
  });

  test('is refused with labels that say nothing known, unless it had them before', () => {
    const old = { name: 'old', uid: 'u', labels: { [`${PSS}enforce`]: 'extreme' } };
    const rig = createRig({
      objects: [
        [
          '/registry/namespaces/old',
          { apiVersion: 'v1', kind: 'Namespace', metadata: old, spec: {}, status: {} },
        ],
      ],
    });
    const refused = label(rig, { [`${PSS}enforce`]: 'extreme' });
    expect(refused.code).toBe(422);
    expect(messageOf(refused)).toBe(
      'Namespace "default" is invalid: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "extreme": must be one of privileged, baseline, restricted',
    );
    const patch = { metadata: { labels: { a: 'b' } } };
    expect(rig.ask('PATCH', '/api/v1/namespaces/old', patch).code).toBe(200);
  });
});
