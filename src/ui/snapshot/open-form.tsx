/** Asks for a snapshot, and shows how reading it goes. */
import { FileUp, FlaskConical, FolderOpen, Lock } from 'lucide-react';
import { useRef } from 'react';
import { SNAPSHOT_COMMAND } from '../../snapshot/resources.ts';
import { listText, sampleObjects } from '../../snapshot/sample.ts';
import { Button } from '../kit/button.tsx';
import { CopyButton } from '../kit/copy-button.tsx';
import { useText } from '../kit/i18n.ts';
import { openSnapshot } from '../session/snapshot-request.ts';
import { CodeText } from '../widgets/diagnosis/code-text.tsx';
import css from './snapshot.module.css';
import type { Reading } from './use-reading.ts';

function Failure({ file, line, text }: Extract<Reading, { state: 'failed' }>) {
  const t = useText();
  return (
    <p role="alert" className={css.failure}>
      <b>{[file, line && t('snapshot.line', { line })].filter(Boolean).join(' · ')}</b>
      <CodeText text={text} />{' '}
      {/\.(?:large|manyObjects)$/.test(text.code) && <CodeText text={{ code: 'snapshot.tryCommandLine' }} />}
    </p>
  );
}

export function OpenForm({ reading }: { readonly reading: Reading }) {
  const t = useText();
  const input = useRef<HTMLInputElement>(null);
  return (
    <div className={css.form} data-takes-snapshot>
      <h2>{t('snapshot.question')}</h2>
      <p>{t('snapshot.lead')}</p>
      <h3>{t('snapshot.step.run')}</h3>
      <div className={css.command}>
        <code>{SNAPSHOT_COMMAND.split(/(?<=,)/).flatMap((part) => [part, <wbr key={part} />])}</code>
        <CopyButton text={SNAPSHOT_COMMAND} label={t('panels.copy')} />
      </div>
      <h3>{t('snapshot.step.drop')}</h3>
      {reading.state === 'reading' ? (
        <div className={css.drop}>
          <progress value={reading.share} aria-label={t('snapshot.reading')} />
          <p>{t('snapshot.progress', { n: reading.objectCount })}</p>
          <Button size="large" onClick={() => openSnapshot()}>
            {t('snapshot.cancel')}
          </Button>
        </div>
      ) : (
        <div className={css.drop}>
          {reading.state === 'failed' ? (
            <Failure {...reading} />
          ) : (
            <FileUp size={40} strokeWidth={1.4} aria-hidden />
          )}
          <p>
            <CodeText text={{ code: 'snapshot.formats' }} />
          </p>
          <div>
            <Button look="primary" size="large" icon={FolderOpen} onClick={() => input.current?.click()}>
              {t('snapshot.choose')}
            </Button>
            <Button
              size="large"
              icon={FlaskConical}
              onClick={() => openSnapshot([new File([listText(sampleObjects())], 'sample.json')])}
            >
              {t('snapshot.sample')}
            </Button>
          </div>
          <input
            ref={input}
            type="file"
            multiple
            hidden
            onChange={({ target }) => openSnapshot([...(target.files ?? [])])}
          />
        </div>
      )}
      <p className={css.privacy}>
        <Lock size={18} aria-hidden /> {t('snapshot.privacy')}
      </p>
    </div>
  );
}
