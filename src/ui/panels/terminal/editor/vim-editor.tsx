import { FileEditor, type FileEditorProps } from './file-editor.tsx';
import { vimKeys } from './vim-keys.ts';

/** A chunk of its own, because the Vim keymap is large. */
export function VimEditor(props: FileEditorProps) {
  return <FileEditor {...props} keysFor={vimKeys} />;
}
