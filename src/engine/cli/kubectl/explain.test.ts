import { describe, expect, it } from 'vitest';
import { explainedByV2 } from './commands/explain-openapiv2.ts';
import { explainedText, type OpenApiSchema } from './commands/explain-text.ts';
import { cluster } from './testing/cluster.ts';
import { wrapWords } from './word-wrap.ts';

const c = cluster();

describe('kubectl explain', () => {
  it('says what a field is for', () => {
    const { out, err, requests } = c.type('kubectl explain pods.spec.containers.image');
    expect(err).toBe('');
    expect(out).toMatch(
      /^KIND: {7}Pod\nVERSION: {4}v1\n\nFIELD: image <string>\n\n\nDESCRIPTION:\n {4}Container image name\. More info:\n/,
    );
    expect(requests.slice(-2)).toEqual([
      expect.stringMatching(/^GET \/openapi\/v3\?timeout=32s/),
      expect.stringMatching(/^GET \/openapi\/v3\/api\/v1\?hash=[0-9A-F]{128}&timeout=32s/),
    ]);
  });

  it('lists fields with their types and values, and which are required', () => {
    const { out } = c.type('kubectl explain deploy.spec');
    expect(out).toContain('GROUP:      apps\n');
    expect(out).toContain('\n  template\t<PodTemplateSpec> -required-\n    Template describes');
    const strategy = c.type('kubectl explain deploy.spec.strategy').out;
    expect(strategy).toContain(
      '\n  type\t<string>\n  enum: Recreate, RollingUpdate\n    Type of deployment.',
    );
    expect(c.type('kubectl explain deploy.spec.strategy.type').out).toContain(
      'FIELD: type <string>\nENUM:\n    Recreate\n    RollingUpdate\n\nDESCRIPTION:\n',
    );
  });

  it('goes into fields of fields, but not twice into the same', () => {
    const { out } = c.type('kubectl explain pods.spec --recursive');
    expect(out).toMatch(/\n {2}containers\t<\[\]Container> -required-\n {4}args\t<\[\]string>\n/);
    const crd = c.type('kubectl explain crd.spec.versions.schema --recursive').out;
    expect(crd).toContain('\n    not\t<JSONSchemaProps>\n');
    expect(crd).not.toContain('\n      not\t');
  });

  it('knows the older format', () => {
    const { out } = c.type('kubectl explain deploy.spec.strategy --output=plaintext-openapiv2');
    expect(out).toMatch(
      /^KIND: {5}Deployment\nVERSION: {2}apps\/v1\n\nRESOURCE: strategy <Object>\n\nDESCRIPTION:\n {5}The deployment strategy/,
    );
    expect(out).toContain('\n\nFIELDS:\n   rollingUpdate\t<Object>\n     Rolling update config params.');
    expect(c.type('kubectl explain po.spec.nodeName -o plaintext-openapiv2').out).toContain(
      '\n\nFIELD:    nodeName <string>\n\nDESCRIPTION:\n',
    );
  });

  it.each([
    ['pods.spec.nope', 'error: field "nope" does not exist'],
    ['wat', 'the server doesn\'t have a resource type "wat"'],
    [
      'deploy --api-version=apps/v1beta1',
      'error: couldn\'t find resource for "apps/v1beta1, Resource=deployments"',
    ],
    ['pods -o json', 'error: unrecognized format: json'],
    ['pods.spec[0]', 'error: invalid jsonpath syntax, first node must be field node'],
    ['pods.spec.nope -o plaintext-openapiv2', 'error: field "nope" does not exist'],
  ])('refuses %s', (words, error) => {
    expect(c.type(`kubectl explain ${words}`).err).toBe(error);
  });
});

const KIND = { group: 'g', version: 'v1', kind: 'Thing' };
const thing: OpenApiSchema = {
  type: 'object',
  properties: {
    mode: { type: 'string', enum: ['', 'a', 'b', 'c', 'd'] },
    sizes: { type: 'object', additionalProperties: { type: 'array', items: { type: 'integer' } } },
  },
  'x-kubernetes-group-version-kind': [KIND],
};

it('says so where nothing is said, and shortens long choices', () => {
  const text = explainedText(KIND, [], { schemas: { thing }, isRecursive: false });
  expect(text).toBe(
    [
      'DESCRIPTION:',
      '    <empty>',
      'FIELDS:',
      '  mode\t<string>',
      '  enum: "", a, b, c, ....',
      '    <no description>',
      '',
      '  sizes\t<map[string][]integer>',
      '    <no description>',
      '',
      '',
    ].join('\n'),
  );
  expect(explainedByV2(KIND, ['sizes'], { thing }, false)).toEqual({
    text: 'KIND:     Thing\nVERSION:  g/v1\n\nFIELD:    sizes <map[string][]integer>\n\nDESCRIPTION:\n     <empty>\n',
  });
});

it.each([
  ['one two three', 7, 'one two\nthree'],
  ['a  b   c', 4, 'a  b\nc'],
  ['longer-than-the-line x', 6, 'longer-than-the-line\nx'],
  ['kept\n\n  as it is', 20, 'kept\n\n  as it is'],
  ['end   ', 4, 'end'],
])('wraps %j at %i', (text, width, wrapped) => {
  expect(wrapWords(text, width)).toBe(wrapped);
});
