/** Holds the manifest editor's text for each session while the editor is closed. */
import type { Session } from './session.ts';

/** The text of the editor outlives its panel, and others may put one there before it opens. */
const texts = new WeakMap<Session, string>();

export function savedManifestText(session: Session): string | undefined {
  return texts.get(session);
}

export function saveManifestText(session: Session, text: string): void {
  texts.set(session, text);
}
