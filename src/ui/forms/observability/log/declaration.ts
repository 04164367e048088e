import { declareForm, type ReadingOf } from '../../declare.ts';
import { addonsAt } from '../../parts/panels.ts';

export const declaration = declareForm({
  name: 'log',
  place: 'logs',
  summary: "The Pod's first line on its way to Elasticsearch. `with:members` opens Elasticsearch.",
  appliesTo: ['pods/*'],
  alsoDraws: '`kubectl`',
  options: [
    'hide:output',
    'with:members',
    'reached:stdout',
    'reached:file',
    'reached:filebeat',
    'reached:logstash',
    'reached:shard',
    'reached:search',
  ],
  keyFor: (selection) => selection.pod && addonsAt(selection, 'log-agent').length > 0 && selection.key,
});

export type Reading = ReadingOf<typeof declaration>;
