import type { PreFiltered } from './filtering.ts';
import type { Rejection } from './framework.ts';
import type { Preemption } from './preemption.ts';

/** `0/3 nodes are available: 1 Insufficient cpu, 2 …`: reasons counted over the nodes, sorted as text. Models framework.FitError. */
function histogram(reasons: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const texts = [...counts].map(([reason, count]) => `${count} ${reason}`);
  return texts.sort().join(', ');
}

function sentence(nodes: number, reasons: readonly string[]): string {
  const text = `0/${nodes} nodes are available`;
  return reasons.length === 0 ? `${text}.` : `${text}: ${histogram(reasons)}.`;
}

const NOT_HELPFUL = 'Preemption is not helpful for scheduling';

/** What DefaultPreemption says when it evicts nobody. */
function preemptionMessage(
  nodes: number,
  { ineligible, rejected }: Pick<Preemption, 'ineligible' | 'rejected'>,
): string {
  if (ineligible !== '') return ineligible;
  const reasons = [...rejected.values()].flatMap((refusal) => refusal.reasons);
  for (let i = rejected.size; i < nodes; i += 1) reasons.push(NOT_HELPFUL);
  return sentence(nodes, reasons);
}

/** Why no node takes the Pod, before preemption has its say. */
export function fitErrorMessage(
  nodes: number,
  rejections: readonly (Rejection | null)[],
  { restricted, refusal }: Pick<PreFiltered, 'restricted' | 'refusal'>,
): string {
  if (nodes === 0) return 'no nodes available to schedule pods';
  if (refusal !== null) return `0/${nodes} nodes are available: ${refusal.message}.`;
  const reasons: string[] = [];
  for (const rejection of rejections) if (rejection !== null) reasons.push(...rejection.reasons);
  for (let i = rejections.length; i < nodes; i += 1)
    reasons.push(`node(s) didn't satisfy plugin(s) [${(restricted?.by ?? []).join(' ')}]`);
  return sentence(nodes, reasons);
}

/** The sentence of the Pod's condition and its FailedScheduling Event: the fit error with what preemption says. */
export function messageOf(
  fitError: string,
  nodes: number,
  { refusal }: Pick<PreFiltered, 'refusal'>,
  preemption: Preemption | null,
  postFilters: readonly string[],
): string {
  // DynamicResources fails to find the state that its PreFilter would have left.
  if (refusal !== null && postFilters.includes('DynamicResources')) return `${fitError} not found`;
  if (nodes === 0 || preemption?.chosen || postFilters.length === 0) return fitError;
  const reasons = postFilters.map((plugin) =>
    plugin === 'DynamicResources'
      ? 'no new claims to deallocate'
      : `preemption: ${preemptionMessage(nodes, preemption ?? { ineligible: '', rejected: new Map() })}`,
  );
  return `${fitError} ${reasons.join(', ')}`;
}
