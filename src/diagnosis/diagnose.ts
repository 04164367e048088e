import { resourceOfKey } from '../kube/relations/object-index.ts';
import type { Chain, Link, RootCause } from './chain.ts';
import { healthyPodsIn } from './healthy-pods.ts';
import type { Finding, Rule } from './rule.ts';
import { RULES } from './rules/index.ts';
import { perSnapshot, type Snapshot } from './snapshot.ts';

type Path = Omit<Chain, 'affected'>;

const rulesByResource = new Map<string, readonly Rule[]>();

function rulesFor(resource: string): readonly Rule[] {
  const rules =
    rulesByResource.get(resource) ?? RULES.filter((rule) => [resource, '*'].includes(rule.resource));
  rulesByResource.set(resource, rules);
  return rules;
}

const causeIdOf = ({ subject, field = '', value = '', text }: RootCause): string =>
  `${subject} ${field} ${value} ${text.code}`;

const subjectsOf = ({ subject, alike = [] }: Link): readonly string[] => [subject, ...alike];

function groupBy(paths: readonly Path[], idOf: (path: Path) => string): readonly (readonly Path[])[] {
  const groups = new Map<string, Path[]>();
  for (const path of paths) {
    const id = idOf(path);
    const group = groups.get(id);
    if (group === undefined) groups.set(id, [path]);
    else group.push(path);
  }
  return [...groups.values()];
}

/** Merges paths that reach the same cause by the same rules, such as those of a Deployment's replicas. */
function mergeAlike(paths: readonly Path[]): readonly Path[] {
  const shapeOf = ({ links, rootCause }: Path) =>
    `${links.map(({ rule }) => rule).join()} ${causeIdOf(rootCause)}`;
  return groupBy(paths, shapeOf).map((group) => {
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
function allPaths(snapshot: Snapshot): readonly Path[] {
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
    for (const rule of rulesFor(resourceOfKey(subject))) {
      const findings = (rule.isFallback ?? false) === isFallback ? rule.check(subject, snapshot) : undefined;
      if (findings === undefined) continue;
      for (const finding of 'links' in findings ? [findings] : findings) paths.push(...follow(finding));
    }
    return paths;
  }
  function follow({ links, next = [], rootCause, fix }: Finding): readonly Path[] {
    const tails = pathsFromAll(next);
    if (tails.length > 0)
      return mergeAlike(tails).map((tail) => ({ ...tail, links: [...links, ...tail.links] }));
    return rootCause === undefined ? [] : [{ links, rootCause, ...(fix && { fix }) }];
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
  for (const rule of RULES) for (const subject of rule.subjects(snapshot)) subjects.add(subject);
  return pathsFromAll(subjects);
}

const longestOf = (paths: readonly Path[]): Path | undefined =>
  paths.reduce<Path | undefined>((a, b) => (a && a.links.length >= b.links.length ? a : b), undefined);

/** For each root cause, the paths that lead to it and the subjects on them. */
const causesIn = perSnapshot((snapshot) =>
  groupBy(allPaths(snapshot), ({ rootCause }) => causeIdOf(rootCause)).map((paths) => {
    const subjects = paths.flatMap(({ links, rootCause }) => [
      ...links.flatMap(subjectsOf),
      rootCause.subject,
    ]);
    return { paths, affected: [...new Set(subjects)] };
  }),
);

/** One chain for each root cause: the longest, which starts at the symptom that users notice. */
export function diagnose(snapshot: Snapshot): readonly Chain[] {
  return causesIn(snapshot).map(({ paths, affected }) => ({ ...(longestOf(paths) as Path), affected }));
}

/** For each root cause that affects the subject, the longest chain through the subject. */
export function diagnoseSubject(snapshot: Snapshot, subject: string): readonly Chain[] {
  return causesIn(snapshot)
    .filter(({ affected }) => affected.includes(subject))
    .map(({ paths, affected }) => {
      const through = paths.filter(({ links }) => links.some((link) => subjectsOf(link).includes(subject)));
      return { ...((longestOf(through) ?? longestOf(paths)) as Path), affected };
    });
}
