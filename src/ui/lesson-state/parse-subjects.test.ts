import { expect, test } from 'vitest';
import { shapeIdsOf } from '../narration/direction.ts';
import { FORMS } from '../forms/catalog.ts';
import { parseSubjects } from './parse-subjects.ts';
import { subjectMistakes } from './subject-mistakes.ts';

test('a form gets its keys and options, and the other subjects stay in their order', () => {
  const named = 'etcd-2 raft:logs hide:quorum raft:log:{leader} with:a=b=c with:a=d if:etcd-2=stopped etcd-1';
  expect(parseSubjects(named.split(' '))).toMatchObject({
    subjects: ['etcd-2', 'etcd-1'],
    form: {
      name: 'raft',
      keys: ['logs', 'log:{leader}'],
      flags: ['hide:quorum'],
      settings: { 'with:a': ['b=c', 'd'] },
    },
    suppositions: [{ about: 'etcd-2', change: 'stopped' }],
  });
});

test.each([
  ['clients pods/default/web', 'entrance:stream'],
  ['service nodes/node-1', 'entrance:stream'],
  ['cloud-load-balancer', 'entrance:stream'],
  ['entrance:stream ingress', 'routing:ingress'],
  ['entrance:layer-7', 'routing:ingress with:layers'],
  ['clients dropped-packets', 'connection:clients'],
  ['kubectl:request', 'connection:kubectl'],
  ['static-pods:cp-1', 'static:cp-1'],
  ['kinds:backups.example.com operator', 'kinds:backups.example.com with:operator'],
  ['webhook:call', 'admission: reached:call'],
  ['clients packet:route', 'packet:route'],
  ['clients components:cluster', 'components:cluster'],
  ['pods/default/web', ''],
  ['clients control-plane', ''],
  ['clients motion', ''],
  ['clients time:pods/default/web', ''],
])('%s opens the form "%s"', (named, opened) => {
  const { form } = parseSubjects(named.split(' '));
  expect([...shapeIdsOf({ form }), ...(form?.flags ?? [])].join(' ')).toBe(opened);
});

test.each([
  ['placement:nodes with:90%', { 'with:mark': ['90'] }],
  ['pull:pods/default/web with:tag:1.28', { 'with:tag': ['1.28'] }],
  ['static:cp-1 with:--secure-port', { 'with:flag': ['--secure-port'] }],
])('the former spelling in %s still sets its option', (named, settings) => {
  expect(parseSubjects(named.split(' ')).form?.settings).toEqual(settings);
  expect(subjectMistakes(named.split(' '))).toEqual([]);
});

test.each([
  ['rollout:deployments.apps/a/b hide:limit', 'unknown-option', ['hide:limits']],
  ['rollout:deployments.apps/a/b with:limits', 'unknown-option', ['hide:limits']],
  ['rollout:deployments.apps/a/b with:next', 'unknown-option', ['with:next=IMAGE']],
  ['owners:deployments.apps/a/b hide:everything', 'unknown-option', ['hide:roles', 'hide:owners']],
  ['routing:ingress with:weight=ten', 'not-a-number', ['with:weight=N']],
  ['kubectl rolout:deployments.apps/a/b', 'unknown-form', ['rollout:deployments.apps/a/b']],
  ['kubectl rollout:deployments/a/b', 'wrong-key', ['rollout:deployments.apps/*']],
  ['raft:logs raft:comit', 'wrong-key', ['raft:commit']],
  ['raft:logs usage:nodes', 'second-form', []],
  ['kubectl hide:rules', 'no-form', []],
])('%s has the mistake %s', (named, kind, alternatives) => {
  expect(subjectMistakes(named.split(' '))).toEqual([{ index: 1, kind, alternatives }]);
});

test('every declared option is accepted as the manual writes it', () => {
  const mistakes = FORMS.flatMap(({ name, options }) =>
    subjectMistakes([`${name}:`, ...options.map((option) => option.replace(/=N$/, '=3'))]),
  );
  expect(mistakes).toEqual([]);
});
