import { type FormEvent, lazy, Suspense, useState } from 'react';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { PROMQL_EXAMPLES } from './examples.ts';
import css from './metrics.module.css';

const PromqlEditor = lazy(async () => ({ default: (await import('./promql-editor.tsx')).PromqlEditor }));

interface QueryFormProps {
  readonly query: string;
  readonly onQuery: (query: string) => void;
}

/** Where an expression is written, or chosen from those that teach. */
export function PromqlQueryForm({ query, onQuery }: QueryFormProps) {
  const t = useText();
  const [text, setText] = useState(query);
  const show = () => onQuery(text.trim());
  const submit = (event: FormEvent) => {
    event.preventDefault();
    show();
  };
  return (
    <form className={css.form} onSubmit={submit}>
      <Suspense fallback={<div className={css.query}>{text}</div>}>
        <PromqlEditor label={t('metrics.expression')} text={text} onChange={setText} onSubmit={show} />
      </Suspense>
      <Button type="submit" size="small">
        {t('metrics.run')}
      </Button>
      <select
        className={css.examples}
        aria-label={t('metrics.examples')}
        value=""
        onChange={(event) => onQuery(event.currentTarget.value)}
      >
        <option value="" disabled>
          {t('metrics.examples')}
        </option>
        {PROMQL_EXAMPLES.map((example) => (
          <option key={example.query} value={example.query}>
            {t(example.why)}: {example.query}
          </option>
        ))}
      </select>
    </form>
  );
}
