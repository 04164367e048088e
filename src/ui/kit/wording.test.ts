import { expect, test } from 'vitest';
import { areas } from './testing/areas.ts';
import { wordingProblems } from './testing/wording.ts';

/** Search keywords are never shown, and list synonyms on purpose. */
const isKeywords = (code: string): boolean => /\.also(\.|$)/.test(code);

test.each(['en', 'zh-CN'] as const)('every text in %s uses the standard terms', (locale) => {
  const problems = Object.entries(areas).flatMap(([area, texts]) =>
    Object.entries(texts[locale])
      .filter(([code]) => !isKeywords(code))
      .flatMap(([code, text]) =>
        wordingProblems(text, locale).map((problem) => `${area} ${code}: ${problem}`),
      ),
  );
  expect(problems).toEqual([]);
});

test('a banned wording is reported with its replacement', () => {
  expect(wordingProblems('Both wait anew, by lot.', 'en')).toEqual([
    '"anew": use again, new, or a verb with re-',
    '"by lot": use at random, random tie-break',
  ]);
  expect(wordingProblems('在地图上', 'zh-CN')).toEqual(['"地图": use 集群图']);
});

test('names, placeholders and code are not prose', () => {
  const text = 'kube-scheduler 读取 {namespace} 中的 NodePort 和 Node 对象：`kubectl get namespace`';
  expect(wordingProblems(text, 'zh-CN')).toEqual([]);
});
