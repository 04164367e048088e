import type { KubeObject, LabelSelector } from '../../../kube/json/value.ts';
import type { ListReason } from '../../../protocol/reason.ts';
import { labelEntries, listReason, selectorEntries } from '../../client-go/reasons.ts';

/** An owner adopts an object that its selector matches, and releases one that it does not. */
export function claimReason(
  rule: 'adopt' | 'release',
  owner: KubeObject,
  selector: LabelSelector | undefined,
  { metadata: { labels } }: KubeObject,
): ListReason {
  const wanted = selectorEntries(selector);
  const isWanted = (label: string) => wanted.some(({ name }) => name === label);
  const selected = labelEntries(labels).filter(({ name }) =>
    wanted.some((one) => one.name.split('=')[0] === name.split('=')[0]),
  );
  const saw = (selected.length > 0 ? selected : labelEntries(labels)).map(
    ({ name }) => ({ name, mark: rule === 'adopt' || isWanted(name) ? 'match' : 'miss' }) as const,
  );
  return listReason(rule, owner, wanted, saw);
}
