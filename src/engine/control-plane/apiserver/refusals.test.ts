import { expect, test } from 'vitest';
import { base64Url } from '../../../base/encoding/base64.ts';
import { utf8Bytes } from '../../../base/encoding/utf8.ts';
import type { Status } from '../../../kube/api/status.ts';
import type { HttpRequest } from '../../wires/http.ts';
import { pod, rig } from './testing/rig.ts';

const PODS = '/api/v1/namespaces/default/pods';
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const labels = { app: 'web' };
const deployment = {
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } },
  },
};

/** Sends a request to a server that has the Deployment `web`. */
function refusalOf(
  method: HttpRequest['method'],
  uri: string,
  body?: unknown,
  more?: Partial<HttpRequest>,
): string {
  const server = rig();
  server.ask('POST', DEPLOYMENTS, deployment);
  const answer = server.ask(method, uri, body, more);
  return `${answer.code} ${(answer.body as Status).message}`;
}

const token = (fields: object): string =>
  base64Url(utf8Bytes(JSON.stringify({ v: 'meta.k8s.io/v1', ...fields })));
const BAD_TOKEN = '400 invalid continue token: continue key is not valid:';
const BAD_OPTIONS = '422 ListOptions.meta.k8s.io "" is invalid:';
const ONLY_NOT_OLDER = 'resourceVersionMatch: Unsupported value: "Exact": supported values: "NotOlderThan"';

test.each([
  ['labelSelector=,', "400 found ',', expected: !, identifier, or 'end of string'"],
  ['labelSelector=a=b,', "400 found '', expected: identifier after ','"],
  ['continue=ab!', `${BAD_TOKEN} illegal base64 data at input byte 2`],
  [`continue=${token({ v: 'v2' })}`, `${BAD_TOKEN} server does not recognize this encoded version v2`],
  [
    `continue=${token({ start: 'a' })}`,
    `${BAD_TOKEN} incorrect encoded start resourceVersion (version meta.k8s.io/v1)`,
  ],
  [`continue=${token({ rv: 1 })}`, `${BAD_TOKEN} encoded start key empty (version meta.k8s.io/v1)`],
  [
    'watch=true&sendInitialEvents=true&resourceVersionMatch=Exact',
    `${BAD_OPTIONS} [resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan, ${ONLY_NOT_OLDER}]`,
  ],
  [
    'watch=true&resourceVersionMatch=Exact',
    `${BAD_OPTIONS} [resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided, ${ONLY_NOT_OLDER}]`,
  ],
])('a list with %s is refused', (query, refusal) => {
  expect(refusalOf('GET', `${PODS}?${query}`)).toBe(refusal);
});

test('a streaming list needs no bookmarks', () => {
  const server = rig();
  server.ask('POST', PODS, pod('a'));
  const id = server.send(
    'GET',
    `${PODS}?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan`,
  );
  server.run(1_000_000);
  expect(server.events(id).map(({ type }) => type)).toEqual(['ADDED']);
});

const NO_OBJECT = `couldn't get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;
const unrecognized = (kind: string): string =>
  `400 the object provided is unrecognized (must be of type ${kind}): ${NO_OBJECT} (5b5d)`;

test.each([
  ['PUT', `${DEPLOYMENTS}/web/scale`, unrecognized('Scale')],
  ['POST', '/api/v1/namespaces/default/serviceaccounts/default/token', unrecognized('TokenRequest')],
  ['DELETE', `${DEPLOYMENTS}/web`, `400 ${NO_OBJECT}`],
] as const)('%s %s refuses a body that is not an object', (method, path, refusal) => {
  expect(refusalOf(method, path, [], { text: '[]' })).toBe(refusal);
});

test.each([
  ['', '400 invalid object type: /, Kind='],
  [
    '[]',
    '400 error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go value of type map[string]interface {}',
  ],
])('a server-side apply of "%s" is refused', (text, refusal) => {
  const more = { text, contentType: 'application/apply-patch+yaml' };
  expect(refusalOf('PATCH', `${DEPLOYMENTS}/web?fieldManager=test`, text ? [] : null, more)).toBe(refusal);
});

test.each([
  [{ spec: { strategy: { $retainKeys: 'type' } } }, '400 invalid patch format of retainKeys'],
  [
    { metadata: { '$setElementOrder/finalizers': 'a' } },
    '500 expected a []interface {}, but received a string',
  ],
])('the strategic merge patch %j is refused', (patch, refusal) => {
  expect(refusalOf('PATCH', `${DEPLOYMENTS}/web`, patch)).toBe(refusal);
});

const owned = (...owners: readonly object[]): object => ({
  ...pod('a'),
  metadata: { name: 'a', ownerReferences: owners.map((owner, i) => ({ uid: `uid-${i}`, ...owner })) },
});

test('two controllers are named with their kinds', () => {
  const owners = ['a', 'b', 'c'].map((name) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    name,
    controller: true,
  }));
  expect(refusalOf('POST', PODS, owned(...owners)).match(/references for \w+\/\w and \w+\/\w/g)).toEqual([
    'references for Job/a and Job/b',
    'references for Job/a and Job/c',
  ]);
});

test('only a core Event is banned as an owner', () => {
  const event = { kind: 'Event', name: 'a' };
  expect(refusalOf('POST', PODS, owned({ ...event, apiVersion: 'v1' }))).toContain(
    '/v1, Kind=Event is disallowed from being an owner',
  );
  expect(rig().ask('POST', PODS, owned({ ...event, apiVersion: 'events.k8s.io/v1' })).code).toBe(201);
});

test.each([
  ['yesterday', ' as "2006-01-02T15:04:05Z07:00": cannot parse "yesterday" as "2006"'],
  ['2026-01-01', ' as "2006-01-02T15:04:05Z07:00": cannot parse "" as "T"'],
  ['2026-01-01T10:00:00', ' as "2006-01-02T15:04:05Z07:00": cannot parse "" as "Z07:00"'],
  ['2026-13-01T10:00:00Z', ': month out of range'],
  ['2026-01-32T10:00:00Z', ': day out of range'],
  ['2026-01-01T10:00:00Z!', ': extra text: "!"'],
])('the time %s is refused', (creationTimestamp, problem) => {
  expect(refusalOf('POST', PODS, { ...pod('a'), metadata: { name: 'a', creationTimestamp } })).toBe(
    `400 Pod in version "v1" cannot be handled as a Pod: parsing time "${creationTimestamp}"${problem}`,
  );
});
