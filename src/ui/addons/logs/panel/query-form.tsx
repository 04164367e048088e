import { Search as SearchIcon } from 'lucide-react';
import { type FormEvent, useId, useState } from 'react';
import type { LogsAnswer } from '../../../../protocol/addons/logs.ts';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import css from './logs.module.css';
import { KQL_EXAMPLES } from './examples.ts';
import type { LogSearch } from './use-logs.ts';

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

/** Where a query is written in either language, or chosen from those that teach; below it what is wrong and where. */
export function LogQueryForm({ search, problem, onSearch }: QueryFormProps) {
  const t = useText();
  const hint = useId();
  const [query, setQuery] = useState(search.query);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSearch({ ...search, query: query.trim() });
  };
  return (
    <form className={css.form} onSubmit={submit}>
      <span className={css.box}>
        <input
          className={css.query}
          aria-label={t('discover.query')}
          aria-invalid={problem !== null}
          aria-describedby={problem === null ? undefined : hint}
          placeholder={t('discover.query')}
          value={query}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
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
      <select
        className={css.examples}
        aria-label={t('discover.examples')}
        value=""
        onChange={(event) => onSearch({ query: event.currentTarget.value, language: 'kql' })}
      >
        <option value="" disabled>
          {t('discover.examples')}
        </option>
        {KQL_EXAMPLES.map((example) => (
          <option key={example.query} value={example.query}>
            {t(example.why)}: {example.query}
          </option>
        ))}
      </select>
    </form>
  );
}
