import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { readUserFile } from '../../session/read-user-file.ts';
import type { Session } from '../../session/session.ts';
import { divertSnapshot } from '../../session/snapshot-files.ts';

/** Inserts dropped files. CodeMirror's own handler reads every file as UTF-8, and replaces invalid bytes. */
export function fileDrop(session: Session, repair = (text: string) => text): Extension {
  const insertFiles = async (view: EditorView, files: readonly File[], at: number) => {
    if (await divertSnapshot(files)) return;
    const texts = await Promise.all(files.map((file) => readUserFile(session, file)));
    if (!texts.every((text) => text !== null)) return;
    const insert = texts.map(repair).join('\n');
    if (insert.includes('\0'))
      return session.say({ id: 'file', tone: 'problem', text: { code: 'file.binary' } });
    view.dispatch({
      changes: { from: Math.min(at, view.state.doc.length), insert },
      userEvent: 'input.drop',
    });
    view.focus();
  };
  return EditorView.domEventHandlers({
    drop(event, view) {
      const files = [...(event.dataTransfer?.files ?? [])];
      if (files.length === 0) return false;
      void insertFiles(view, files, view.posAtCoords({ x: event.clientX, y: event.clientY }, false));
      return true;
    },
  });
}
