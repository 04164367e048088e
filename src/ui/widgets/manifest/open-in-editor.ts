import { openPanel } from '../../session/open-terminal.ts';
import { draftsOf, MANIFEST_DRAFT } from '../../session/session-drafts.ts';
import type { Session } from '../../session/session.ts';
import { setEditorText } from './editor-text.ts';

/** The text that was opened last. Unless the user has changed it, it is not worth keeping. */
const opened = new WeakMap<Session, string>();

/** Opens a manifest in the Editor, which then offers to restore the user's previous text. */
export function editManifest(session: Session, name: string, text: string): void {
  const drafts = draftsOf(session);
  const titled = `# ${name}\n${text}`;
  void drafts.loaded.then(() => {
    const draft = drafts.read(MANIFEST_DRAFT)?.text;
    if (draft && draft !== titled && draft !== opened.get(session)) drafts.setAside(MANIFEST_DRAFT);
    opened.set(session, titled);
    setEditorText(session, titled);
    openPanel(session, 'manifest');
  });
}
