import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { hasOracle, ORACLE } from '../../../kube/testing/vectors.ts';
import { rig } from './testing/rig.ts';

type Schemas = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

const server = rig();
const ask = (uri: string) => server.ask('GET', uri, null).body;
const schemasAt = (path: string) =>
  (ask(`/openapi/v3/${path}`) as { readonly components: { readonly schemas: Schemas } }).components.schemas;

test('a field says what it is for, which values it has, and what it is without one', () => {
  const schemas = schemasAt('apis/apps/v1');
  expect(schemas['io.k8s.api.apps.v1.DeploymentStrategy']?.['properties']).toMatchObject({
    type: {
      description: expect.stringMatching(/^Type of deployment\./),
      type: 'string',
      enum: ['Recreate', 'RollingUpdate'],
    },
  });
  expect(schemas['io.k8s.api.apps.v1.DeploymentSpec']?.['properties']).toMatchObject({
    strategy: {
      description: expect.stringMatching(/^The deployment strategy/),
      default: {},
      allOf: [{ $ref: '#/components/schemas/io.k8s.api.apps.v1.DeploymentStrategy' }],
      'x-kubernetes-patch-strategy': 'retainKeys',
    },
  });
});

test('the old form has the same texts, and no defaults', () => {
  const { definitions } = ask('/openapi/v2') as { readonly definitions: Schemas };
  const properties = definitions['io.k8s.api.core.v1.ConfigMap']?.['properties'] as Schemas | undefined;
  expect({ data: properties?.['data'], metadata: properties?.['metadata'] }).toEqual({
    data: {
      description: expect.stringMatching(/^Data contains/),
      type: 'object',
      additionalProperties: { type: 'string' },
    },
    metadata: {
      description: expect.stringMatching(/^Standard object's metadata\./),
      $ref: '#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta',
    },
  });
});

/** Two of the schemas lack something: a text that no package has, and the groups that share a kind. */
const SHORT = ['api.resource.Quantity', 'apis.meta.v1.DeleteOptions'];

test.runIf(hasOracle('openapi'))('schemas are those of a real server', () => {
  const folder = join(ORACLE, 'openapi');
  const differing = new Set<string>();
  let same = 0;
  for (const file of readdirSync(folder).filter((name) => /^v3_apis?_.*v\d+\.json$/.test(name))) {
    const { components } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as {
      readonly components: { readonly schemas: Schemas };
    };
    const path = file.slice('v3_'.length, -'.json'.length).replaceAll('_', '/');
    for (const [name, schema] of Object.entries(schemasAt(path))) {
      if (isDeepStrictEqual(schema, components.schemas[name])) same += 1;
      else differing.add(name.replace(/^io\.k8s\.(api|apimachinery\.pkg)\./, ''));
    }
  }
  expect([...differing].sort()).toEqual(SHORT);
  expect(same).toBeGreaterThan(900);
});
