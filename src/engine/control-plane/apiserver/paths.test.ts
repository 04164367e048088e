import { describe, expect, test } from 'vitest';
import type { Status } from '../../../kube/api/status.ts';
import { rig } from './testing/rig.ts';

const outside = { headers: [] as const };

describe('what no handler sees', () => {
  const server = rig();
  const ask = (method: 'GET' | 'HEAD' | 'POST' | 'PUT', path: string, accept = '') =>
    server.ask(method, path, null, { ...outside, accept });

  test('an unknown group is text, an unknown version or resource a Status', () => {
    expect(ask('GET', '/apis/nosuch.example.com/v1/things')).toMatchObject({
      code: 404,
      contentType: 'text/plain; charset=utf-8',
      body: '404 page not found\n',
    });
    for (const path of ['/apis/apps/v9/deployments', '/api/v1/nosuch', '/api/v1/namespaces/default/nodes'])
      expect(ask('GET', path)).toMatchObject({ code: 404, body: { kind: 'Status', reason: 'NotFound' } });
  });

  test('a method or a form that is not served is refused before the object is looked for', () => {
    const path = '/api/v1/namespaces/default/configmaps';
    expect(ask('HEAD', `${path}/x`).code).toBe(405);
    expect(ask('PUT', path).code).toBe(405);
    expect(ask('GET', `${path}/x`, 'text/html').code).toBe(406);
    const list = ask('GET', path, 'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io');
    expect((list.body as Status).message).toBe(
      'you requested PartialObjectMetadata, but the requested object is a list (*core.ConfigMapList)',
    );
  });

  test('health pages name their checks, and leave out what they are told to', () => {
    expect(ask('GET', '/readyz').body).toBe('ok');
    const page = ask('GET', '/readyz?verbose&exclude=etcd').body as string;
    expect(page).toContain('[+]etcd excluded: ok\n[+]etcd-readiness ok\n');
    expect(page.endsWith('readyz check passed\n')).toBe(true);
    expect(ask('GET', '/livez/nosuch').code).toBe(404);
  });
});

test('a text that is no object is refused with its beginning, and does no harm', () => {
  const server = rig();
  const path = '/api/v1/namespaces/default/configmaps';
  const answer = server.ask('POST', path, null, {
    ...outside,
    text: 'hello',
    contentType: 'application/json',
  });
  expect((answer.body as Status).message).toMatch(/looking for beginning of value \(68656c6c6f\)$/);
  const token = '/api/v1/namespaces/default/serviceaccounts/default/token';
  const nulls = '{"metadata":null,"spec":{"audiences":null,"expirationSeconds":null,"boundObjectRef":null}}';
  const given = server.ask('POST', token, null, { ...outside, text: nulls, contentType: 'application/json' });
  expect(given.code).toBe(201);
});
