/** Ranks the actions that may have made the engine fail, and removes one from a session. */
import { type Action, type ActionStep, NO_ACTION, type SessionStep } from '../../protocol/action.ts';
import { branchRegistryOf } from '../storage/branch-registry.ts';

const READ_ONLY_COMMAND =
  /^\s*(?:\S+\s+)?(?:get|describe|logs|top|events|explain|version|help|api-resources|cluster-info)\b/;
/** A read-only command has finished after this long. */
const COMMAND_MAX_IN_US = 2_000_000;

function isReadOnly(action: Action): boolean {
  if (action.kind === 'kubectl') return READ_ONLY_COMMAND.test(action.line);
  if (action.kind === 'http') return action.request.method === 'GET';
  return action.kind === 'interrupt' || action.kind === 'http-cancel';
}

const isPlaceholder = (action: Action): boolean => action.kind === 'heal' && action.fault === 0;

/**
 * The actions on the branch that `steps` end on, the most likely cause first: newer before older, and finished
 * read-only commands last. The engine is known to have reached `reachedUs`. Only the first `stepsAtFirst` steps
 * existed when the failure first occurred, so the others come at the very end.
 */
export function rankSuspects(
  steps: readonly SessionStep[],
  reachedUs: number,
  stepsAtFirst = steps.length,
): readonly ActionStep[] {
  const all = branchRegistryOf(steps)
    .actions.filter(({ action }) => !isPlaceholder(action))
    .toReversed();
  const later = new Set(steps.slice(stepsAtFirst));
  const actions = all.filter((step) => !later.has(step));
  const isFinished = ({ action, atUs }: ActionStep, i: number) =>
    isReadOnly(action) && (i > 0 || reachedUs > atUs + COMMAND_MAX_IN_US);
  return [
    ...actions.filter((step, i) => !isFinished(step, i)),
    ...actions.filter(isFinished),
    ...all.filter((step) => later.has(step)),
  ];
}

/** A placeholder stays where the step opened a branch, or where later steps such as undo may count on it. */
export function withoutAction(steps: readonly SessionStep[], step: ActionStep): readonly SessionStep[] {
  if (step === steps.at(-1) && step.atUs >= step.playedToUs) return steps.slice(0, -1);
  return steps.map((other) => (other === step ? { ...step, action: NO_ACTION } : other));
}
