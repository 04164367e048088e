import { expect, test } from 'vitest';
import { translatorFor } from '../../kit/i18n.ts';
import type { SavedCluster } from '../../storage/saved-clusters.ts';
import { savedClusterName } from './saved-cluster-name.ts';

function nameOf(lines: readonly string[], name?: string): string {
  const actions = lines.map((line) => ({ kind: 'kubectl', session: 't1', line }) as const);
  return savedClusterName(
    { name, origin: 'own', actions } as Partial<SavedCluster> as SavedCluster,
    translatorFor('en'),
  );
}

test.each([
  [[], 'Empty cluster'],
  [['kubectl get pods', 'kubectl run a --image=x --dry-run=client'], 'Unnamed cluster'],
  [['kubectl create deployment my-work --image=nginx:1.27', 'k run db --image=redis'], 'db, my-work'],
  [['kubectl create secret generic token', 'kubectl apply -f k8s/shop.yaml'], 'shop.yaml, token'],
  [['helm install cache bitnami/redis', 'kubectl apply -f - <<EOF\nrun away\nEOF'], 'cache'],
  [['a', 'b', 'c', 'a', 'd'].map((name) => `kubectl run ${name}`), 'd, a, c, …'],
])('%j is called "%s"', (lines, name) => expect(nameOf(lines)).toBe(name));

test('a name that the user gave wins', () => expect(nameOf(['kubectl run a'], 'Homework')).toBe('Homework'));
