/** On the results screen of an assignment: the student's work, ready to send. */
import { useEffect, useMemo, useState } from 'react';
import { RELEASE } from '../../../protocol/release.ts';
import type { Text } from '../../../protocol/text.ts';
import { useText } from '../../kit/i18n.ts';
import { fileNameOf, saveFile } from '../../kit/save-file.ts';
import { useLabs } from '../state/store.ts';
import { handInOfRun } from './assignment-run.ts';
import css from './assignments.module.css';
import { encodeHandInFile, handInEnvelope } from './hand-in-format.ts';
import { inputsInFile } from './read-inputs.ts';
import { ShareRecord } from './share-record.tsx';
import './texts.ts';

export function HandIn() {
  const t = useText();
  const run = useLabs((state) => state.run);
  const tasks = useLabs((state) => state.tasks);
  const [madeInMs] = useState(Date.now);
  const [cause, setCause] = useState<Text | null>(null);
  const made = useMemo(() => {
    if (run?.handIn === undefined) return null;
    const handIn = handInOfRun(
      run.handIn,
      tasks.map(({ attempt, grade }) => ({ ...attempt, seenScore: grade?.score })),
      { release: RELEASE, madeInMs },
    );
    const envelope = handInEnvelope(handIn);
    return { handIn, envelope, file: encodeHandInFile(envelope) };
  }, [run, tasks, madeInMs]);
  // Reads the file as the teacher's page will, so that the student learns of a limit first.
  useEffect(() => {
    void made?.file
      .then((file) => inputsInFile('', new Blob([file])))
      .then(([input]) => setCause(input?.kind === 'refused' ? input.cause : null));
  }, [made]);
  if (made === null) return null;
  const { student, assignment } = made.handIn;
  const name = fileNameOf(`${assignment.title.slice(0, 36)} ${student.slice(0, 40)}`, 'hand-in.json');
  return (
    <section className={`${css.card} ${css.handIn}`} aria-labelledby="hand-in-title">
      <h3 id="hand-in-title">{t('assignment.handIn')}</h3>
      <p className={css.hint}>{t('assignment.handIn.detail', { student })}</p>
      {cause !== null && (
        <p className={css.problem} role="alert">
          {t('assignment.handIn.refused', { cause: t.say(cause) })}
        </p>
      )}
      <ShareRecord
        envelope={made.envelope}
        label={t('assignment.handIn.link')}
        onSave={() => void made.file.then((file) => saveFile(name, file, 'application/json'))}
      />
    </section>
  );
}
