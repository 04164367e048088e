import { expect, test } from 'vitest';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { parseEmbedParams } from './embed-params.ts';
import './texts.ts';
import { parseEmbedRequest } from './embed-request.ts';

const t = translatorFor('en');
const said = (data: unknown): unknown => {
  const request = parseEmbedRequest(data);
  return request !== null && 'problem' in request ? t.say(request.problem) : request;
};

test('every wish of the documented shape is read, and nothing else of it is taken along', () => {
  expect(said({ orrery: 'play', more: 1 })).toEqual({ orrery: 'play' });
  expect(said({ orrery: 'seek', seconds: 12.5 })).toEqual({ orrery: 'seek', seconds: 12.5 });
  expect(said({ orrery: 'step', number: 3 })).toEqual({ orrery: 'step', number: 3 });
});

test('messages for others get no answer, wrong ones a sentence with the cause', () => {
  for (const data of [null, 'play', 7, [], {}, { type: 'resize' }]) expect(said(data)).toBeNull();
  expect(said({ orrery: 'stop' })).toBe('Unknown command “stop”. Use play, pause, next, back, step or seek.');
  for (const seconds of [-1, Number.NaN, Number.POSITIVE_INFINITY, '12', undefined, 3601])
    expect(said({ orrery: 'seek', seconds })).toMatch(/^“seconds” should be a number from 0 to 3,600, not “/);
  for (const number of [0, 1.5, '3', null, 1001])
    expect(said({ orrery: 'step', number })).toMatch(/^“number” should be a whole number from 1 to 1,000/);
  expect(String(said({ orrery: 'x'.repeat(10_000) })).length).toBeLessThan(120);
});

test('an address names lesson, step, depth and language; what it does not mean is said', () => {
  expect(parseEmbedParams('#lesson=first-pod&step=3&depth=2&lang=zh-CN')).toEqual({
    place: { lesson: 'first-pod', step: 3, depth: 2, lang: 'zh-CN' },
    problems: [],
  });
  expect(parseEmbedParams('')).toEqual({ place: {}, problems: [] });
  const { place, problems } = parseEmbedParams('#lesson=../etc&step=-1&depth=2&__proto__=1');
  expect(place).toEqual({ depth: 2 });
  expect(problems.map((problem) => t.say(problem).match(/“.*”/)?.[0])).toEqual([
    '“lesson=../etc”',
    '“step=-1”',
    '“__proto__=1”',
  ]);
});
