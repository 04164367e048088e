import { type ReactNode, useState } from 'react';
import { describeObservation } from '../../../labs/observations/describe.ts';
import { Button } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { fileNameOf, saveFile } from '../../kit/save-file.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import css from './lab-maker.module.css';
import { readLabText, testLab } from './recording.ts';
import type { LabDraft } from './write-lab.ts';

interface Outcome {
  /** The file that was tested. */
  readonly content: string;
  /** Undefined while the test runs. */
  readonly problem?: string;
}

function missingIn({ solution, checks, texts }: LabDraft, t: Translate): string {
  if (solution.length === 0) return t('lab-maker.needs.solution');
  if (checks.every(({ isGuard }) => isGuard)) return t('lab-maker.needs.check');
  if (checks.some(({ label }) => label.trim() === '')) return t('lab-maker.needs.label');
  return texts.title.trim() === '' || texts.task.trim() === '' ? t('lab-maker.needs.text') : '';
}

/** An empty string if the lab works. */
async function problemOf(
  session: Session,
  name: string,
  content: string,
  draft: LabDraft,
  t: Translate,
): Promise<string> {
  const { lab, problems } = readLabText(name, content);
  if (lab === undefined) return problems.map(({ line, text }) => `${name}:${line}: ${text}`).join(' · ');
  const { passesUntouched, failures } = await testLab(session, lab, draft.solution);
  const [failure] = failures;
  if (failure === undefined) return passesUntouched ? t('lab-maker.test.too-easy') : '';
  return t('lab-maker.test.unsolved', {
    check: lab.checks.find(({ id }) => id === failure.id)?.label[t.locale] ?? '',
    observed: describeObservation(failure, t.locale),
  }).replaceAll('`', '');
}

const idleTextOf = (works: boolean, isTesting: boolean) =>
  works ? 'lab-maker.test.passed' : isTesting ? 'lab-maker.test.running' : 'lab-maker.test.about';

export function MakerFooter({
  draft,
  content,
  onTry,
  children,
}: {
  readonly draft: LabDraft;
  /** The exported file. Empty until it is known. */
  readonly content: string;
  readonly onTry: (name: string, content: string) => void;
  readonly children: ReactNode;
}) {
  const t = useText();
  const session = useSession();
  const [tested, setTested] = useState<Outcome | null>(null);
  const name = fileNameOf(draft.texts.title, 'lab');
  const missing = missingIn(draft, t);
  const isReady = missing === '' && content !== '';
  const outcome = tested?.content === content ? tested : null;
  const isTesting = outcome !== null && outcome.problem === undefined;
  const works = outcome?.problem === '';
  const test = async () => {
    setTested({ content });
    setTested({ content, problem: await problemOf(session, name, content, draft, t).catch(String) });
  };
  return (
    <div className={css.footer}>
      <p role="status">
        {outcome?.problem !== undefined && <StatusShape status={works ? 'ready' : 'warning'} size={16} />}
        {missing || outcome?.problem || t(idleTextOf(works, isTesting))}
      </p>
      {children}
      <Button look={works ? 'plain' : 'primary'} disabled={!isReady || isTesting} onClick={() => void test()}>
        {t('lab-maker.test')}
      </Button>
      <Button disabled={!isReady} onClick={() => onTry(name, content)}>
        {t('lab-maker.try')}
      </Button>
      <Button look={works ? 'primary' : 'plain'} disabled={!isReady} onClick={() => saveFile(name, content)}>
        {t('lab-maker.save')}
      </Button>
    </div>
  );
}
