import { groupBy } from '../base/collections/group-by.ts';
import { memoizeByIdentity } from '../base/collections/memo.ts';
import { resourceOfKey } from '../kube/relations/object-index.ts';
import { causeIdOf } from './cause-id.ts';
import type { Chain, Link } from './chain.ts';
import { withExplicitNamespaces } from './context-namespace.ts';
import { withLiveValues } from './evidence/live-values.ts';
import { nextCommandOf } from './evidence/next-command.ts';
import { podOf, withEvidence } from './evidence/with-evidence.ts';
import { healthyPodsIn } from './healthy-pods.ts';
import { podSourceOf } from './pod-source.ts';
import { withRanks } from './ranking.ts';
import { withRefusals } from './refusals/missing-objects.ts';
import type { DiagnosedSnapshot, Finding, Rule } from './rule.ts';
import { RULES } from './rules/index.ts';
import { withStandInCause } from './rules/references/stand-ins.ts';
import { perSnapshot } from './snapshot.ts';

type Path = Omit<Chain, 'affected'> & Pick<Finding, 'searchFixes'>;

interface WholePath {
  /** The subject at which a rule started it, which need not be that of its first link. */
  readonly start: string;
  readonly path: Path;
}

const rulesByResourceOf = memoizeByIdentity<readonly Rule[], Map<string, readonly Rule[]>>(() => new Map());

function rulesFor(resource: string, all: readonly Rule[]): readonly Rule[] {
  const rulesByResource = rulesByResourceOf(all);
  const rules =
    rulesByResource.get(resource) ?? all.filter((rule) => [resource, '*'].includes(rule.resource));
  rulesByResource.set(resource, rules);
  return rules;
}

const subjectsOf = ({ subject, alike = [] }: Link): readonly string[] => [subject, ...alike];

/** Merges paths that reach the same cause by the same rules, such as those of a Deployment's replicas. */
function mergeAlike(paths: readonly Path[]): readonly Path[] {
  const shapeOf = ({ links, rootCause }: Path) =>
    `${links.map(({ rule }) => rule).join()} ${causeIdOf(rootCause)}`;
  return [...groupBy(paths, shapeOf).values()].map((group) => {
    const first = group[0] as Path;
    if (group.length === 1) return first;
    const links = first.links.map((link, i) => {
      const [, ...alike] = new Set(group.flatMap((path) => subjectsOf(path.links[i] as Link)));
      return alike.length === 0 ? link : { ...link, alike };
    });
    return { ...first, links };
  });
}

/** Follows the rules from every subject, and visits each subject once. */
function allPaths(snapshot: DiagnosedSnapshot): readonly WholePath[] {
  const { rules = RULES } = snapshot;
  const known = new Map<string, readonly Path[]>();
  const healthy = healthyPodsIn(snapshot);
  // These two run thousands of times, and loops are several times faster than flatMap.
  function pathsFromAll(subjects: Iterable<string>): readonly Path[] {
    const paths: Path[] = [];
    for (const subject of subjects) if (!healthy.has(subject)) paths.push(...pathsFrom(subject));
    return paths;
  }
  function applyRules(subject: string, isFallback: boolean): readonly Path[] {
    const paths: Path[] = [];
    for (const rule of rulesFor(resourceOfKey(subject), rules)) {
      const findings = (rule.isFallback ?? false) === isFallback ? rule.check(subject, snapshot) : undefined;
      if (findings === undefined) continue;
      for (const finding of 'links' in findings ? [findings] : findings)
        paths.push(
          ...follow(withRefusals(withLiveValues(withStandInCause(finding, snapshot), snapshot), snapshot)),
        );
    }
    return paths;
  }
  function follow({ links, next = [], rootCause, fix, searchFixes }: Finding): readonly Path[] {
    const tails = pathsFromAll(next);
    if (tails.length > 0)
      return mergeAlike(tails).map((tail) => ({ ...tail, links: [...links, ...tail.links] }));
    return rootCause === undefined ? [] : [{ links, rootCause, ...(fix && { fix }), searchFixes }];
  }
  function pathsFrom(subject: string): readonly Path[] {
    let paths = known.get(subject);
    if (paths !== undefined) return paths;
    // Ends a cycle, such as a Pod that waits for a claim that waits for the Pod.
    known.set(subject, []);
    paths = applyRules(subject, false);
    if (paths.length === 0) paths = applyRules(subject, true);
    known.set(subject, paths);
    return paths;
  }
  const subjects = new Set<string>();
  for (const rule of rules) for (const subject of rule.subjects(snapshot)) subjects.add(subject);
  const all: WholePath[] = [];
  for (const start of subjects)
    if (!healthy.has(start)) for (const path of pathsFrom(start)) all.push({ start, path });
  return all;
}

