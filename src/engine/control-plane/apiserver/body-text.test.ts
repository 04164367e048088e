import { expect, test } from 'vitest';
import { rig as createRig } from './testing/rig.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';

function sent(text: string): { readonly code: number; readonly message?: string | undefined } {
  const headers = [] as const;
  const request = { contentType: 'application/yaml', text, headers };
  const { code, body } = createRig().ask('POST', `${MAPS}?fieldValidation=Strict`, null, request);
  return { code, message: (body as { readonly message?: string }).message };
}

test('a YAML body is complained of as its reader does', () => {
  expect(sent('a: [b\n')).toEqual({
    code: 400,
    message:
      "the object provided is unrecognized (must be of type ConfigMap): yaml: line 1: did not find expected ',' or ']' (613a205b620a)",
  });
  const map = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';
  expect(sent(map).code).toBe(201);
  expect(sent(`${map}data: {a: "1"}\ndata:\n  b: "1"\n  b: "2"\nzz: 1\n`).message).toBe(
    'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: yaml: unmarshal errors:\n  line 7: key "b" already set in map\n  line 6: key "data" already set in map, unknown field "zz"',
  );
});
