/** Opens a shared moment as a new branch, or as a new session if it is from another world. */
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import { branchRecord } from '../../session/current-moment.ts';
import { openMoment } from '../../session/open-moment.ts';
import type { Session } from '../../session/session.ts';
import type { SharedMoment } from '../../storage/shared-moment.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { runActionAt } from '../../session/run-action-at.ts';
import './texts.ts';

/** Resolves when the page shows another branch than `before`, computed to its first picture. */
function otherBranchThan(session: Session, before: string): Promise<void> {
  const isThere = () => session.trace.branch !== before && session.trace.frontierUs >= BOOT_UNTIL_US;
  return new Promise((done) => {
    const look = () => {
      if (!isThere()) return;
      stop();
      done();
    };
    const stop = session.trace.subscribe(look);
    look();
  });
}

/**
 * Opens what somebody else did. In the same world it becomes a branch beside the own ones, under the name that they gave; another world opens as a session of its own,
 * with a way back.
 */
export async function openAsBranch(session: Session, moment: SharedMoment): Promise<void> {
  const { steps, place } = moment.saved;
  const here = await branchRecord(session);
  if (here.preset !== place.preset || here.seed !== place.seed) return openMoment(session, moment);
  const named = steps.find((step) => step.kind === 'rename-branch');
  const t = translatorFor(session.state.locale);
  const name = moment.by ?? named?.name ?? t('state.beside.none');
  session.set({ overlay: null });
  const before = session.trace.branch;
  await session.begin(name);
  await otherBranchThan(session, before);
  for (const step of steps)
    if (step.kind === 'act') await runActionAt(session, step.atUs, step.action, 'recorded');
  await session.waitForFrontier(place.playheadUs);
  session.playhead.seek(place.playheadUs);
  session.set({ hasActed: true });
}
