/** The fields of a new workload. */
import { Check, Minus, Plus } from 'lucide-react';
import type { NodeFit } from '../../../scheduling/explanation.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { shortLabelKey } from '../../story/poses/constraints.ts';
import { largestOf } from '../../story/poses/node-usage.ts';
import controls from '../controls/controls.module.css';
import { brokenImage } from './images.ts';
import css from './composer.module.css';
import { type Constraint, constraintChoices, CONSTRAINTS, IMAGES, type WorkloadDraft } from './draft.ts';
import { SizeGrid } from './size-grid.tsx';

const REPLICAS_MAX = 20;

interface DraftFormProps {
  readonly draft: WorkloadDraft;
  readonly name: string;
  readonly nodes: readonly NodeFit[];
  readonly hasImage: boolean;
  readonly onChange: (change: Partial<WorkloadDraft>) => void;
}

function ConstraintField({
  id,
  value,
  choices,
  onChange,
}: Pick<DraftFormProps, 'onChange'> & {
  readonly id: Constraint;
  readonly value: string;
  readonly choices: readonly string[];
}) {
  const t = useText();
  const Icon = value ? Check : Plus;
  return (
    <div className={css.constraint} data-on={value !== ''}>
      <button
        type="button"
        aria-pressed={value !== ''}
        onClick={() => onChange({ [id]: value ? '' : choices[0] })}
      >
        <Icon size={16} aria-hidden />
        {t(`hands.constraint.${id}`)}
      </button>
      {value !== '' && id !== 'priority' && (
        <select
          aria-label={t(`hands.constraint.${id}`)}
          value={value}
          onChange={({ target }) => onChange({ [id]: target.value })}
        >
          {[...new Set([...choices, value])].map((one) => (
            <option key={one} value={one}>
              {shortLabelKey(one)}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}

export function DraftForm({ draft, name, nodes, hasImage, onChange }: DraftFormProps) {
  const t = useText();
  const { kind, replicas, image } = draft;
  const choices = constraintChoices(draft, name, nodes);
  return (
    <div className={`${controls.paper} ${css.form}`}>
      <div className={css.row}>
        <h3>
          {kind} <code>{name}</code>
        </h3>
        {kind === 'Deployment' && (
          <div className={css.replicas}>
            <IconButton
              icon={Minus}
              look="plain"
              label={t('hands.fewer')}
              disabled={replicas <= 1}
              onClick={() => onChange({ replicas: replicas - 1 })}
            />
            ×{replicas}
            <IconButton
              icon={Plus}
              look="plain"
              label={t('hands.more')}
              disabled={replicas >= REPLICAS_MAX}
              onClick={() => onChange({ replicas: replicas + 1 })}
            />
          </div>
        )}
        {hasImage && (
          <label>
            {t('hands.image')}
            <select value={image} onChange={({ target }) => onChange({ image: target.value })}>
              {[...IMAGES, brokenImage(IMAGES[0])].map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </label>
        )}
      </div>
      <SizeGrid draft={draft} name={name} node={largestOf(nodes)} onChange={onChange} />
      <div className={css.constraints}>
        {CONSTRAINTS.map((id) => (
          <ConstraintField key={id} id={id} value={draft[id]} choices={choices[id]} onChange={onChange} />
        ))}
      </div>
    </div>
  );
}
