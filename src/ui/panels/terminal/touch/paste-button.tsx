import { ClipboardPaste } from 'lucide-react';
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import { Sheet } from '../../../kit/sheet.tsx';
import { Key } from './key.tsx';
import css from './touch.module.css';

/** Empty if the browser refuses, or has no clipboard API, as on a plain HTTP host. */
async function readClipboard(): Promise<string> {
  try {
    return await navigator.clipboard.readText();
  } catch {
    return '';
  }
}

/** Pastes from the clipboard, or else offers a field in which the system's own Paste works. */
export function PasteButton({ onPaste }: { readonly onPaste: (text: string) => void }) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const insert = (text: string) => {
    // An open dialog holds the focus.
    flushSync(() => setTyped(null));
    onPaste(text);
  };
  const paste = async () => {
    const text = await readClipboard();
    if (text === '') setTyped('');
    else onPaste(text);
  };
  return (
    <>
      <Key onClick={() => void paste()}>
        <ClipboardPaste size={16} strokeWidth={1.75} aria-hidden />
        <span>{t('terminal.keys.paste')}</span>
      </Key>
      {typed !== null && (
        <Sheet open onOpenChange={() => setTyped(null)} title={t('terminal.keys.paste')}>
          <div className={css.dialog}>
            <label>
              {t('terminal.keys.paste.hint')}
              <textarea
                rows={3}
                value={typed}
                {...LITERAL_INPUT}
                onChange={({ currentTarget }) => setTyped(currentTarget.value)}
                onPaste={(event) => {
                  const text = event.clipboardData.getData('text/plain');
                  if (text === '' || typed !== '') return;
                  event.preventDefault();
                  insert(text);
                }}
              />
            </label>
            <footer>
              <Button look="primary" disabled={typed === ''} onClick={() => insert(typed)}>
                {t('terminal.insert')}
              </Button>
            </footer>
          </div>
        </Sheet>
      )}
    </>
  );
}
