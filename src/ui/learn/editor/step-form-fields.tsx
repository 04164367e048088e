/** The fields that choose a step's form, what it draws, and its options. */
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';
import { useText } from '../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../kit/literal-input.ts';
import { splitSetting } from '../../lesson-state/parse-subjects.ts';
import type { FormChoice } from '../../narration/direction.ts';
import { formNamed } from '../../forms/catalog.ts';
import type { RelatedForm } from '../../forms/related-forms.ts';
import css from './lesson-editor.module.css';
import { SelectField } from './select-field.tsx';
import { draftDirectionOf, withForm, withFormKey, withOption } from './step-form.ts';

interface Props {
  readonly step: DraftStep;
  readonly onChange: (step: DraftStep) => void;
}

export function StepFormFields({
  step,
  forms,
  onChange,
}: Props & { readonly forms: readonly RelatedForm[] }) {
  const t = useText();
  const { form } = draftDirectionOf(step);
  const keysOf = (name: string) => forms.filter((one) => one.name === name).map(({ key }) => key);
  const names = new Set([...forms.map(({ name }) => name), ...(form ? [form.name] : [])]);
  return (
    <>
      <SelectField
        label={t('maker.form')}
        value={form?.name ?? ''}
        options={[
          ['', t('maker.form.none')],
          ...[...names].map((name) => [name, t.say({ code: `form.${name}` })] as const),
        ]}
        onChange={(name) => onChange(withForm(step, name ? `${name}:${keysOf(name)[0]}` : undefined))}
      />
      {form && (
        <SelectField
          label={t('maker.form.key')}
          value={form.keys[0] ?? ''}
          options={keysOf(form.name).map((key) => [key, key])}
          onChange={(key) => onChange(withFormKey(step, form.name, key))}
        />
      )}
      {form && <FormOptions {...{ step, form, onChange }} />}
    </>
  );
}

function FormOptions({ step, form, onChange }: Props & { readonly form: FormChoice }) {
  const t = useText();
  const options = formNamed(form.name)?.options ?? [];
  if (options.length === 0) return null;
  return (
    <fieldset className={css.options}>
      <legend>{t('maker.form.options')}</legend>
      {options.toSorted().map((option) => {
        const [name, placeholder] = splitSetting(option);
        return placeholder === undefined ? (
          <label key={option}>
            <input
              type="checkbox"
              checked={form.flags.includes(name)}
              onChange={({ currentTarget }) => onChange(withOption(step, option, currentTarget.checked))}
            />
            <code>{name}</code>
          </label>
        ) : (
          <label key={option}>
            <code>{name}=</code>
            <input
              type="text"
              {...LITERAL_INPUT}
              placeholder={placeholder}
              value={form.settings[name]?.[0] ?? ''}
              onChange={({ currentTarget }) => onChange(withOption(step, option, currentTarget.value))}
            />
          </label>
        );
      })}
    </fieldset>
  );
}
