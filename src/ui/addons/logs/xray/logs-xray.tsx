import './texts.ts';
import { useText } from '../../../kit/i18n.ts';
import { insideAboutOf } from '../../../session/canvas.ts';
import { useRosterEntry, useSessionState } from '../../../session/hooks.ts';
import { useXrayView, XrayViewSwitch } from '../../../inside/frame/view-switch.tsx';
import { GenericXray } from '../../../inside/generic/generic-xray.tsx';
import { ElasticsearchXray } from '../elasticsearch/elasticsearch-xray.tsx';
import { LineView } from './line-view.tsx';
import { SearchView } from './search-view.tsx';

const SHIPPER_VIEWS = ['line', 'search', 'shards', 'details'] as const;
const ELASTICSEARCH_VIEWS = ['shards', 'line', 'search', 'details'] as const;

/** The X-ray of Filebeat, Logstash and Elasticsearch. */
export function LogsXray({ part }: { readonly part: string }) {
  const t = useText();
  const views = useRosterEntry(part)?.kind === 'elasticsearch' ? ELASTICSEARCH_VIEWS : SHIPPER_VIEWS;
  const view = useXrayView(views);
  const about = useSessionState(insideAboutOf);
  return (
    <>
      <XrayViewSwitch views={views} labelOf={(id) => t(`logLine.view.${id}`)} clearsAbout />
      {view === 'line' && <LineView about={about} />}
      {view === 'search' && <SearchView query={about} />}
      {view === 'shards' && <ElasticsearchXray part={part} />}
      {view === 'details' && <GenericXray part={part} />}
    </>
  );
}
