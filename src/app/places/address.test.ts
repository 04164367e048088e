import { expect, test } from 'vitest';
import type { Place } from '../../ui/session/place.ts';
import { addressOfPlace, isLink, noticesFor, placeOfAddress } from './address.ts';

const parse = (address: string) => new URL(address, 'http://localhost/');
const BARE = parse('');
const LESSON = { kind: 'lesson', id: 'canary', title: { en: '', 'zh-CN': '' }, step: 5 } as const;

test.each<[string, Place]>([
  ['#intro', { kind: 'first-page' }],
  ['?mode=learn', { kind: 'learn' }],
  ['#lessons/canary', { kind: 'learn', selected: 'canary' }],
  ['?mode=playground', { kind: 'playground', view: 'cluster' }],
  ['?mode=playground&view=objects', { kind: 'playground', view: 'objects' }],
  ['?view=architecture', { kind: 'architecture', cluster: 'sample' }],
  ['?mode=playground&view=architecture', { kind: 'architecture', cluster: 'own' }],
  ['?mode=labs&page=grading', { kind: 'labs', search: 'mode=labs&page=grading' }],
  ['?lab=join-node&seed=1&mode=exam', { kind: 'lab', search: 'lab=join-node&seed=1&mode=exam' }],
  ['#snapshot', { kind: 'snapshot' }],
])('%s and its place lead to each other', (address, place) => {
  expect(placeOfAddress(parse(address))).toEqual(place);
  expect(addressOfPlace(place, parse('?mode=labs&run=a#lessons'), true)).toBe(address);
});

test.each<[string, Place]>([
  ['', { kind: 'start' }],
  ['#map', { kind: 'start' }],
  ['#lessons', { kind: 'learn' }],
  ['?view=objects', { kind: 'playground', view: 'objects' }],
  ['?mode=learn&view=objects', { kind: 'playground', view: 'objects' }],
  ['?mode=learn&view=architecture', { kind: 'architecture', cluster: 'own' }],
  ['?mode=playground#snapshot', { kind: 'snapshot' }],
  ['?mode=playground#playlist=abc', { kind: 'playground', view: 'cluster' }],
  ['#assignment=abc', { kind: 'labs' }],
])('the released address "%s" still opens', (address, place) => {
  expect([placeOfAddress(parse(address)), isLink(parse(address))]).toEqual([place, false]);
});

test('the first page opens at a step', () => {
  expect(placeOfAddress(parse('#intro/6'))).toEqual({ kind: 'first-page', step: 6 });
});

test.each(['#canary:5', '?mode=labs#canary@5', '#v1.abc.def', '#ABCD-EFGH-IJ', '?lesson=a.lesson', '#what'])(
  '%s has to be read before its place is known',
  (address) => expect(isLink(parse(address))).toBe(true),
);

test('a lesson and its detours have the address of its step', () => {
  expect(addressOfPlace(LESSON, BARE, true)).toBe('#canary:5');
  expect(addressOfPlace({ kind: 'what-if', returnTo: LESSON }, BARE, true)).toBe('#canary:5');
});

test('a newcomer keeps the bare address', () => {
  expect(addressOfPlace({ kind: 'first-page' }, parse('?from=slides'), false)).toBe('?from=slides');
});

test('other parameters stay as they were written', () => {
  const current = parse('?a=b/c&lesson=a.lesson&mode=playground&model=1');
  expect(addressOfPlace({ kind: 'learn' }, current, true)).toBe('?a=b/c&model=1&mode=learn');
});

test('an unknown value is ignored with a notice, and the other parameter still applies', () => {
  expect(placeOfAddress(parse('?mode=x&view=objects'))).toEqual({ kind: 'playground', view: 'objects' });
  expect(noticesFor('?mode=x&view=objects').map(({ text }) => text.params)).toEqual([
    { given: 'mode=x', first: 'mode=learn', second: 'mode=playground' },
  ]);
  expect(noticesFor('?lab=join-node&mode=exam')).toEqual([]);
});
