/** The manifest editor's text, for code that changes it while the editor may be open or closed. */
import { draftsOf, MANIFEST_DRAFT } from '../../session/session-drafts.ts';
import type { Session } from '../../session/session.ts';
import { manifestExamples } from './examples.ts';

/** The file name under which the editor's text is applied. */
export const MANIFEST_NAME = 'manifest.yaml';

const openEditors = new WeakMap<Session, (text: string) => void>();

export const editorTextOf = (session: Session): string =>
  draftsOf(session).read(MANIFEST_DRAFT)?.text ?? manifestExamples[0]?.text ?? '';

export function setEditorText(session: Session, text: string): void {
  draftsOf(session).write(MANIFEST_DRAFT, { base: '', text });
  openEditors.get(session)?.(text);
}

/** Returns a function that stops listening. */
export function onEditorText(session: Session, show: (text: string) => void): () => void {
  openEditors.set(session, show);
  return () => void openEditors.delete(session);
}
