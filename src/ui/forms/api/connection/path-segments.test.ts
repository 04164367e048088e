import { expect, test } from 'vitest';
import { pathSegmentsOf } from './path-segments.ts';

test.each([
  ['/apis?timeout=32s', '/apis'],
  ['/openapi/v3', '/openapi /v3'],
  ['/api/v1/nodes?limit=500', '/api version/v1 resource/nodes'],
  ['/api/v1/namespaces/shop', '/api version/v1 resource/namespaces name/shop'],
  [
    '/apis/apps/v1/namespaces/default/deployments/web/scale',
    '/apis group/apps version/v1 /namespaces namespace/default resource/deployments name/web subresource/scale',
  ],
])('%s', (uri, expected) => {
  expect(
    pathSegmentsOf(uri)
      .map(({ role = '', text }) => role + text)
      .join(' '),
  ).toBe(expected);
});
