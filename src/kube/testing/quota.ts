/** Plays recorded cases of what objects count for in a ResourceQuota. */
import { quantityText } from '../notation/quantity.ts';
import { scopesOf, usageOf } from '../pods/quota.ts';
import type { Pod } from '../types/pod.ts';
import type { KubeObject } from '../json/value.ts';

const PLURALS: Readonly<Record<string, string>> = {
  Pod: 'pods',
  Service: 'services',
  PersistentVolumeClaim: 'persistentvolumeclaims',
};
const NOW_US = Date.parse('2026-05-01T12:00:00Z') * 1000;

interface Out {
  readonly usage: Readonly<Record<string, string>>;
  readonly scopes?: readonly string[];
}

const sorted = (values: readonly string[] = []) => [...values].sort((a, b) => (a < b ? -1 : 1)).join();

export function quota({ object }: { readonly object: KubeObject }, out: Out): unknown {
  const resource = PLURALS[object.kind] ?? '';
  const usage = [...usageOf(resource, object, NOW_US)].map(
    ([name, amount]) => `${name}=${quantityText(amount)}`,
  );
  const wanted = Object.entries(out.usage).map(([name, amount]) => `${name}=${amount}`);
  const scopes = resource === 'pods' ? scopesOf(object as Pod) : [];
  return sorted(usage) === sorted(wanted) && sorted(scopes) === sorted(out.scopes)
    ? undefined
    : { usage, scopes };
}
