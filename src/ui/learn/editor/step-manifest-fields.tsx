/** The fields that put a step's YAML beside its record. A step without a file has none. */
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';
import { useText } from '../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../kit/literal-input.ts';
import { draftStepKind } from './draft-problems.ts';
import css from './lesson-editor.module.css';
import { SelectField } from './select-field.tsx';
import {
  manifestFileOf,
  manifestPathsOf,
  offeredFilesOf,
  type PathList,
  withManifestFile,
  withManifestPaths,
} from './step-manifest.ts';
import { useListInput } from './use-list-input.ts';

interface Props {
  readonly step: DraftStep;
  readonly onChange: (step: DraftStep) => void;
}

function Paths({ step, list, onChange }: Props & { readonly list: PathList }) {
  const t = useText();
  const input = useListInput(manifestPathsOf(step, list).join(', '), (text) =>
    onChange(withManifestPaths(step, list, text)),
  );
  return (
    <label className={css.lines}>
      <span>{t(`maker.manifest.${list}`)}</span>
      <textarea rows={1} {...LITERAL_INPUT} {...input} />
    </label>
  );
}

export function StepManifestFields({ step, onChange }: Props) {
  const t = useText();
  const [file, files] = [manifestFileOf(step), offeredFilesOf(step)];
  if (files.length === 0) return null;
  return (
    <>
      <SelectField
        label={t('maker.manifest')}
        value={file}
        options={[['', t('maker.manifest.none')], ...files.map((one) => [one, one] as const)]}
        onChange={(next) => onChange(withManifestFile(step, next))}
      />
      {file !== '' && <Paths list="fields" {...{ step, onChange }} />}
      {file !== '' && draftStepKind(step) === 'try' && <Paths list="blanks" {...{ step, onChange }} />}
    </>
  );
}
