/** A group that was read anew goes on where it was: rules that are still there keep their alerts, series of those that are gone end. Models CopyState of rules/group.go. */
import { type Labels, labelsOf, labelsText } from '../labels.ts';
import { Appender, type Store } from '../store/store.ts';
import { type GroupState, type RuleStatus, startGroup } from './group.ts';
import type { Rule, RuleGroup } from './rule-file.ts';

const identityOf = ({ name, labels }: Rule): string => `${name}${labelsText(labelsOf(labels))}`;

/** `ended`: series that nobody writes any more. */
export function regroup(
  group: RuleGroup,
  from: GroupState,
): { readonly state: GroupState; readonly ended: readonly Labels[] } {
  const left = new Map<string, RuleStatus[]>();
  from.group.rules.forEach((rule, i) => {
    const statuses = left.get(identityOf(rule)) ?? [];
    left.set(identityOf(rule), [...statuses, from.rules[i] as RuleStatus]);
  });
  const fresh = startGroup(group, false);
  const rules = group.rules.map((rule, i) => {
    const known = left.get(identityOf(rule))?.shift();
    return known ?? (fresh.rules[i] as RuleStatus);
  });
  const ended = [...left.values()].flat().flatMap(({ written }) => [...written.values()]);
  return { state: { group, rules, evaluations: from.evaluations }, ended };
}

/** All series of a group that is gone. */
export const seriesOfGroup = ({ rules }: GroupState): readonly Labels[] =>
  rules.flatMap(({ written }) => [...written.values()]);

export function endSeries(store: Store, ended: readonly Labels[], atMs: number): Store {
  if (ended.length === 0) return store;
  const appender = new Appender(store);
  for (const labels of ended) appender.append(appender.numberOf(labels), atMs, 'stale');
  return appender.store();
}
