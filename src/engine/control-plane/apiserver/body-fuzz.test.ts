import { expect, test } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { apiPathOf, type Resource, resources } from '../../../kube/kinds/kinds.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';
import { randomObject } from './testing/random-object.ts';
import { pod, rig } from './testing/rig.ts';

const MADE = resources.filter(({ kind, verbs }) => kind !== '' && verbs.includes('create'));

const labels = { app: 'a' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
const workload = { spec: { selector: { matchLabels: labels }, template } };
const job = { spec: { template: { spec: { ...template.spec, restartPolicy: 'Never' } } } };

/** Valid bodies of kinds that random ones hardly ever create, so that their updates are fuzzed too. */
const VALID: Readonly<Record<string, object>> = {
  Pod: pod('valid'),
  Service: { spec: { ports: [{ port: 80 }] } },
  PersistentVolumeClaim: {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  },
  Deployment: workload,
  DaemonSet: workload,
  StatefulSet: workload,
  Job: job,
  CronJob: { spec: { schedule: '* * * * *', jobTemplate: job } },
  Ingress: { spec: { defaultBackend: { service: { name: 'a', port: { number: 80 } } } } },
};

const collectionOf = (resource: Resource) => apiPathOf(resource, resource.namespaced ? 'default' : '', '');

/** Creates, patches and deletes objects of every kind. Returns the status codes, and the requests that panicked. */
function fuzz(seed: number) {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(seed, 'bodies'));
  const random = new WordStream(words, 0);
  const { ask } = rig();
  const panics: string[] = [];
  const codes = { POST: [] as number[], PATCH: [] as number[], DELETE: [] as number[] };
  const send = (method: keyof typeof codes, path: string, body?: unknown) => {
    const { code, body: answer } = ask(method, path, body);
    const message = String((answer as { readonly message?: string } | null)?.message);
    if (message.includes('panic')) panics.push(`${method} ${path} ${JSON.stringify(body)}`);
    codes[method].push(code);
    return code;
  };
  const damage = (resource: Resource, name: string) => {
    const path = `${collectionOf(resource)}/${name}`;
    send('PATCH', path, randomObject(resource, '', random));
    send('PATCH', `${path}/status`, randomObject(resource, '', random));
    send('DELETE', path);
  };
  const accepted = MADE.filter((resource) => {
    const { group, version, kind } = resource;
    const body = {
      ...VALID[kind],
      apiVersion: apiVersionOf(group, version),
      kind,
      metadata: { name: 'valid' },
    };
    return kind in VALID && ask('POST', collectionOf(resource), body).code === 201;
  });
  for (const resource of MADE)
    if (send('POST', collectionOf(resource), randomObject(resource, 'a', random)) === 201)
      damage(resource, 'a');
  for (const resource of accepted) damage(resource, 'valid');
  return { panics, codes, accepted: accepted.map(({ kind }) => kind) };
}

test.each(Array.from({ length: 8 }, (_, seed) => seed))(
  'valid bodies are accepted, and random ones are accepted or rejected without a panic (seed %i)',
  (seed) => {
    const { panics, codes, accepted } = fuzz(seed);
    expect(panics).toEqual([]);
    expect.soft(accepted.sort()).toEqual(Object.keys(VALID).sort());
    for (const [method, code] of [
      ['POST', 201],
      ['POST', 422],
      ['PATCH', 200],
      ['PATCH', 422],
    ] as const)
      expect.soft(codes[method].filter((one) => one === code).length, `${method} ${code}`).toBeGreaterThan(2);
  },
);
