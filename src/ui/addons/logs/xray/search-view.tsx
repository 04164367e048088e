import { Search } from 'lucide-react';
import type { FormEvent } from 'react';
import type { LogLine, LogsAnswer } from '../../../../protocol/addons/logs.ts';
import { useText } from '../../../kit/i18n.ts';
import { useSize } from '../../../kit/resize.ts';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { Note, Status } from '../../../widgets/stages/stages.tsx';
import { healthStatus } from '../elasticsearch/health-status.ts';
import { Updating } from '../../../widgets/server-query/query-panel.tsx';
import { useLogs } from '../panel/use-logs.ts';
import css from './logs-xray.module.css';

const HOUR_IN_US = 3_600_000_000;
/** Matches `.hits tr` in the style sheet. */
const ROW_IN_PX = 34;

const rowsIn = (box: DOMRectReadOnly): number => Math.max(1, Math.floor(box.height / ROW_IN_PX) - 1);

const fieldOf = ({ fields }: LogLine, wanted: string): string =>
  fields.find(([name]) => name === wanted)?.[1] ?? '';

/** A KQL query over the whole run, with as many of the newest hits as fit. */
export function SearchView({ query }: { readonly query: string }) {
  const t = useText();
  const session = useSession();
  const widthUs = useSessionState(({ playheadUs }) => (Math.floor(playheadUs / HOUR_IN_US) + 1) * HOUR_IN_US);
  const { now, isOutdated } = useLogs({ query, language: 'kql' }, { startUs: 0, widthUs, stepInUs: widthUs });
  const { ref, size: rowCount } = useSize<HTMLDivElement, number>(6, rowsIn);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    setInside(session, { about: event.currentTarget.querySelector('input')?.value.trim() ?? '' });
  };
  return (
    <div className={css.search}>
      <Updating isOutdated={isOutdated} />
      <form className={css.searchBox} data-subject="query" onSubmit={submit}>
        <Search aria-hidden />
        <input
          key={query}
          defaultValue={query}
          aria-label={t('discover.query')}
          placeholder={t('discover.query')}
          {...LITERAL_INPUT}
        />
      </form>
      <div className={css.summary} data-subject="hit-count" role="status">
        {now && (
          <>
            <b>{t('logLine.hits', { n: now.total })}</b>
            <Status status={healthStatus(now.health)}>{t(`discover.health.${now.health}`)}</Status>
          </>
        )}
      </div>
      <div ref={ref} className={css.hits} data-subject="hits">
        {now ? (
          <Hits answer={now} rowCount={rowCount} />
        ) : (
          <Note>{t(now === null ? 'discover.notRunning' : 'discover.asking')}</Note>
        )}
      </div>
    </div>
  );
}

function Hits({
  answer: { problem, lines, missing },
  rowCount,
}: {
  readonly answer: LogsAnswer;
  readonly rowCount: number;
}) {
  const t = useText();
  if (problem !== null)
    return (
      <p role="alert">
        <Status status="failed">
          {t('logLine.syntax', { n: problem.at + 1, problem: t.say(problem.text) })}
        </Status>
      </p>
    );
  if (lines.length === 0)
    return (
      <p>{missing.length > 0 ? t('discover.lost', { names: missing.join(', ') }) : t('logLine.noHits')}</p>
    );
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">@timestamp</th>
          <th scope="col">kubernetes.pod.name</th>
          <th scope="col">message</th>
        </tr>
      </thead>
      <tbody>
        {lines.slice(0, rowCount).map((line) => (
          <tr key={`${line.index} ${line.id}`}>
            <td>{fieldOf(line, '@timestamp').slice(11, 23)}</td>
            <td title={fieldOf(line, 'kubernetes.pod.name')}>{fieldOf(line, 'kubernetes.pod.name')}</td>
            <td title={line.message}>{line.message}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
