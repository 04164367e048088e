import { translatorFor } from '../../ui/kit/i18n.ts';
import type { Session } from '../../ui/session/session.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { finishOpening } from './finish-opening.ts';
import './texts.ts';

/**
 * Opens a moment as a new branch under its sender's name, or as a session of its own if it is from another world.
 * Resolves when it has been replayed.
 */
export async function openAsBranch(session: Session, moment: SharedMoment): Promise<void> {
  const named = moment.saved.steps.find((step) => step.kind === 'rename-branch');
  const name = moment.by ?? named?.name ?? translatorFor(session.state.locale)('state.beside.none');
  session.set({ overlay: null });
  await session.openAsBranch(moment, name);
  await finishOpening(session, moment);
}
