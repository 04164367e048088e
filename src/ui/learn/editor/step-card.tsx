import { Trash2 } from 'lucide-react';
import type { DraftStep, LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import type { LessonLocale, StepCaption } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../kit/literal-input.ts';
import type { RelatedForm } from '../../forms/related-forms.ts';
import { useSession } from '../../session/hooks.ts';
import { type DraftProblem, draftStepKind, textIdOf } from './draft-problems.ts';
import type { StepSuggestions } from './draft-of-run.ts';
import {
  withQuestionFields,
  draftTextsOf,
  isRemovable,
  withWaitCondition,
  withOptionalText,
  withQuestion,
  withStepText,
  withStep,
} from './edit-draft.ts';
import css from './lesson-editor.module.css';
import { previewStep, StepViewFields } from './step-view-fields.tsx';
import { checkTextsOf } from './step-manifest.ts';
import { StepManifestFields } from './step-manifest-fields.tsx';
import { TextAreaField } from './text-area-field.tsx';
import { useListInput } from './use-list-input.ts';

interface Props {
  readonly draft: LessonDraft;
  readonly at: number;
  readonly locale: LessonLocale;
  readonly offers: Readonly<Record<string, StepSuggestions>>;
  readonly forms: readonly RelatedForm[];
  readonly problems: readonly DraftProblem[];
  readonly onChange: (draft: LessonDraft) => void;
  readonly onRemove: () => void;
}

const NO_WORDS: StepCaption = { what: '', why: '' };

/** One step of the draft: its action, timing, texts and view. The canvas previews the step that has the focus. */
export function StepCard(props: Props) {
  const { draft, at, locale, offers, forms, problems, onChange } = props;
  const t = useText();
  const session = useSession();
  const step = draft.plan.steps[at] as DraftStep;
  const kind = draftStepKind(step);
  const id = textIdOf(step);
  const said = draftTextsOf(draft, locale).said[id] ?? NO_WORDS;
  const asks = kind === 'predict' || kind === 'check';
  const askables = offers[id]?.askables ?? [];
  const ask = () => {
    const [first] = askables;
    if (first !== undefined)
      onChange(withQuestion(draft, at, first, { locale, ask: t.say(first.ask), after: t.say(first.after) }));
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- the focus is that of its fields
    <li className={css.step} data-kind={kind} onFocus={() => previewStep(session, step)}>
      {askables.length > 0 && (
        <Button look="quiet" size="small" className={css.ask} onClick={ask}>
          {t(kind === 'end' ? 'maker.addCheck' : 'maker.addAsk')}
        </Button>
      )}
      <StepHead {...props} />
      <StepAction step={step} />
      {asks ? (
        <StepQuestion {...props} step={step} />
      ) : (
        kind === 'say' && <WaitCondition {...props} step={step} />
      )}
      <TextAreaField
        label={t(asks || kind === 'question' ? 'maker.asked' : 'maker.what')}
        value={said.what}
        onChange={(what) => onChange(withStepText(draft, locale, id, { what }))}
      />
      <TextAreaField
        label={t('maker.why')}
        value={said.why}
        onChange={(why) => onChange(withStepText(draft, locale, id, { why }))}
      />
      {labelledTextsOf(step).map(([label, text]) => (
        <TextAreaField
          key={text}
          label={t(label)}
          value={draftTextsOf(draft, locale).said[text]?.what ?? ''}
          onChange={(what) => onChange(withStepText(draft, locale, text, { what }))}
        />
      ))}
      {asks && (
        <TextAreaField
          label={t('maker.after')}
          value={draftTextsOf(draft, locale).said[`${id}.after`]?.what ?? ''}
          onChange={(what) => onChange(withStepText(draft, locale, `${id}.after`, { what }))}
        />
      )}
      <StepViewFields step={step} forms={forms} onChange={(next) => onChange(withStep(draft, at, next))} />
      <StepManifestFields step={step} onChange={(next) => onChange(withStep(draft, at, next))} />
      <div className={css.fields}>
        <OptionalText {...props} id={`${id}.notes`} label={t('maker.notes')} />
        <OptionalText {...props} id={`${id}.name`} label={t('maker.stepName')} />
      </div>
      {problems.map(({ text }, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- the same may be wrong twice
        <p key={i} className={css.problem}>
          {t.say(text)}
        </p>
      ))}
    </li>
  );
}

function StepHead({ draft, at, onRemove }: Props) {
  const t = useText();
  const kind = draftStepKind(draft.plan.steps[at] as DraftStep);
  return (
    <div className={css.head}>
      <strong>
        {at + 1} · {t(kind === 'try' ? 'maker.task' : `maker.${kind}`)}
      </strong>
      {isRemovable(draft, at) && (
        <Button look="quiet" size="small" onClick={onRemove}>
          <Trash2 size={14} strokeWidth={1.75} aria-hidden />
          {t(kind === 'say' ? 'maker.remove.step' : 'maker.remove')}
        </Button>
      )}
    </div>
  );
}

function OptionalText({
  draft,
  locale,
  onChange,
  id,
  label,
}: Props & { readonly id: string; readonly label: string }) {
  const { what, why } = draftTextsOf(draft, locale).said[id] ?? NO_WORDS;
  return (
    <TextAreaField
      label={label}
      value={why === '' ? what : `${what}\n\n${why}`}
      onChange={(value) => onChange(withOptionalText(draft, locale, id, value))}
    />
  );
}

/** What is done there, as it stands in the file. */
function StepAction({ step }: { readonly step: DraftStep }) {
  const { do: done, offer } = step;
  const acts = Array.isArray(offer)
    ? (offer as readonly DraftStep[])
    : done === undefined
      ? []
      : [done as DraftStep];
  return acts.map((act) => {
    const { text: _text, files: _files, ...fields } = act;
    const line = Object.entries(fields).map(([name, value]) => `${name} ${String(value)}`);
    return <code key={line.join()}>{line.join(' · ')}</code>;
  });
}

/** Text ids of what the reader can press. */
function buttonsOf({ offer }: DraftStep): readonly string[] {
  return Array.isArray(offer) ? (offer as readonly DraftStep[]).map(({ text }) => String(text)) : [];
}

const labelledTextsOf = (step: DraftStep) => [
  ...buttonsOf(step).map((text) => ['maker.button', text] as const),
  ...checkTextsOf(step).map((text) => ['maker.checkLabel', text] as const),
];

interface OfStep extends Props {
  readonly step: DraftStep;
}

/** What the step waits for: something that came about in the run. */
function WaitCondition({ draft, at, step, offers, onChange }: OfStep) {
  const t = useText();
  const effects = offers[textIdOf(step)]?.effects ?? [];
  const now = JSON.stringify(step['until'] ?? null);
  const isOffered = now === 'null' || effects.some(({ until }) => JSON.stringify(until) === now);
  const choose = (value: string) =>
    onChange(withStep(draft, at, withWaitCondition(step, JSON.parse(value) as DraftStep | null)));
  return (
    <>
      <label className={css.when}>
        {t('maker.when')}
        <select value={now} onChange={(event) => choose(event.currentTarget.value)}>
          <option value="null">{t('maker.when.done')}</option>
          {!isOffered && <option value={now}>{t('maker.when.own', { until: now })}</option>}
          {effects.map(({ until, text }) => (
            <option key={JSON.stringify(until)} value={JSON.stringify(until)}>
              {t.say(text)}
            </option>
          ))}
        </select>
      </label>
      {typeof step['wait'] === 'string' && <p>{t('maker.when.wait', { wait: step['wait'] })}</p>}
    </>
  );
}

/** What the run is asked; the wording follows as long as nobody has changed it. */
function StepQuestion({ draft, at, step, offers, locale, onChange }: OfStep) {
  const t = useText();
  const id = textIdOf(step);
  const { measure, askables, now, choices, missingChoice } = askedIn(step, offers);
  const choose = (wanted: string) => {
    const askable = askables.find((one) => one.id === wanted);
    if (askable === undefined) return;
    const asked = withStep(draft, at, withQuestionFields(step, askable));
    const reword = (before: LessonDraft, text: string, part: 'ask' | 'after'): LessonDraft => {
      const what = draftTextsOf(before, locale).said[text]?.what ?? '';
      const isUnchanged = what === '' || askables.some((one) => t.say(one[part]) === what);
      return isUnchanged ? withStepText(before, locale, text, { what: t.say(askable[part]) }) : before;
    };
    onChange(reword(reword(asked, id, 'ask'), `${id}.after`, 'after'));
  };
  const choicesInput = useListInput(choices?.join(', ') ?? '', (text) =>
    onChange(withStep(draft, at, { ...step, choose: choicesIn(text) })),
  );
  return (
    <>
      <label className={css.when}>
        {t('maker.answer')}
        <select value={now?.id ?? ''} onChange={(event) => choose(event.currentTarget.value)}>
          {now === undefined && (
            <option value="">{t('maker.answer.own', { answer: JSON.stringify(measure) })}</option>
          )}
          {askables.map((askable) => (
            <option key={askable.id} value={askable.id}>
              {t.say(askable.ask)}
            </option>
          ))}
        </select>
      </label>
      {choices !== null && (
        <label className={css.when}>
          {t('maker.choices')}
          <input {...LITERAL_INPUT} {...choicesInput} />
        </label>
      )}
      {missingChoice !== undefined && (
        <p className={css.problem}>{t('maker.bad.choices', { now: missingChoice })}</p>
      )}
    </>
  );
}

const isObject = (value: unknown): boolean => typeof value === 'object';

/** A step's question among those that the run can answer, and the run's answer if no choice has it. */
export function askedIn(step: DraftStep, offers: Props['offers']) {
  const { at: shownAt = 'end', ...measure } = Object(step['answer']) as { readonly at?: string };
  const askables = offers[shownAt]?.askables ?? [];
  const now = askables.find(({ fields }) => JSON.stringify(fields['answer']) === JSON.stringify(measure));
  const choices = Array.isArray(step['choose']) && !step['choose'].some(isObject) ? step['choose'] : null;
  const isOffered = choices === null || choices.map(String).includes(now?.now ?? '');
  return { measure, askables, now, choices, missingChoice: isOffered ? undefined : now?.now };
}

/** `2, 3`: numbers stay numbers. */
function choicesIn(text: string): readonly (string | number)[] {
  const words = [...new Set(text.split(/[,，、]/).map((word) => word.trim()))];
  return words.filter((word) => word !== '').map((word) => (/^\d{1,9}$/.test(word) ? Number(word) : word));
}
