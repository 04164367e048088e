/** The Logs panel: what Elasticsearch holds at the playhead, or a link to a cluster that collects logs. */
import { PackageOpen, Search as SearchIcon } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { LogsAnswer } from '../../../../protocol/addons/logs.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useSession } from '../../../session/hooks.ts';
import { useChartHeight } from '../../../widgets/time-chart/use-chart-height.ts';
import { useTimeWindow } from '../../../widgets/time-chart/use-time-window.ts';
import { replayInWorld } from '../../../session/replay-in-world.ts';
import { ResultSummary } from './result-summary.tsx';
import css from './logs.module.css';
import { FieldList } from './field-list.tsx';
import { Histogram } from './histogram.tsx';
import { LogLineList } from './line-list.tsx';
import { withFilter } from './query-filter.ts';
import { LogQueryForm } from './query-form.tsx';
import { useHasElasticsearch } from './use-has-elasticsearch.ts';
import { type LogResults, type LogSearch, useLogs } from './use-logs.ts';
import { Notice, QueryPanel, TimeRangePicker } from '../../../widgets/server-query/query-panel.tsx';
import '../texts.ts';

const MINUTE_IN_US = 60_000_000;
const RANGES_IN_MINUTES = [1, 5, 15];
/** Lines are what people look for: the histogram leaves them room in a low panel. */
const HISTOGRAM_SHARE = 0.4;
const HISTOGRAM_LEAST = 52;
const HISTOGRAM_MOST = 96;

/** What the world's Elasticsearch has at the playhead; where nobody collects logs, the way to a cluster that does. */
export function LogsPanel() {
  return useHasElasticsearch() ? <LogSearchView /> : <NoLogCollection />;
}

function NoLogCollection() {
  const t = useText();
  const session = useSession();
  return (
    <section className={css.missing} aria-label={t('shell.tab.logs')}>
      <p>{t('discover.missing')}</p>
      <Button icon={PackageOpen} onClick={() => void replayInWorld(session, 'standard+logs')}>
        {t('discover.add')}
      </Button>
    </section>
  );
}

function LogSearchView() {
  const t = useText();
  const [search, setSearch] = useState<LogSearch>({ query: '', language: 'kql' });
  const [minutes, setMinutes] = useState(5);
  const window = useTimeWindow(minutes * MINUTE_IN_US);
  const known = useLogs(search, window);
  const { ref, heightInPx } = useChartHeight();
  const problem = known.now?.problem ?? null;
  const toolbar = (
    <>
      <LogQueryForm
        key={`${search.language} ${search.query}`}
        search={search}
        problem={problem}
        onSearch={setSearch}
      />
      <TimeRangePicker choicesInMinutes={RANGES_IN_MINUTES} minutes={minutes} onChange={setMinutes} />
    </>
  );
  return (
    <QueryPanel
      ref={ref}
      className={css.panel}
      label={t('shell.tab.logs')}
      answerAtUs={known.now?.atUs}
      toolbar={toolbar}
    >
      <Content
        known={known}
        search={search}
        onSearch={setSearch}
        histogram={(answer) => (
          <Histogram
            window={window}
            height={Math.max(HISTOGRAM_LEAST, Math.min(HISTOGRAM_MOST, heightInPx * HISTOGRAM_SHARE))}
            bars={answer.bars}
            later={known.later?.bars ?? []}
          />
        )}
      />
    </QueryPanel>
  );
}

interface ContentProps {
  readonly known: LogResults;
  readonly search: LogSearch;
  readonly onSearch: (search: LogSearch) => void;
  readonly histogram: (answer: LogsAnswer) => ReactNode;
}

function Content({ known: { now }, search, onSearch, histogram }: ContentProps) {
  const t = useText();
  if (now === undefined) return <Notice>{t('discover.asking')}</Notice>;
  if (now === null) return <Notice>{t('discover.notRunning')}</Notice>;
  if (now.problem !== null) return null;
  const narrow = (name: string, value: string, isWanted: boolean) =>
    onSearch({ ...search, query: withFilter(search, name, value, isWanted) });
  return (
    <div className={css.answer}>
      <FieldList fields={now.fields} sampled={now.sampled} onNarrow={narrow} />
      <div className={css.found}>
        <ResultSummary answer={now} />
        {histogram(now)}
        {now.total === 0 ? (
          <Notice>
            <SearchIcon size={14} strokeWidth={1.75} aria-hidden />{' '}
            {t(
              now.documents === 0 && now.missing.length === 0 && now.health !== 'red'
                ? 'discover.empty'
                : 'discover.none',
            )}
          </Notice>
        ) : (
          <LogLineList lines={now.lines} total={now.total} onNarrow={narrow} />
        )}
      </div>
    </div>
  );
}
