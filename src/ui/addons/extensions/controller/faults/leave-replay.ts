/** Leads from the branch of a replayed failure back to the user's own. */
import { TEST_SESSION } from '../../../../../protocol/addons/fault-test.ts';
import type { BranchInfo } from '../../../../../protocol/update.ts';
import type { Session } from '../../../../session/session.ts';
import type { SessionState } from '../../../../session/state.ts';

const isReplay = ({ journal }: BranchInfo): boolean =>
  journal.some(({ action }) => action.kind === 'kubectl' && action.session === TEST_SESSION);

/** The nearest ancestor without a test's commands. Undefined on any other branch, and in a shared failure. */
export function ownBranchOf({ branches, branch }: SessionState): string | undefined {
  const named = (wanted: string) => branches.find(({ id }) => id === wanted);
  let own = named(branch);
  while (own !== undefined && isReplay(own)) own = named(own.parent);
  return own?.id === branch ? undefined : own?.id;
}

export async function leaveReplay(session: Session): Promise<void> {
  const branch = ownBranchOf(session.state);
  if (branch === undefined) return;
  session.switchBranch(branch);
  await session.whenCurrent({ kind: 'switch-branch', branch }, () => session.player.leave());
}
