/** The fields of the built-in kinds, as `kubectl explain` has them. */
import { useEffect, useState } from 'react';
import { apiVersionOf } from '../../../kube/json/value.ts';
import type { Descriptions } from '../../../kube/kinds/descriptions.ts';
import { resources } from '../../../kube/kinds/kinds.ts';
import {
  type Schema,
  type SchemaField,
  type SchemaType,
  schemaOf,
  schemaOfKind,
} from '../../../kube/kinds/schema.ts';
import { useText } from '../../kit/i18n.ts';
import { schemaTypeLabel } from '../../widgets/manifest/schema-path.ts';
import css from './api-reference.module.css';

type Types = Descriptions['types'];

const KINDS = resources
  .flatMap(({ group, version, kind, singular }) => {
    const apiVersion = apiVersionOf(group, version);
    const schema = schemaOfKind(apiVersion, kind);
    return schema === undefined ? [] : [{ label: `${kind} (${apiVersion})`, singular, schema }];
  })
  .toSorted((a, b) => a.label.localeCompare(b.label, 'en'));

/** The worker fetches the same file. Without it, fields have only their names and types. */
function useDescriptions(url: string | null): Types {
  const [types, setTypes] = useState<Types>({});
  useEffect(() => {
    if (url === null) return;
    fetch(url)
      .then((response) => response.json() as Promise<Descriptions>)
      .then((descriptions) => setTypes(descriptions.types))
      .catch(() => undefined);
  }, [url]);
  return types;
}

function schemaIn(type: SchemaType): Schema | undefined {
  if (type.is === 'ref') return schemaOf(type.name);
  return 'of' in type ? schemaIn(type.of) : undefined;
}

export function ApiReference({ descriptionsUrl }: { readonly descriptionsUrl: string | null }) {
  const t = useText();
  const types = useDescriptions(descriptionsUrl);
  const [label, setLabel] = useState('Pod (v1)');
  const kind = KINDS.find((one) => one.label === label);
  return (
    <div className={css.reference}>
      <header>
        <select
          aria-label={t('lab.reference.kind')}
          value={label}
          onChange={(event) => setLabel(event.target.value)}
        >
          {KINDS.map((one) => (
            <option key={one.label}>{one.label}</option>
          ))}
        </select>
        <code>{`kubectl explain ${kind?.singular ?? ''}`}</code>
      </header>
      {kind !== undefined && <Fields key={label} schema={kind.schema} types={types} />}
    </div>
  );
}

function Fields({ schema, types }: { readonly schema: Schema; readonly types: Types }) {
  return (
    <div className={css.fields}>
      {[...schema.fields.values()].map((field) => (
        <Field
          key={field.name}
          field={field}
          text={types[schema.name]?.fields[field.name] ?? ''}
          types={types}
        />
      ))}
    </div>
  );
}

interface FieldProps {
  readonly field: SchemaField;
  readonly text: string;
  readonly types: Types;
}

/** Its own fields render only when it is open, because schemas can be recursive. */
function Field({ field, text, types }: FieldProps) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const inner = schemaIn(field.type);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <code>{field.name}</code> <span>{schemaTypeLabel(field.type)}</span>{' '}
        {field.isRequired && <b>{t('lab.reference.required')}</b>}
      </summary>
      {isOpen && text !== '' && <p lang="en">{text}</p>}
      {isOpen && inner !== undefined && <Fields schema={inner} types={types} />}
    </details>
  );
}
