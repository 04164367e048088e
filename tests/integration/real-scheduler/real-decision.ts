/** Reads the first scheduling attempt for a Pod from kube-scheduler's JSON log. */

interface Entry {
  readonly msg: string;
  readonly pod?: { readonly name: string };
  readonly node?: string | { readonly name: string };
  readonly plugin?: string;
  readonly score?: number;
  readonly err?: string;
}

export interface RealDecision {
  /** Empty if no node fits. */
  readonly chosen: string;
  readonly feasible: readonly string[];
  readonly message: string;
  /** Weighted, by `PLUGIN NODE`. */
  readonly scores: Readonly<Record<string, number | undefined>>;
}

export const entriesOf = (lines: readonly string[]): readonly Entry[] =>
  lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line) as Entry);

const nodeOf = ({ node = '' }: Entry): string => (typeof node === 'string' ? node : node.name);

/** A Pod with an unbound claim never gets as far as Bind here. */
const OUTCOMES = new Set([
  'Unable to schedule pod; no fit; waiting',
  'Attempting to bind pod to node',
  'AssumePodVolumes',
]);

/** Undefined while the attempt is under way. */
export function realDecisionOf(lines: readonly string[], name: string): RealDecision | undefined {
  const entries = entriesOf(lines.filter((line) => line.includes(`"${name}"`))).filter(
    ({ pod }) => pod?.name === name,
  );
  const outcome = entries.find(({ msg }) => OUTCOMES.has(msg));
  if (outcome === undefined) return undefined;
  const scored = entries
    .slice(0, entries.indexOf(outcome))
    .filter(({ msg }) => msg === 'Plugin scored node for pod');
  return {
    chosen: nodeOf(outcome),
    // A single feasible node is not scored.
    feasible: [...new Set([...scored, outcome].map(nodeOf))].filter(Boolean).sort(),
    message: outcome.err ?? '',
    scores: Object.fromEntries(scored.map((entry) => [`${entry.plugin} ${nodeOf(entry)}`, entry.score])),
  };
}
