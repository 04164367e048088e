/** xterm cannot select by touch, so this shows its output as ordinary text. */
import { Copy, TextSelect } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '../../../kit/button.tsx';
import { copyToClipboard } from '../../../kit/copy-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { Sheet } from '../../../kit/sheet.tsx';
import { type TranscriptLine, withoutColours } from '../../../widgets/terminal-input/transcript.ts';
import { keepFocus, Key } from './key.tsx';
import css from './touch.module.css';

const LINES_MAX = 500;

interface SelectButtonProps {
  readonly lines: readonly TranscriptLine[];
  readonly onInsert: (text: string) => void;
}

export function SelectButton({ lines, onInsert }: SelectButtonProps) {
  const t = useText();
  // The output as it was, because new lines would end a selection.
  const [output, setOutput] = useState<string | null>(null);
  const open = () =>
    setOutput(
      withoutColours(
        lines
          .slice(-LINES_MAX)
          .map(({ text }) => text)
          .join('\n'),
      ),
    );
  // An open dialog holds the focus.
  const close = () => flushSync(() => setOutput(null));
  return (
    <>
      <Key disabled={lines.length === 0} onClick={open}>
        <TextSelect size={16} strokeWidth={1.75} aria-hidden />
        <span>{t('terminal.select')}</span>
      </Key>
      {output !== null && (
        <Sheet open onOpenChange={() => setOutput(null)} title={t('terminal.select.title')}>
          <Output text={output} onClose={close} onInsert={onInsert} />
        </Sheet>
      )}
    </>
  );
}

/** The system's own selection would end at each hyphen of a Pod's name. */
function selectWord({ target }: MouseEvent): void {
  if (target instanceof HTMLSpanElement) getSelection()?.selectAllChildren(target);
}

interface OutputProps extends Pick<SelectButtonProps, 'onInsert'> {
  readonly text: string;
  readonly onClose: () => void;
}

function Output({ text, onClose, onInsert }: OutputProps) {
  const t = useText();
  const box = useRef<HTMLPreElement>(null);
  const [selected, setSelected] = useState('');
  const [isRefused, setRefused] = useState(false);
  const words = useMemo(
    () => text.split(/(\s+)/).map((word, i) => (i % 2 === 0 ? <span key={i}>{word}</span> : word)),
    [text],
  );
  useEffect(() => {
    const stop = new AbortController();
    const read = () => setSelected(getSelection()?.toString() ?? '');
    document.addEventListener('selectionchange', read, { signal: stop.signal });
    box.current?.addEventListener('click', selectWord, { signal: stop.signal });
    box.current?.scrollTo(0, box.current.scrollHeight);
    return () => stop.abort();
  }, []);
  const copy = async () => ((await copyToClipboard(selected || text)) ? onClose() : setRefused(true));
  const insert = () => {
    onClose();
    onInsert(selected);
  };
  return (
    <div className={css.dialog}>
      <p role="status">{t(isRefused ? 'terminal.select.refused' : 'terminal.select.hint')}</p>
      <pre ref={box} role="region" aria-label={t('terminal.select.title')} tabIndex={0}>
        {words}
      </pre>
      <footer>
        <Button icon={Copy} onMouseDown={keepFocus} onClick={() => void copy()}>
          {t(selected === '' ? 'terminal.select.copyAll' : 'terminal.select.copy')}
        </Button>
        <Button look="primary" onMouseDown={keepFocus} disabled={selected === ''} onClick={insert}>
          {t('terminal.insert')}
        </Button>
      </footer>
    </div>
  );
}
