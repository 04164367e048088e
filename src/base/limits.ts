/**
 * The model's own limits, which keep any input from exhausting a browser tab. Limits that the real components
 * have stay with their code. docs/reference/limits.md has a row for each, and a test compares the two.
 */
export const LIMITS = {
  nodesPerCluster: 5000,
  shellTextInBytes: 4 * 2 ** 20,
  patternStepsPerCharacter: 1000,
  patternStepsPerMatch: 20_000_000,
  patternInstructions: 100_000,
  sharedRunInDays: 7,
  sharedActions: 5000,
} as const;

/** `5,000`, whatever the host's locale. */
export const formatCount = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');

/** Names a limit in a message, so that nobody takes it for one of Kubernetes. */
export const describeLimit = (count: number, what: string): string =>
  `Kube Orrery's limit of ${formatCount(count)} ${what}`;
