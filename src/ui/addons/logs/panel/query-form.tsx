import { Search as SearchIcon } from 'lucide-react';
import { useId, useState } from 'react';
import type { LogsAnswer } from '../../../../protocol/addons/logs.ts';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import css from './logs.module.css';
import { KQL_EXAMPLES } from './examples.ts';
import type { LogSearch } from './use-logs.ts';
import { QUERY_INPUT_CLASS, QueryForm } from '../../../widgets/server-query/query-panel.tsx';

interface QueryFormProps {
  readonly search: LogSearch;
  /** What is wrong with the query that was asked. */
  readonly problem: LogsAnswer['problem'];
  readonly onSearch: (search: LogSearch) => void;
}

const LANGUAGES = [
  { id: 'kql', label: 'KQL' },
  { id: 'lucene', label: 'Lucene' },
] as const;

/** The KQL or Lucene input. A syntax error is shown below it, with its position marked. */
export function LogQueryForm({ search, problem, onSearch }: QueryFormProps) {
  const t = useText();
  const hint = useId();
  const [query, setQuery] = useState(search.query);
  return (
    <QueryForm
      onSubmit={() => onSearch({ ...search, query: query.trim() })}
      examplesLabel={t('discover.examples')}
      examples={KQL_EXAMPLES}
      onExample={(example) => onSearch({ query: example, language: 'kql' })}
    >
      <span className={css.box}>
        <input
          className={QUERY_INPUT_CLASS}
          aria-label={t('discover.query')}
          aria-invalid={problem !== null}
          aria-describedby={problem === null ? undefined : hint}
          placeholder={t('discover.query')}
          value={query}
          {...LITERAL_INPUT}
          onChange={(event) => setQuery(event.currentTarget.value)}
        />
        {problem !== null && query === search.query && (
          <span id={hint} className={css.problem} role="alert">
            <code aria-hidden>
              {query.slice(0, problem.at)}
              <mark>{query.slice(problem.at) || ' '}</mark>
            </code>
            {t.say(problem.text)}
          </span>
        )}
      </span>
      <SegmentedControl
        small
        label={t('discover.language')}
        value={search.language}
        onChange={(language) => onSearch({ query: query.trim(), language })}
        options={LANGUAGES}
      />
      <IconButton type="submit" icon={SearchIcon} label={t('discover.search')} />
    </QueryForm>
  );
}
