/** `/metrics`: the series that a server can count from what it holds at this instant. Of totals since its start there are those of requests; histograms are not kept. */
import { resources } from '../../../kube/kinds/kinds.ts';
import { totalsByLabels } from './request-totals.ts';
import type { Draft } from './types.ts';

type Labels = Readonly<Record<string, string>>;

function series(name: string, labels: Labels, value: number): string {
  const pairs = Object.entries(labels).map(([key, word]) => `${key}=${JSON.stringify(word)}`);
  return `${name}{${pairs.join(',')}} ${value}`;
}

function gauge(name: string, stability: 'ALPHA' | 'BETA' | 'STABLE', lines: readonly string[]): string {
  return [`# HELP ${name} [${stability}]`, `# TYPE ${name} gauge`, ...lines, ''].join('\n');
}

/** Requests of each priority level as a table: the seats taken, and who waits for one. Models flowcontrol/controller_debug.go. */
export function queuesText({ seats, queued }: Draft): string {
  const rows = [...seats.keys()].map((level) => [
    level,
    String(queued.get(level)?.length ?? 0),
    String(seats.get(level) ?? 0),
  ]);
  return [['PriorityLevelName', 'PendingRequests', 'ExecutingRequests'], ...rows]
    .map((cells) => `${cells.map((cell) => `${cell},`.padEnd(20)).join('')}\n`)
    .join('');
}

/** The text in Prometheus' exposition format. */
export function metricsText({ caches, seats, queued, totals }: Draft): string {
  const known = [...caches.values()].filter(({ phase }) => phase === 'ready');
  const named = known.map((cache) => {
    const { group = '', plural = cache.prefix } =
      resources.find(({ etcdPrefix }) => etcdPrefix === cache.prefix) ?? {};
    return { cache, labels: { group, resource: plural } };
  });
  const requests = totalsByLabels(totals);
  const levels = [...seats.keys()].map((level) => [level, seats.get(level) ?? 0] as const);
  return [
    gauge(
      'apiserver_flowcontrol_current_executing_seats',
      'BETA',
      levels.map(([level, taken]) =>
        series('apiserver_flowcontrol_current_executing_seats', { priority_level: level }, taken),
      ),
    ),
    gauge(
      'apiserver_flowcontrol_current_inqueue_requests',
      'BETA',
      levels.map(([level]) =>
        series(
          'apiserver_flowcontrol_current_inqueue_requests',
          { priority_level: level },
          queued.get(level)?.length ?? 0,
        ),
      ),
    ),
    gauge(
      'apiserver_longrunning_requests',
      'STABLE',
      named
        .filter(({ cache }) => cache.watchers.size > 0)
        .map(({ cache, labels }) =>
          series('apiserver_longrunning_requests', { ...labels, verb: 'WATCH' }, cache.watchers.size),
        ),
    ),
    gauge(
      'apiserver_resource_objects',
      'ALPHA',
      named.map(({ cache, labels }) => series('apiserver_resource_objects', labels, cache.objects.size)),
    ),
    ...(requests.size === 0
      ? []
      : ['# HELP apiserver_request_total [STABLE]\n# TYPE apiserver_request_total counter\n']),
    ...Array.from(requests, ([labels, count]) => `apiserver_request_total{${labels}} ${count}\n`).sort(),
  ].join('');
}
