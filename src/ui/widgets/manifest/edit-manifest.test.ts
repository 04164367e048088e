import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { KubeObject } from '../../../kube/json/value.ts';
import { editManifest } from './edit-manifest.ts';
import { changeBetween } from './object-changes.ts';

const OTHER = `---\n# Not this one\nkind: Service\nmetadata: {name: web}\nspec:   {selector: {app: wbe}}\n---\n`;
const POD = `kind: Pod   # the app
metadata:
    name: web
    labels: {app: wbe,  tier: "front"}

spec:
    containers:
    -   name: web
        # Pinned on purpose
        image: 'ngnix:1.27'   # see the wiki
        args: [a, b]
        env:
          - name: MODE
            value: fast
          - name: LEVEL   # noisy
            value: "3"
        livenessProbe:
            httpGet:
                host: localhost
                port: 80

    # The end
`;

const objectOf = (text: string) => parse(text) as KubeObject;

/** Each case is the text that a person would write, so the edit must give exactly that. */
it.each([
  ['a quoted value', "'ngnix:1.27'", "'nginx:1.27'"],
  ['a value in a flow map', '{app: wbe,', '{app: web,'],
  ['a string that looks like a number', 'value: fast', 'value: "80"'],
  ['a string that YAML 1.1 reads as a boolean', 'value: fast', 'value: "on"'],
  ['a new field', 'port: 80\n', 'port: 80\n                path: /\n'],
  ['a new map', '"front"}\n', '"front"}\n    annotations:\n      a.b/c: d\n'],
  ['a new key in a flow map', '"front"}', '"front", "new": "key"}'],
  ['a new item', '"3"\n', '"3"\n          - name: PGDATA\n            value: /data\n'],
  ['a new item in a flow list', '[a, b]', '[a, b, "c"]'],
  ['a removed field', '                host: localhost\n', ''],
  ['a removed item', '          - name: MODE\n            value: fast\n', ''],
  ['a removed key in a flow map', 'app: wbe,  ', ''],
  ['a script', 'value: fast', 'value: |-\n              one\n              two'],
])('%s changes nothing else, with LF and CRLF', (_, from, to) => {
  const fixed = POD.replace(from, to);
  const change = changeBetween(objectOf(POD), objectOf(fixed));
  for (const end of ['\n', '\r\n'])
    expect(editManifest((OTHER + POD).replaceAll('\n', end), change)).toEqual({
      text: (OTHER + fixed).replaceAll('\n', end),
    });
});

const newImage = changeBetween(objectOf(POD), objectOf(POD.replace('ngnix', 'nginx')));

it('edits JSON, and an item of a List', () => {
  const list = JSON.stringify({ kind: 'List', items: [{ kind: 'Pod' }, objectOf(POD)] }, null, 2);
  expect(editManifest(list, newImage)).toEqual({ text: list.replace('ngnix', 'nginx') });
});

it('keeps edits that were made elsewhere since', () => {
  const edited = POD.replace('fast', 'slow');
  expect(editManifest(edited, newImage)).toEqual({ text: edited.replace('ngnix', 'nginx') });
});

it.each([
  ['the value', 'ngnix:1.27', 'httpd'],
  ['the name', 'name: web', 'name: shop'],
  ['the container', '-   name: web', '-   name: proxy'],
  ['the syntax', 'spec:', 'spec'],
])('leaves the text alone if %s has changed since', (_, from, to) => {
  expect(editManifest(POD.replace(from, to), newImage)).toEqual({ refusal: 'changed' });
});

it('does not edit a value that an alias shares', () => {
  const text = 'kind: Pod\nmetadata:\n  name: web\n  labels: &all {app: a}\n  annotations: *all\n';
  const change = changeBetween(
    objectOf(text),
    objectOf(text.replace('app: a', 'app: b').replace('*all', '{app: a}')),
  );
  expect(editManifest(text, change)).toEqual({ refusal: 'unsupported' });
});
