import { expect, test } from 'vitest';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { areas } from '../../kit/testing/areas.ts';
import { knowledgeIndex, searchKnowledge } from '../../search/knowledge.ts';
import { aliasesOf, definitionOf, createTermFinder, glossaryTerms } from './glossary.ts';
import { searchOnlyTerms } from './search-only-terms.ts';

await loadCatalog('zh-CN');

test.each(['en', 'zh-CN'] as const)(
  'every word has a sentence and aliases in %s, and every text a word',
  (locale) => {
    const t = translatorFor(locale);
    const terms = [...glossaryTerms, ...searchOnlyTerms];
    for (const word of terms) {
      expect(definitionOf(t, word)).not.toMatch(/^words\./);
      expect(aliasesOf(t, word).join('')).not.toMatch(/^words\./);
    }
    const known = new Set(terms.flatMap(({ id }) => [`words.${id}`, `words.${id}.also`]));
    const codes = Object.keys({
      ...areas['glossary-entries']?.[locale],
      ...areas['glossary-search']?.[locale],
    });
    expect(codes.filter((code) => !known.has(code))).toEqual([]);
  },
);

test.each([
  ['en', 'authn', 'stage.authentication'],
  ['en', 'On disk', 'fsync'],
  ['en', 'lease', 'lease'],
  ['en', 'ReplicaSets', 'replicaset'],
  ['zh-CN', '调度器', 'part.kube-scheduler'],
  ['zh-CN', '控制器', 'controller'],
  ['zh-CN', 'authn', 'stage.authentication'],
] as const)('in %s “%s” is found', (locale, text, id) => {
  expect(createTermFinder(translatorFor(locale))(text)?.id).toBe(id);
});

test('an everyday word is no term', () => {
  expect(createTermFinder(translatorFor('en'))('log')).toBeUndefined();
  expect(createTermFinder(translatorFor('en'))('')).toBeUndefined();
});

test.each(['提交', '重试', '目标', '任务', '调度', '存储'])('the everyday label %s is no term', (label) => {
  expect(createTermFinder(translatorFor('zh-CN'))(label)).toBeUndefined();
});

/** What drawings in textbooks show. */
const DRAWN = {
  en: 'api server, scheduler, controller-manager, etcd, Raft, WAL, store, kubectl, kubelet, kube-proxy, container runtime, docker, dockershim, CRI, Web UI, Dashboard, CoreDNS, Ingress controller, Federation, Prometheus, ELK',
  'zh-CN':
    'API 服务器, 调度器, 控制器管理器, etcd, Raft, 预写日志, 存储, kubectl, kubelet, kube-proxy, 容器运行时, docker, dockershim, CRI, Web UI, 仪表盘, CoreDNS, Ingress 控制器, 联邦, Prometheus, ELK',
} as const;

test.each(['en', 'zh-CN'] as const)('every part that textbooks draw is found by its name in %s', (locale) => {
  const isFound = (name: string) =>
    searchKnowledge(name, knowledgeIndex()).answers.some(({ type }) => type === 'term');
  expect(DRAWN[locale].split(', ').filter((name) => !isFound(name))).toEqual([]);
});
