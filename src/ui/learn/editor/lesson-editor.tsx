/**
 * The lesson editor, which builds a lesson from the session's actions. It also shows why a lesson file failed
 * to open.
 */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import { readDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';
import { readLessonFile } from '../../../lessons/format/lesson-file.ts';
import type { LessonLocale } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { lessonWarnings } from '../../lesson-state/lesson-warnings.ts';
import { useTopology } from '../../canvas/input/use-topology.ts';
import type { RelatedForm } from '../../forms/related-forms.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { isClusterPending } from '../../session/state.ts';
import { offeredForms } from './offered-forms.ts';
import { recordedRunOf } from './recorded-run.ts';
import { draftOfRun } from './draft-of-run.ts';
import { type DraftProblem, draftProblems } from './draft-problems.ts';
import { draftTextsOf, withoutStep, withTexts } from './edit-draft.ts';
import { draftAtRisk, draftStore, editDraft, replaceDraft, restorePreviousDraft } from './draft-storage.ts';
import { EditorFooter } from './editor-footer.tsx';
import css from './lesson-editor.module.css';
import { LessonFileButton } from './lesson-file-button.tsx';
import { TextAreaField } from './text-area-field.tsx';
import { lessonLoadFailureOf, followLessonLoadFailures } from './open-lesson.ts';
import { fileNameOf } from '../../kit/save-file.ts';
import { askedIn, StepCard } from './step-card.tsx';
import { useRestoredView } from './step-view-fields.tsx';
import { LessonLoadErrorView } from './lesson-load-error.tsx';
import './texts.ts';

/** A lesson made of what was done, without code; or why one that was to be opened does not open. */
export function LessonEditor() {
  const t = useText();
  const session = useSession();
  const [bad, setBad] = useState(() => lessonLoadFailureOf(session));
  const draft = useStore(draftStore, (state) => state.draft);
  // The editor reads the run once, when it opens.
  const isPending = useSessionState(isClusterPending);
  useEffect(() => followLessonLoadFailures(session, setBad), [session]);
  const [waiting, setWaiting] = useState<LessonDraft | null>(null);
  const replace = (next: LessonDraft) => (draftAtRisk() === null ? replaceDraft(next) : setWaiting(next));
  const edit = (name: string, content: string) => {
    const read = readDraft(name, content);
    if (read.draft !== null) replace(read.draft);
    setBad(read.draft === null ? { text: null, problems: read.problems, name, content: '' } : null);
  };
  return (
    <Sheet
      open
      place="dock"
      title={t(bad === null ? 'lessons.make' : bad.warnings ? 'maker.warnings' : 'maker.unread')}
      onOpenChange={(open) => !open && session.set({ overlay: null })}
    >
      {bad !== null ? (
        <LessonLoadErrorView bad={bad} onMend={() => edit(bad.name, bad.content)} onFile={edit} />
      ) : waiting !== null ? (
        <DiscardQuestion next={waiting} onDone={() => setWaiting(null)} />
      ) : isPending ? (
        <p aria-busy>{t('shell.loading')}</p>
      ) : (
        <Editor draft={draft} onChange={editDraft} onReplace={replace} onFile={edit} />
      )}
    </Sheet>
  );
}

function DiscardQuestion({ next, onDone }: { readonly next: LessonDraft; readonly onDone: () => void }) {
  const t = useText();
  const texts = useStore(draftStore, (state) => state.previous?.texts);
  const title = texts?.[t.locale]?.title || Object.values(texts ?? {})[0]?.title;
  const discard = () => {
    replaceDraft(next);
    onDone();
  };
  return (
    <div className={css.lessonEditor}>
      <p role="alert">{title ? t('maker.discard.titled', { title }) : t('maker.discard.untitled')}</p>
      <p>{t('maker.discard.keep')}</p>
      <div className={css.row}>
        <Button look="primary" onClick={onDone}>
          {t('place.cancel')}
        </Button>
        <Button onClick={discard}>{t('maker.discard')}</Button>
      </div>
    </div>
  );
}

interface EditorProps {
  readonly draft: LessonDraft | null;
  readonly onChange: (draft: LessonDraft) => void;
  readonly onReplace: (draft: LessonDraft) => void;
  readonly onFile: (name: string, content: string) => void;
}

function Editor({ draft, onChange, onReplace, onFile }: EditorProps) {
  const t = useText();
  const session = useSession();
  useRestoredView();
  // The draft is made of the run so far, so the run must not change meanwhile.
  useEffect(() => session.playhead.pause(), [session]);
  const run = useMemo(() => recordedRunOf(session, t), [session, t]);
  const made = useMemo(() => draftOfRun(run), [run]);
  const hasPrevious = useStore(draftStore, (state) => state.previous !== null);
  const canTake = run.acts.length > 0;
  return (
    <div className={css.lessonEditor}>
      <p>{t(draft === null && !canTake ? 'maker.nothing' : 'maker.intro')}</p>
      <div className={css.row}>
        {canTake && (
          <Button look={draft === null ? 'primary' : 'plain'} onClick={() => onReplace(made.draft)}>
            {t(draft === null ? 'maker.take' : 'maker.take.again')}
          </Button>
        )}
        {hasPrevious && (
          <Button look="quiet" onClick={restorePreviousDraft}>
            {t('maker.before')}
          </Button>
        )}
        <LessonFileButton label={t('maker.open')} onFile={onFile} />
      </div>
      {made.leftOut.length > 0 && <p>{t('maker.leftOut', { n: made.leftOut.length })}</p>}
      {draft !== null && <Written draft={draft} offers={made.offers} onChange={onChange} />}
    </div>
  );
}

interface WrittenProps {
  readonly draft: LessonDraft;
  readonly offers: ReturnType<typeof draftOfRun>['offers'];
  readonly onChange: (draft: LessonDraft) => void;
}

const LANGUAGES = ['en', 'zh-CN'] as const;

/** The lesson's head, its steps, and what can be done with it. */
function Written({ draft, offers, onChange }: WrittenProps) {
  const t = useText();
  const [chosen, setLocale] = useState<LessonLocale>();
  const locale = chosen ?? [t.locale, ...LANGUAGES].find((one) => one in draft.texts) ?? t.locale;
  const texts = draftTextsOf(draft, locale);
  const problems = draftProblems(draft, locale);
  const name = fileNameOf(texts.title, 'lesson');
  const content = useMemo(() => writeDraft(draft), [draft]);
  const read = useMemo(() => readLessonFile('draft', name, content), [name, content]);
  const warnings = useMemo(() => lessonWarnings(read), [read]);
  const of = (step: number) => [...problems, ...warnings].filter((problem) => problem.step === step);
  const unanswerable = draft.plan.steps.filter((step) => askedIn(step, offers).missingChoice !== undefined);
  const forms = useOfferedForms();
  return (
    <>
      <div className={css.row}>
        <SegmentedControl
          label={t('shell.language')}
          options={LANGUAGES.map((id) => ({ id, label: t(`maker.in.${id}`) }))}
          value={locale}
          onChange={setLocale}
        />
        <label className={css.minutes}>
          {t('maker.minutes')}
          <input
            type="number"
            min={1}
            max={10}
            value={Number(draft.plan['minutes'])}
            onChange={({ currentTarget }) =>
              onChange({ ...draft, plan: { ...draft.plan, minutes: currentTarget.valueAsNumber || 1 } })
            }
          />
        </label>
      </div>
      <TextAreaField
        label={t('maker.name')}
        value={texts.title}
        onChange={(title) => onChange(withTexts(draft, locale, { title }))}
      />
      <TextAreaField
        label={t('maker.line')}
        value={texts.line}
        onChange={(line) => onChange(withTexts(draft, locale, { line }))}
      />
      <Problems problems={of(-1)} />
      <ol className={css.steps}>
        {draft.plan.steps.map((step, at) => (
          <StepCard
            key={JSON.stringify(Object.values(step)[0])}
            {...{ draft, at, locale, offers, forms, onChange }}
            problems={of(at)}
            onRemove={() => onChange(withoutStep(draft, at))}
          />
        ))}
      </ol>
      <EditorFooter
        {...{ name, draft, content }}
        broken={read.problems}
        count={problems.length}
        warningCount={warnings.length + unanswerable.length}
      />
    </>
  );
}

function useOfferedForms(): readonly RelatedForm[] {
  const t = useText();
  const session = useSession();
  const topology = useTopology();
  return useMemo(() => {
    const { trace, playhead, state } = session;
    // The overview of a federation draws no forms.
    if (state.clusters.length > 0) return [];
    const parts = state.roster.map(({ id }) => id);
    return offeredForms({ trace, t, topology, us: Math.floor(playhead.us) }, parts);
  }, [session, t, topology]);
}

function Problems({ problems }: { readonly problems: readonly DraftProblem[] }) {
  const t = useText();
  return problems.map(({ text }) => (
    <p key={t.say(text)} className={css.problem}>
      {t.say(text)}
    </p>
  ));
}