const longestOf = (paths: readonly Path[]): Path | undefined =>
  paths.reduce<Path | undefined>((a, b) => (a && a.links.length >= b.links.length ? a : b), undefined);

/** A chain through a Pod need not have a link for its workload. */
const workloadsOf = (links: readonly Link[], snapshot: DiagnosedSnapshot): readonly string[] =>
  links.flatMap((link) => podOf(link, snapshot) ?? []).map((pod) => podSourceOf(pod, snapshot).key);

/** For each root cause, the paths that lead to it and the subjects on them. */
const causesIn = perSnapshot((snapshot) =>
  [...groupBy(allPaths(snapshot), ({ path }) => causeIdOf(path.rootCause)).values()].map((group) => {
    const paths = group.map(({ path }) => path);
    const subjects = paths.flatMap(({ links, rootCause }) => [
      ...links.flatMap(subjectsOf),
      rootCause.subject,
      ...workloadsOf(links, snapshot),
    ]);
    return { paths, starts: group.map(({ start }) => start), affected: [...new Set(subjects)] };
  }),
);

function withEnding(path: Path, snapshot: DiagnosedSnapshot): Path {
  const nextCommand = path.rootCause.isUnknown ? nextCommandOf(path.links, snapshot) : undefined;
  const ended = { ...withEvidence(path, snapshot), ...(nextCommand !== undefined && { nextCommand }) };
  return withExplicitNamespaces(ended, snapshot);
}

function withLazyFixes({ searchFixes, ...chain }: Chain & Path): Chain {
  if (searchFixes === undefined) return chain;
  const best = () =>
    searchFixes()
      .slice(0, 1)
      .find(({ isReplacement }) => !isReplacement);
  return {
    ...chain,
    get fix() {
      return best();
    },
    get otherFixes() {
      return searchFixes().slice(best() ? 1 : 0);
    },
  };
}

/** One chain for each root cause: the longest, which starts at the symptom that users notice. */
export function diagnose(snapshot: DiagnosedSnapshot): readonly Chain[] {
  const problems = causesIn(snapshot).map(({ paths, starts, affected }) => ({
    chain: { ...withEnding(longestOf(paths) as Path, snapshot), affected },
    starts,
  }));
  // A command's unexplained error is probably a symptom of another problem, if there is one.
  const explained = problems.filter(
    ({ chain: { rootCause } }) => !(rootCause.isVerbatim && rootCause.isUnknown),
  );
  return withRanks(explained.length > 0 ? explained : problems, snapshot).map(withLazyFixes);
}

/** For each root cause that affects the subject, the longest chain through the subject. */
export function diagnoseSubject(snapshot: DiagnosedSnapshot, subject: string): readonly Chain[] {
  return causesIn(snapshot)
    .filter(({ affected }) => affected.includes(subject))
    .map(({ paths, affected }) => {
      const through = paths.filter(({ links }) => links.some((link) => subjectsOf(link).includes(subject)));
      const path = (longestOf(through) ?? longestOf(paths)) as Path;
      return withLazyFixes({ ...withEnding(path, snapshot), affected });
    });
}
