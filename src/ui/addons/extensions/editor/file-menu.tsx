import { ChevronDown, FileCode2 } from 'lucide-react';
import { type FormEvent, useEffect, useState } from 'react';
import {
  EXTENSION_KINDS,
  type ExtensionKind,
  fileNameOf,
  isExtensionName,
} from '../../../../protocol/addons/extensions.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { Menu, type MenuEntry } from '../../../kit/menu.tsx';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import css from './code-panel.module.css';
import type { CodeFile } from './code-files.ts';
import type { Files } from './use-files.ts';
import { guessKind, VIEWS } from './views.ts';

export type FileQuestion = 'new' | 'copy' | 'delete';

/** Without this, the keys of a name would run the page's shortcuts. */
function focusForm(event?: Event): void {
  const field = document.querySelector<HTMLElement>('[data-file-form] :is(input, button)');
  if (field === null) return;
  event?.preventDefault();
  field.focus();
  if (field instanceof HTMLInputElement) field.select();
}

interface FileProps {
  readonly files: Files;
  readonly file: CodeFile;
}

interface FileMenuProps extends FileProps {
  readonly onExamples: () => void;
  readonly onAsk: (question: FileQuestion) => void;
}

export function FileMenu({ files, file, onExamples, onAsk }: FileMenuProps) {
  const t = useText();
  const item = (id: string, label: string, onSelect: () => void) =>
    ({ kind: 'item', id, label, onSelect }) as const;
  const lines: readonly MenuEntry[] = [
    { kind: 'label', id: 'own', label: t('code.files.own') },
    ...files.names.map((name) => ({
      ...item(`file ${name}`, fileNameOf(name), () => files.open(name)),
      checked: name === file.name,
    })),
    { kind: 'rule', id: 'rule' },
    item('examples', t('code.files.examples'), onExamples),
    item('new', t('code.files.new'), () => onAsk('new')),
    item('copy', t('code.files.rename'), () => onAsk('copy')),
    {
      ...item('delete', t('code.files.delete', { file: fileNameOf(file.name) }), () => onAsk('delete')),
      disabled: file.loaded !== undefined,
    },
  ];
  return (
    <Menu label={t('code.files')} lines={lines} onCloseAutoFocus={focusForm}>
      <Button size="small" icon={FileCode2} title={t('code.files')}>
        {fileNameOf(file.name)}
        <ChevronDown size={14} aria-hidden />
      </Button>
    </Menu>
  );
}

interface FileFormProps extends FileProps {
  readonly question: FileQuestion;
  readonly onClose: () => void;
}

/** Asks for the name of a new file or a copy, or whether to delete the file. */
export function FileForm({ files, file, question, onClose }: FileFormProps) {
  const t = useText();
  const [typed, setTyped] = useState(question === 'new' ? 'my-code' : `my-${file.name}`);
  const [kind, setKind] = useState(() => guessKind(file.text) ?? 'plugin');
  useEffect(() => focusForm(), []);
  const asksName = question !== 'delete';
  const name = typed.trim().replace(/\.js$/, '');
  const nameProblem = isExtensionName(name) ? files.names.includes(name) && 'taken' : 'badName';
  const problem = asksName && nameProblem;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (problem) return;
    if (asksName) files.write(name, question === 'copy' ? file.text : VIEWS[kind].starter);
    else files.remove(file.name);
    onClose();
  };
  return (
    <form className={css.form} onSubmit={submit} data-file-form>
      {asksName ? (
        <label>
          {t('code.files.name')}
          <input value={typed} {...LITERAL_INPUT} onChange={(event) => setTyped(event.target.value)} />
        </label>
      ) : (
        t('code.files.deleteQuestion', { file: fileNameOf(file.name) })
      )}
      {question === 'new' && (
        <label>
          {t('code.files.kind')}
          <select value={kind} onChange={(event) => setKind(event.target.value as ExtensionKind)}>
            {EXTENSION_KINDS.map((one) => (
              <option key={one} value={one}>
                {t(`code.kind.${one}`)}
              </option>
            ))}
          </select>
        </label>
      )}
      <Button size="small" type="submit" disabled={problem !== false}>
        {t(asksName ? 'code.save' : 'code.delete')}
      </Button>
      <Button size="small" look="quiet" onClick={onClose}>
        {t('code.cancel')}
      </Button>
      {problem && <span role="alert">{t(`code.files.${problem}`)}</span>}
    </form>
  );
}
