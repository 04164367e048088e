/** Holds a Pod against one of the Pod Security Standards. Models k8s.io/pod-security-admission/policy registry.go. */
import { BASELINE } from './baseline.ts';
import type { Check, PodLike, StandardCheck, Violation } from './check.ts';
import { RESTRICTED } from './restricted.ts';
import type { Level, Standard } from './standard.ts';

function checkAt({ versions }: StandardCheck, minor: number): Check | undefined {
  return versions.findLast(([since]) => since <= minor)?.[1];
}

/** Since this minor version nothing has changed. */
const NEWEST = Math.max(
  ...[...BASELINE, ...RESTRICTED].flatMap(({ versions }) => versions.map(([since]) => since)),
);

const known = new Map<string, readonly Check[]>();

/** The checks of a standard, put together once. */
function checksOf({ level, minor }: Standard): readonly Check[] {
  const version = Math.min(minor, NEWEST);
  const key = `${level}:${version}`;
  const checks = known.get(key) ?? chosen(level, version);
  known.set(key, checks);
  return checks;
}

function chosen(level: Level, minor: number): readonly Check[] {
  if (level === 'privileged') return [];
  const own = level === 'restricted' ? RESTRICTED.filter((check) => checkAt(check, minor)) : [];
  const replaced = new Set(own.map(({ instead }) => instead));
  return [...BASELINE.filter((check) => !replaced.has(check)), ...own]
    .map((check) => checkAt(check, minor))
    .filter((check) => check !== undefined);
}

/** All that a standard has against a Pod. */
export const violationsOf = (standard: Standard, pod: PodLike): readonly Violation[] =>
  checksOf(standard)
    .map((check) => check(pod))
    .filter((violation) => violation !== undefined);

/** `hostPort (container "c" uses hostPort 80), privileged (…)`. */
export const violationsText = (violations: readonly Violation[]): string =>
  violations.map(({ reason, detail }) => `${reason} (${detail})`).join(', ');
