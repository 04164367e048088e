import { EditorView } from '@codemirror/view';
import type { Locator } from '../driver/locator.ts';

/** The whole text of a code editor. Its element holds only the lines that are scrolled into view. */
export async function editorText(textbox: Locator): Promise<string> {
  const view = EditorView.findFromDOM(await textbox.element());
  if (view === null) throw new Error(`${textbox.description} is not a code editor`);
  return view.state.doc.toString();
}
