import { expect, test } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { apiPathOf, type Resource, resources } from '../../../kube/kinds/kinds.ts';
import { randomObject } from './testing/random-object.ts';
import { rig } from './testing/rig.ts';

const MADE = resources.filter(({ kind, verbs }) => kind !== '' && verbs.includes('create'));

/** Makes, changes and deletes one object of each kind; what the server calls its own fault. */
function faults(seed: number): readonly string[] {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(seed, 'bodies'));
  const random = new WordStream(words, 0);
  const { ask } = rig();
  const out: string[] = [];
  const send = (method: 'POST' | 'PATCH' | 'DELETE', path: string, body?: unknown) => {
    const { code, body: answer } = ask(method, path, body);
    const message = String((answer as { readonly message?: string } | null)?.message);
    if (message.includes('panic')) out.push(`${method} ${path} ${JSON.stringify(body)}`);
    return code;
  };
  const play = (resource: Resource) => {
    const all = apiPathOf(resource, resource.namespaced ? 'default' : '', '');
    if (send('POST', all, randomObject(resource, 'a', random)) !== 201) return;
    send('PATCH', `${all}/a`, randomObject(resource, '', random));
    send('PATCH', `${all}/a/status`, randomObject(resource, '', random));
    send('DELETE', `${all}/a`);
  };
  MADE.forEach(play);
  return out;
}

test.each(Array.from({ length: 8 }, (_, seed) => seed))(
  'no body that a schema allows makes the server fail (seed %i)',
  (seed) => expect(faults(seed)).toEqual([]),
);
