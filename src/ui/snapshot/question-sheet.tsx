/** Loads with the page, so that a failed download cannot swallow a paste or a file. */
import { useStore } from 'zustand';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { Sheet } from '../kit/sheet.tsx';
import { answerSnapshotQuestion, snapshotQuestion } from '../session/snapshot-question.ts';
import css from './question-sheet.module.css';

const cancel = (): void => answerSnapshotQuestion('cancel');

export function SnapshotQuestionSheet() {
  const t = useText();
  const { question } = useStore(snapshotQuestion);
  if (question === null) return null;
  return (
    <Sheet open title={t('shell.realData.title')} onOpenChange={cancel}>
      <div className={css.question}>
        <p>{t('shell.realData.manifest.effect')}</p>
        {question.offersSnapshot && <p>{t('shell.realData.snapshot.effect')}</p>}
        <div>
          <Button look="quiet" onClick={cancel}>
            {t('shell.realData.cancel')}
          </Button>
          <Button onClick={() => answerSnapshotQuestion('manifest')}>{t('shell.realData.manifest')}</Button>
          {question.offersSnapshot && (
            <Button look="primary" onClick={() => answerSnapshotQuestion('snapshot')}>
              {t('shell.realData.snapshot')}
            </Button>
          )}
        </div>
      </div>
    </Sheet>
  );
}
