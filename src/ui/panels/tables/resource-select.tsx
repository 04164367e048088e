/** Selects the resource that the `kubectl get` table lists. */
import { useText } from '../../kit/i18n.ts';
import css from './tables.module.css';

const RESOURCES = ['pods', 'services', 'endpointslices', 'ingresses'] as const;
export type TableResource = (typeof RESOURCES)[number];

interface ResourceChoiceProps {
  readonly value: TableResource;
  readonly onChange: (resource: TableResource) => void;
}

/** What `kubectl get` is asked for. */
export function ResourceSelect({ value, onChange }: ResourceChoiceProps) {
  const t = useText();
  return (
    <select
      className={css.toggle}
      aria-label={t('panels.resource')}
      value={value}
      onChange={(event) => {
        const next = RESOURCES.find((resource) => resource === event.target.value);
        if (next !== undefined) onChange(next);
      }}
    >
      {RESOURCES.map((resource) => (
        <option key={resource}>{resource}</option>
      ))}
    </select>
  );
}
