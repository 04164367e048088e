import { Square } from 'lucide-react';
import { useRef } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useIsTouch } from '../../../kit/use-is-touch.ts';
import type { TerminalInput } from '../../../widgets/terminal-input/terminal-input.ts';
import type { TranscriptLine } from '../../../widgets/terminal-input/transcript.ts';
import type { TerminalScreen } from '../screen.ts';
import { KeyRow } from './key-row.tsx';
import { PasteButton } from './paste-button.tsx';
import { SelectButton } from './select-button.tsx';
import { Key } from './key.tsx';
import css from './touch.module.css';

interface TerminalKeysProps {
  readonly input: TerminalInput;
  readonly screen: TerminalScreen | null;
  readonly lines: readonly TranscriptLine[];
  readonly isRunning: boolean;
  readonly isEditing: boolean;
}

/** The touch controls below a terminal, for its shell or for the editor that is open in it. */
export function TerminalKeys({ input, screen, lines, isRunning, isEditing }: TerminalKeysProps) {
  const t = useText();
  const box = useRef<HTMLDivElement>(null);
  if (!useIsTouch()) return null;
  const prepare = () => {
    const editor = box.current?.parentElement?.querySelector('[data-file-editor]');
    if (!editor) screen?.prepareForKey();
    else if (!editor.contains(document.activeElement))
      editor.querySelector<HTMLElement>('.cm-content')?.focus();
  };
  const press = (data: string) => (isEditing ? input.holdForEditor(data) : input.press(data));
  const paste = (text: string) => {
    prepare();
    press(text);
  };
  return (
    <div ref={box} className={css.belowTerminal}>
      <KeyRow onKey={press} prepare={prepare}>
        <PasteButton onPaste={paste} />
        {!isEditing && <SelectButton lines={lines} onInsert={paste} />}
        {isRunning && !isEditing && (
          <Key className={css.stop} onClick={() => input.press('\x03')}>
            <Square size={14} fill="currentColor" aria-hidden />
            {t('terminal.line.stop')}
          </Key>
        )}
      </KeyRow>
    </div>
  );
}
