import { lazy, Suspense, useState } from 'react';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { PROMQL_EXAMPLES } from './examples.ts';
import css from './metrics.module.css';
import { QUERY_INPUT_CLASS, QueryForm } from '../../../widgets/server-query/query-panel.tsx';

const PromqlEditor = lazy(async () => ({ default: (await import('./promql-editor.tsx')).PromqlEditor }));

interface QueryFormProps {
  readonly query: string;
  readonly onQuery: (query: string) => void;
}

/** The PromQL input. The editor loads lazily; until then the query is shown as plain text. */
export function PromqlQueryForm({ query, onQuery }: QueryFormProps) {
  const t = useText();
  const [text, setText] = useState(query);
  const show = () => onQuery(text.trim());
  return (
    <QueryForm
      onSubmit={show}
      examplesLabel={t('metrics.examples')}
      examples={PROMQL_EXAMPLES}
      onExample={onQuery}
    >
      <Suspense fallback={<div className={`${QUERY_INPUT_CLASS} ${css.query}`}>{text}</div>}>
        <PromqlEditor label={t('metrics.expression')} text={text} onChange={setText} onSubmit={show} />
      </Suspense>
      <Button type="submit" size="small">
        {t('metrics.run')}
      </Button>
    </QueryForm>
  );
}
