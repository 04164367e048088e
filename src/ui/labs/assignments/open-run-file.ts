import type { Session } from '../../session/session.ts';
import { showError, startRun } from '../state/actions.ts';
import { causeOf } from './envelope.ts';
import { decodeRunFile } from './run-file.ts';
import './texts.ts';

/** Continues the run in a file, or says why it cannot be read. */
export async function openRunFile(session: Session, text: string): Promise<void> {
  try {
    const imported = decodeRunFile(text);
    await startRun(session, imported.run, { imported });
  } catch (error) {
    showError(session, { text: causeOf(error), problems: [] });
  }
}
