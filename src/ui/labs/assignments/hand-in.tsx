/** On the results screen of an assignment: the student's work, ready to send. */
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Attempt } from '../../../labs/attempt.ts';
import { RELEASE } from '../../../protocol/release.ts';
import type { Text } from '../../../protocol/text.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { fileNameOf, saveFile } from '../../kit/save-file.ts';
import { NO_CHOICES } from '../../storage/privacy/export-run.ts';
import { ExportContents } from '../../widgets/export-contents/export-contents.tsx';
import { useResult } from '../../widgets/use-result.ts';
import { useConnectEngine } from '../state/check-lab.ts';
import type { LabRun } from '../state/run.ts';
import { useLabs } from '../state/store.ts';
import { handInOfRun } from './assignment-run.ts';
import css from './assignments.module.css';
import {
  contentsOf,
  exportAttempts,
  type ExportedAttempts,
  type ScoreChange,
  surveyWork,
} from './export-hand-in.ts';
import { encodeHandInFile, handInEnvelope } from './hand-in-format.ts';
import { inputsInFile } from './read-inputs.ts';
import { ShareRecord } from './share-record.tsx';
import './texts.ts';

type Sender = NonNullable<LabRun['handIn']>;

export function HandIn() {
  const sender = useLabs((state) => state.run?.handIn);
  return sender && <HandInOf sender={sender} />;
}

function HandInOf({ sender }: { readonly sender: Sender }) {
  const t = useText();
  const connect = useConnectEngine();
  const tasks = useLabs((state) => state.tasks);
  const isGrading = useLabs((state) => state.isSubmitting);
  const [choices, onChoose] = useState(NO_CHOICES);
  const [accepted, accept] = useState<ExportedAttempts>();
  const surveyed = useResult(
    useCallback(async () => {
      const work = tasks.map(({ lab, attempt, grade }) => ({
        lab,
        attempt: { ...attempt, seenScore: grade?.score },
      }));
      return isGrading ? undefined : surveyWork(connect, work);
    }, [connect, tasks, isGrading]),
  );
  const work = surveyed.value;
  const contents = useMemo(() => work && contentsOf(work, choices), [work, choices]);
  const { value: exported, error = surveyed.error } = useResult(
    useCallback(async () => work && exportAttempts(connect, work, choices), [connect, work, choices]),
  );
  const isInDoubt = exported !== undefined && exported.changes.length > 0 && exported !== accepted;
  return (
    <section className={`${css.card} ${css.handIn}`} aria-labelledby="hand-in-title">
      <h3 id="hand-in-title">{t('assignment.handIn')}</h3>
      <p className={css.hint}>{t('assignment.handIn.detail', { student: sender.student })}</p>
      <ExportContents exported={contents} error={error} choices={choices} onChoose={onChoose} />
      {exported === undefined && error === undefined && (
        <p className={css.hint}>{t('assignment.handIn.preparing')}</p>
      )}
      {isInDoubt && <ScoreQuestion changes={exported.changes} onAccept={() => accept(exported)} />}
      {exported !== undefined && !isInDoubt && <Send sender={sender} attempts={exported.attempts} />}
    </section>
  );
}

interface ScoreQuestionProps {
  readonly changes: readonly ScoreChange[];
  readonly onAccept: () => void;
}

function ScoreQuestion({ changes, onAccept }: ScoreQuestionProps) {
  const t = useText();
  return (
    <>
      <p className={css.warning} role="alert">
        {changes.map(
          ({ lab, from, to }) =>
            `${t('assignment.handIn.otherScore', { lab: lab.title[t.locale], from, to })} `,
        )}
        {t('assignment.handIn.otherScore.keep')}
      </p>
      <div className={css.row}>
        <Button onClick={onAccept}>{t('assignment.handIn.otherScore.accept')}</Button>
      </div>
    </>
  );
}

function Send({ sender, attempts }: { readonly sender: Sender; readonly attempts: readonly Attempt[] }) {
  const t = useText();
  const [madeInMs] = useState(Date.now);
  const [cause, setCause] = useState<Text | null>(null);
  const made = useMemo(() => {
    const handIn = handInOfRun(sender, attempts, { release: RELEASE, madeInMs });
    const envelope = handInEnvelope(handIn);
    return { handIn, envelope, file: encodeHandInFile(envelope) };
  }, [sender, attempts, madeInMs]);
  // Reads the file as the teacher's page will, so that the student learns of a limit first.
  useEffect(() => {
    void made.file
      .then((file) => inputsInFile('', new Blob([file])))
      .then(([input]) => setCause(input?.kind === 'refused' ? input.cause : null));
  }, [made]);
  const { student, assignment } = made.handIn;
  const name = fileNameOf(`${assignment.title.slice(0, 36)} ${student.slice(0, 40)}`, 'hand-in.json');
  return (
    <>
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
    </>
  );
}
