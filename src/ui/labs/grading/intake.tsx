/** Takes files and pasted links. The page as a whole takes drops; see app/open-dropped.ts. */
import { FolderOpen, Upload } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../kit/literal-input.ts';
import { useSession } from '../../session/hooks.ts';
import shared from '../assignments/assignments.module.css';
import { openClassFiles } from '../assignments/open-inputs.ts';
import { inputsInText } from '../assignments/read-inputs.ts';
import { sendToGrading } from '../assignments/store.ts';
import css from './grading.module.css';

interface IntakeProps {
  readonly isLarge: boolean;
  readonly onClear: (() => void) | undefined;
  readonly children: ReactNode;
}

export function Intake({ isLarge, onClear, children }: IntakeProps) {
  const t = useText();
  const session = useSession();
  const picker = useRef<HTMLInputElement>(null);
  const [links, setLinks] = useState('');
  const addLinks = () => {
    void inputsInText(t('grading.paste.name'), links).then(sendToGrading);
    setLinks('');
  };
  return (
    <section className={css.intake} data-large={isLarge}>
      {isLarge && <Upload size={32} strokeWidth={1.5} aria-hidden />}
      {isLarge && <h3>{t('grading.drop')}</h3>}
      {isLarge && <p className={shared.hint}>{t('grading.drop.detail')}</p>}
      <div className={css.sources}>
        <Button
          look={isLarge ? 'primary' : 'plain'}
          icon={FolderOpen}
          onClick={() => picker.current?.click()}
        >
          {t('grading.choose')}
        </Button>
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ currentTarget }) => {
            void openClassFiles(session, [...(currentTarget.files ?? [])]);
            currentTarget.value = '';
          }}
        />
        <textarea
          rows={1}
          value={links}
          aria-label={t('grading.paste')}
          placeholder={t('grading.paste.example')}
          {...LITERAL_INPUT}
          onChange={(event) => setLinks(event.target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) return;
            event.preventDefault();
            if (links.trim() !== '') addLinks();
          }}
        />
        <Button disabled={links.trim() === ''} onClick={addLinks}>
          {t('grading.paste.add')}
        </Button>
        {onClear && (
          <Button look="quiet" onClick={onClear}>
            {t('grading.clear')}
          </Button>
        )}
      </div>
      {children}
    </section>
  );
}
