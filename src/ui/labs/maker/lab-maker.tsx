/** Makes a lab from the Playground session: the actions that broke the cluster, the repair, and checks. */
import { useCallback, useEffect, useMemo, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { goTo } from '../../session/places/navigator.ts';
import { isClusterPending } from '../../session/state.ts';
import { surveyRun } from '../../session/survey-run.ts';
import { ExportContents } from '../../widgets/export-contents/export-contents.tsx';
import { useExport } from '../../widgets/export-contents/use-export.ts';
import { openLabFile } from '../player/open-lab-file.ts';
import { runKeyOf } from '../state/run.ts';
import { StorageWarning, useStorageFailure } from '../state/storage-warning.tsx';
import { labsStore } from '../state/store.ts';
import { triedRunKey } from '../state/tried-run.ts';
import { StorageNote } from '../../widgets/storage-notice/storage-note.tsx';
import { CheckList, type OfferedCheck } from './check-list.tsx';
import { changeDraft, DRAFT_KEY, hasOwnText, savedDraft, startNewDraft, useDraft } from './draft-store.ts';
import { exportLab } from './export-lab.ts';
import css from './lab-maker.module.css';
import { MakerFooter } from './maker-footer.tsx';
import { likelyRepairOf, loginBefore } from './recorded-steps.ts';
import { type CheckRole, clusterStatesOf, type Recording, recordingOf, rolesOf } from './recording.ts';
import { canUse, StepList } from './step-list.tsx';
import { commandCheck, confirmingLines, type SuggestedCheck, suggestChecks } from './suggest-checks.ts';
import { TEXT_FIELDS } from './write-lab.ts';
import './texts.ts';

export function LabMaker() {
  const t = useText();
  const session = useSession();
  const isFederation = useSessionState((state) => state.clusters.length > 0);
  const [recording, setRecording] = useState<Recording | null>(null);
  const isLoaded = savedDraft.useIsLoaded();
  // The maker reads the run once, so the user's cluster has to be there.
  const isPending = useSessionState(isClusterPending);
  useEffect(() => {
    if (isPending) return;
    session.playhead.pause();
    void recordingOf(session).then(setRecording);
  }, [session, isPending]);
  const close = () => session.set({ overlay: null });
  const goToPlayground = () => {
    close();
    if (session.state.place.kind !== 'playground') void goTo(session, { kind: 'playground' });
  };
  const isUsable = !isFederation && recording?.steps.some(({ isChange }) => isChange) !== false;
  return (
    <Sheet
      open
      place={isUsable ? 'page' : 'center'}
      title={t('lab-maker.title')}
      onOpenChange={(open) => !open && close()}
    >
      {!isUsable && (
        <div className={css.intro}>
          {isFederation && <p>{t('lab-maker.federation')}</p>}
          <ol>
            {(['break', 'repair', 'return'] as const).map((step) => (
              <li key={step}>{t(`lab-maker.how.${step}`)}</li>
            ))}
          </ol>
          <Button look="primary" onClick={goToPlayground}>
            {t('lab-maker.start')}
          </Button>
        </div>
      )}
      {isUsable &&
        (recording === null || !isLoaded ? (
          <p className={css.question}>{t('shell.loading')}</p>
        ) : (
          <Draft recording={recording} />
        ))}
    </Sheet>
  );
}

/** A session keeps its first action as it grows, and a reset or another cluster has another one. */
const originOf = ({ record, steps: [first] }: Recording): string =>
  JSON.stringify([record.preset, record.seed, first?.atUs, first?.label]);

/** There is one draft, so the teacher decides whether its text belongs to this lab. */
function Draft({ recording }: { readonly recording: Recording }) {
  const t = useText();
  const draft = useDraft();
  const origin = originOf(recording);
  const [isStartingOver, setStartingOver] = useState(false);
  const isForeign = draft.origin !== undefined && draft.origin !== origin && hasOwnText(draft);
  useEffect(() => {
    const saved = savedDraft.get();
    if (saved.origin === undefined || !hasOwnText(saved)) changeDraft(() => ({ origin }));
  }, [origin]);
  if (!isForeign && !isStartingOver)
    return <Maker recording={recording} onNew={() => setStartingOver(true)} />;
  const keep = () => {
    changeDraft(() => ({ origin }));
    setStartingOver(false);
  };
  const discard = () => {
    startNewDraft(origin);
    setStartingOver(false);
  };
  const title = draft.texts.title.trim() || t('lab-maker.untitled');
  return (
    <div className={css.question}>
      <p role="alert">{t(isForeign ? 'lab-maker.new.foreign' : 'lab-maker.new.own', { title })}</p>
      <p>{t('lab-maker.new.detail')}</p>
      <div>
        <Button look="primary" onClick={keep}>
          {t('lab-maker.new.keep')}
        </Button>
        <Button onClick={discard}>{t('lab-maker.new.discard')}</Button>
      </div>
    </div>
  );
}

function useOfferedChecks(
  steps: Recording['steps'],
  repairUs: number,
  endUs: number,
): readonly OfferedCheck[] | undefined {
  const t = useText();
  const session = useSession();
  const { commands, included, labels } = useDraft();
  const suggested = useMemo(
    () => [
      ...suggestChecks(clusterStatesOf(session, repairUs, endUs), t),
      ...confirmingLines(steps, repairUs)
        .filter((line) => !commands.some((own) => own.line === line))
        .map((line) => commandCheck(line, '', t)),
      ...commands.map(({ line, prints }) => commandCheck(line, prints, t)),
    ],
    [session, steps, repairUs, endUs, commands, t],
  );
  const [evaluated, setEvaluated] = useState<{
    of: readonly SuggestedCheck[];
    roles: readonly CheckRole[];
  }>();
  useEffect(() => {
    void rolesOf(session, suggested, repairUs, endUs).then((roles) => setEvaluated({ of: suggested, roles }));
  }, [session, suggested, repairUs, endUs]);
  if (evaluated?.of !== suggested) return undefined;
  return suggested.flatMap((check, i) => {
    const role = evaluated.roles[i] ?? 'fails';
    const own = commands[i - (suggested.length - commands.length)];
    // Of the checks that still fail, only the teacher's own are worth showing.
    if (role === 'fails' && own === undefined) return [];
    const isDefault = check.isRecommended && !(role === 'guard' && 'experiment' in check.plan);
    const isChosen = role !== 'fails' && (included[check.key] ?? isDefault);
    return [{ ...check, label: labels[check.key] ?? check.label, role, isChosen, ...(own && { own }) }];
  });
}

interface MakerProps {
  readonly recording: Recording;
  readonly onNew: () => void;
}

function Maker({ recording: { record, steps, endUs }, onNew }: MakerProps) {
  const isUnsaved = useStorageFailure([DRAFT_KEY]) !== undefined;
  const t = useText();
  const session = useSession();
  const choices = useDraft();
  const repair = steps.find(({ atUs }) => atUs === choices.repairUs) ?? likelyRepairOf(steps);
  const repairUs = (repair ?? steps[0])?.atUs ?? endUs;
  const used = steps.filter(
    (step) => canUse(step, repairUs) && (choices.included[step.atUs] ?? (step.isChange && !step.hasFailed)),
  );
  const checks = useOfferedChecks(steps, repairUs, endUs);
  const draft = {
    world: { preset: record.preset, seed: record.seed },
    setup: used.filter(({ atUs }) => atUs < repairUs),
    solution: used.filter(({ atUs }) => atUs >= repairUs),
    login: loginBefore(session.trace, repairUs),
    endUs,
    checks: (checks ?? [])
      .filter(({ isChosen }) => isChosen)
      .map((check) => ({ ...check, isGuard: check.role === 'guard' })),
    locale: t.locale,
    texts: choices.texts,
  };
  const state = useExport(
    useCallback(() => surveyRun(session, { record, untilUs: endUs }), [session, record, endUs]),
  );
  const content = state.exported ? exportLab(draft, steps, state.exported, session.trace) : '';
  const tryLab = async (name: string, text: string) => {
    session.set({ overlay: null });
    await openLabFile(session, new File([text], name));
    const { run } = labsStore.getState();
    triedRunKey.setState(run && runKeyOf(run));
  };
  return (
    <div className={css.maker}>
      <StepList steps={steps} repairUs={repairUs} used={used} />
      <CheckList checks={checks} />
      <section className={css.column}>
        <h3>{t('lab-maker.texts')}</h3>
        {TEXT_FIELDS.map((name) => (
          <label key={name} className={css.field}>
            {t(`lab-maker.text.${name}`)}
            <textarea
              rows={name === 'task' ? 4 : 1}
              className={name === 'task' ? css.task : undefined}
              value={choices.texts[name]}
              onChange={({ currentTarget: { value } }) =>
                changeDraft(({ texts }) => ({ texts: { ...texts, [name]: value } }))
              }
            />
          </label>
        ))}
        <p>{t('lab-maker.markup')}</p>
      </section>
      <div className={css.bottom}>
        {isUnsaved ? <StorageWarning prefixes={[DRAFT_KEY]} /> : <StorageNote />}
        <ExportContents isFolded {...state} />
        <MakerFooter draft={draft} content={content} onTry={(name, text) => void tryLab(name, text)}>
          {hasOwnText(choices) && (
            <Button look="quiet" onClick={onNew}>
              {t('lab-maker.new')}
            </Button>
          )}
        </MakerFooter>
      </div>
    </div>
  );
}
