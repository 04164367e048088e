/** Vim's modes and keys, with the commands that write and quit. */
import { indentLess } from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap, ViewPlugin } from '@codemirror/view';
import { getCM, Vim, vim } from '@replit/codemirror-vim';
import type { FileBuffer } from './file-buffer.ts';
import { insertIndent } from './nano-keys.ts';

/** Ex commands are global, and two terminals may each have an editor open. */
const buffers = new WeakMap<EditorView, FileBuffer>();

interface Argument {
  readonly isForced: boolean;
  readonly path: string | undefined;
}

function define(name: string, short: string, run: (buffer: FileBuffer, argument: Argument) => void): void {
  Vim.defineEx(name, short, ({ cm6 }, { argString = '' }: { readonly argString?: string }) => {
    const buffer = buffers.get(cm6);
    const path = argString.replace(/^!/, '').trim() || undefined;
    if (buffer !== undefined) run(buffer, { isForced: argString.startsWith('!'), path });
  });
}

const quit = (buffer: FileBuffer, { isForced }: Argument) =>
  isForced ? buffer.discardAndClose() : buffer.close('refuse');

define('write', 'w', (buffer, { path }) => buffer.save({ path }));
define('wall', 'wa', (buffer) => buffer.save());
define('wq', 'wq', (buffer, { path }) => buffer.save({ path, closes: true }));
define('wqall', 'wqa', (buffer) => buffer.saveAndClose());
define('xit', 'x', (buffer) => buffer.saveAndClose());
define('quit', 'q', quit);
define('qall', 'qa', quit);
Vim.setOption('pcre', false);
Vim.map('ZZ', ':x<CR>', 'normal');
Vim.map('ZQ', ':q!<CR>', 'normal');

// Exam guides recommend these settings. The editor always shows line numbers and indents by two spaces.
Vim.defineOption('number', true, 'boolean', ['nu']);
Vim.defineOption('expandtab', true, 'boolean', ['et']);
Vim.defineOption('paste', true, 'boolean');
Vim.defineOption('tabstop', 2, 'number', ['ts']);
Vim.defineOption('shiftwidth', 2, 'number', ['sw']);

const isInserting = (view: EditorView): boolean => getCM(view)?.state.vim?.insertMode === true;

const theme = EditorView.theme({
  '& .cm-vimCursorLayer .cm-fat-cursor': { background: 'var(--now)', color: 'var(--nowink) !important' },
  '&:not(.cm-focused) .cm-vimCursorLayer .cm-fat-cursor': { outlineColor: 'var(--now)' },
  '& .cm-vim-panel': { padding: '2px 16px', fontFamily: 'var(--font-mono)' },
  '& .cm-vim-panel input': { color: 'var(--t1)', font: 'inherit', padding: '0' },
  '& .cm-vim-panel span': { color: 'var(--t1) !important' },
  '& .cm-searchMatch.cm-searchMatch': { background: 'var(--line2)' },
  '& .cm-vim-message': { color: 'var(--t1) !important' },
});

export function vimKeys(buffer: FileBuffer, commandLabel: string): Extension {
  return [
    vim({ status: true }),
    ViewPlugin.define((view) => {
      buffers.set(view, buffer);
      const label = () =>
        view.dom.querySelector('.cm-vim-panel input')?.setAttribute('aria-label', commandLabel);
      view.dom.addEventListener('focusin', label);
      return {};
    }),
    // Outside insert mode, Tab moves the focus.
    keymap.of([
      {
        key: 'Tab',
        run: (view) => isInserting(view) && insertIndent(view),
        shift: (view) => isInserting(view) && indentLess(view),
      },
    ]),
    theme,
  ];
}
