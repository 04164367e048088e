import { beforeAll, expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crontabs.stable.example.com}
spec:
  group: stable.example.com
  scope: Namespaced
  names: {plural: crontabs, singular: crontab, kind: CronTab, shortNames: [ct], categories: [all]}
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Spec, type: string, jsonPath: .spec.cronSpec}
    - {name: Replicas, type: integer, jsonPath: .spec.replicas}
    subresources:
      scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}
    schema:
      openAPIV3Schema:
        type: object
        description: CronTab runs things.
        properties:
          spec:
            type: object
            required: [cronSpec]
            properties:
              cronSpec: {type: string, description: When it runs.}
              replicas: {type: integer, minimum: 1, default: 1}
`;
const TAB = `apiVersion: stable.example.com/v1
kind: CronTab
metadata: {name: mine}
spec: {cronSpec: "* * * * */5"}
`;

const { type } = cluster();
const FILES = { 'crd.yaml': DEFINITION, 'tab.yaml': TAB };
const said = (line: string, files: Record<string, string> = FILES) => {
  const { out, err } = type(`kubectl ${line}`, files);
  return [out, err].filter((text) => text !== '').join('\n');
};

beforeAll(() => {
  expect(said('get crontabs')).toBe('error: the server doesn\'t have a resource type "crontabs"');
  expect(said('apply -f tab.yaml')).toContain(
    'no matches for kind "CronTab" in version "stable.example.com/v1"\nensure CRDs are installed first',
  );
  expect(said('apply -f crd.yaml')).toBe(
    'customresourcedefinition.apiextensions.k8s.io/crontabs.stable.example.com created',
  );
  expect(said('wait --for=condition=Established crd/crontabs.stable.example.com')).toBe(
    'customresourcedefinition.apiextensions.k8s.io/crontabs.stable.example.com condition met',
  );
  expect(said('apply -f tab.yaml')).toBe('crontab.stable.example.com/mine created');
});

it('finds a kind that came later by all its names', () => {
  for (const word of ['crontabs', 'crontab', 'ct', 'crontabs.stable.example.com', 'all'])
    expect(said(`get ${word}`)).toMatch(/SPEC +REPLICAS\n\S*mine +\* \* \* \* \*\/5 +1$/);
  expect(said('api-resources --api-group=stable.example.com')).toMatch(
    /crontabs +ct +stable.example.com\/v1 +true +CronTab/,
  );
});

it('describes and explains it', () => {
  expect(said('describe ct mine')).toMatch(
    /^Name: +mine\nNamespace: +default\n[^]*API Version: +stable.example.com\/v1\nKind: +CronTab\n[^]*Cron Spec: +\* \* \* \* \*\/5\n +Replicas: +1/,
  );
  const text = said('explain crontab.spec');
  expect(text).toContain('GROUP:      stable.example.com\nKIND:       CronTab\nVERSION:    v1\n');
  expect(text).toMatch(/cronSpec\t<string> -required-\n +When it runs\./);
});

it('changes it with patches that any kind takes', () => {
  const changed = TAB.replace('{cronSpec', '{replicas: 2, cronSpec');
  expect(said('apply -f tab.yaml', { 'tab.yaml': changed })).toBe(
    'crontab.stable.example.com/mine configured',
  );
  expect(said('apply -f tab.yaml', { 'tab.yaml': changed })).toBe(
    'crontab.stable.example.com/mine unchanged',
  );
  expect(said('scale ct/mine --replicas=3')).toBe('crontab.stable.example.com/mine scaled');
  expect(said('label ct mine tier=a')).toBe('crontab.stable.example.com/mine labeled');
  expect(said(`patch ct mine -p '{"spec":{"replicas":4}}'`)).toContain('(UnsupportedMediaType)');
  expect(said(`patch ct mine --type=merge -p '{"spec":{"replicas":0}}'`)).toBe(
    'The CronTab "mine" is invalid: spec.replicas: Invalid value: 0: spec.replicas in body should be greater than or equal to 1',
  );
  expect(said('get ct mine -o jsonpath={.spec.replicas}')).toBe('3');
});

it('applies on the server, and says who wants something else', () => {
  const other = { 'tab.yaml': TAB.replace('* * * * */5', '0 * * * *') };
  expect(said('apply --server-side -f tab.yaml')).toBe('crontab.stable.example.com/mine serverside-applied');
  expect(said('apply --server-side --field-manager=two -f tab.yaml', other)).toMatch(
    /^error: Apply failed with \d conflicts?: conflicts? with "kubectl[^]*\.spec\.cronSpec\nPlease review the fields above/,
  );
  expect(said('apply --server-side --field-manager=two --force-conflicts -f tab.yaml', other)).toBe(
    'crontab.stable.example.com/mine serverside-applied',
  );
  expect(said('apply --force-conflicts -f tab.yaml')).toBe(
    'error: --force-conflicts only works with --server-side',
  );
});

it('goes with its definition', () => {
  expect(said('delete crd crontabs.stable.example.com')).toBe(
    'customresourcedefinition.apiextensions.k8s.io "crontabs.stable.example.com" deleted',
  );
  expect(said('get ct')).toBe(
    'Error from server (NotFound): Unable to list "stable.example.com/v1, Resource=crontabs": the server could not find the requested resource (get crontabs.stable.example.com)',
  );
  expect(said('get crd')).toBe('No resources found');
});
