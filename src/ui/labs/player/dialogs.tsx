import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { LabLine } from '../state/lab-text.tsx';
import { labsStore, useLabs } from '../state/store.ts';
import css from './player.module.css';

const PROBLEMS_SHOWN_MAX = 20;

const closeError = () => labsStore.setState({ error: null });

export function ErrorDialog() {
  const t = useText();
  const error = useLabs((state) => state.error);
  if (error === null) return null;
  const { text, problems } = error;
  const title = t(text.code === 'lab.error.grading' ? 'lab.error.gradingTitle' : 'lab.error.title');
  return (
    <Sheet open title={title} onOpenChange={closeError}>
      <div className={css.dialog}>
        <p>
          <LabLine text={t.say(text)} />
        </p>
        {problems.length > 0 && (
          <ul className={css.problems}>
            {problems.slice(0, PROBLEMS_SHOWN_MAX).map(({ file, line, text: cause }, i) => (
              <li key={i}>
                <code>{`${file}:${line}`}</code> {cause}
              </li>
            ))}
          </ul>
        )}
        {problems.length > PROBLEMS_SHOWN_MAX && (
          <p>{t('lab.error.more', { n: problems.length - PROBLEMS_SHOWN_MAX })}</p>
        )}
        <div className={css.buttons}>
          <Button look="primary" onClick={closeError}>
            {t('lab.ok')}
          </Button>
        </div>
      </div>
    </Sheet>
  );
}
