import { expect, test } from 'vitest';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { aliasesOf, glossaryTerms } from '../glossary/glossary.ts';
import { matchScore } from '../../kit/match-score.ts';

await loadCatalog('zh-CN');

test('letters scattered over a name are no match; whole words and beginnings come first', () => {
  expect(matchScore('Node node', 'dns')).toBe(0);
  expect(matchScore('containerd', 'cordon')).toBe(0);
  expect(matchScore('kube-scheduler', 'scheduler')).toBeGreaterThan(matchScore('reschedulers', 'scheduler'));
  expect(matchScore('anything', 'a+b(')).toBe(0);
  expect(matchScore('Go to', '')).toBe(1);
});

/** What people typed and did not find. */
test.each([
  ['en', 'kube-proxy', 'part.kube-proxy'],
  ['en', 'docker', 'docker'],
  ['en', 'dockershim', 'docker'],
  ['en', 'CoreDNS', 'part.coredns'],
  ['en', 'DNS', 'part.coredns'],
  ['en', 'Ingress', 'ingress'],
  ['en', 'Service', 'service'],
  ['en', 'Dashboard', 'dashboard'],
  ['en', 'Prometheus', 'prometheus'],
  ['en', 'Raft', 'raft'],
  ['en', 'WAL', 'wal'],
  ['en', 'ELK', 'elk'],
  ['en', 'cordon', 'node'],
  ['zh-CN', '调度器', 'part.kube-scheduler'],
  ['zh-CN', '控制器', 'part.kube-controller-manager'],
  ['zh-CN', '污点', 'taint'],
] as const)('in %s "%s" finds its word first', (locale, typed, id) => {
  const t = translatorFor(locale);
  const scores = glossaryTerms.map((word) =>
    matchScore(`${word.name} ${word.id}`, typed, aliasesOf(t, word)),
  );
  const best = Math.max(...scores);
  expect(best).toBeGreaterThan(0);
  expect(glossaryTerms.filter((_, i) => scores[i] === best).map((word) => word.id)).toContain(id);
});
