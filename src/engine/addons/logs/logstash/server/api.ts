/** The node's own API at port 9600: who it is, and what it has done. Models logstash-core/lib/logstash/api. */
import type { WebRequest, WebResponse } from '../../../../wires/web.ts';
import { VERSION } from './lifecycle.ts';
import type { LogstashState } from './types.ts';

const json = (value: object, code = 200): WebResponse => ({
  code,
  headers: [['Content-Type', 'application/json']],
  body: JSON.stringify(value, null, 2),
});

export function answerApi(state: LogstashState, { path }: WebRequest, host: string): WebResponse {
  const { counts, settings, queue, failure } = state;
  const own = {
    host,
    version: VERSION,
    http_address: '0.0.0.0:9600',
    status: failure === '' ? 'green' : 'yellow',
    pipeline: { workers: settings.workerCount, batch_size: settings.batchMax },
  };
  const [place = ''] = path.split('?');
  if (place === '/') return json(own);
  if (place === '/_node/stats' || place.startsWith('/_node/stats/')) {
    const events = { in: counts.in, filtered: counts.out + counts.dropped, out: counts.out };
    const main = {
      events,
      queue: { type: 'memory', events_count: queue.size },
      reloads: { last_error: failure || null },
    };
    return json({ ...own, events, pipelines: { main } });
  }
  return json({ path: place, status: 404, error: { message: 'Not Found' } }, 404);
}
