/** Servers that say who was asked, and what: images for trying out Services. */
import { parseQuery, splitTarget } from '../../../base/go/url.ts';
import { utf8Size } from '../../../base/encoding/utf8.ts';
import { timeText } from '../../../kube/notation/time.ts';
import type { Site } from '../../wires/program.ts';
import { httpDate } from './http-text.ts';
import { type SiteRequest, siteAnswerOf, headerOf, type SiteAnswer } from './types.ts';

function plain(
  { clock }: SiteRequest,
  code: number,
  body: string,
  type = 'text/plain; charset=utf-8',
): SiteAnswer {
  return siteAnswerOf(
    code,
    [
      ['Date', httpDate(clock)],
      ['Content-Length', String(utf8Size(body))],
      ['Content-Type', type],
    ],
    body,
  );
}

/** agnhost netexec, serve-hostname. Models test/images/agnhost. */
export function answerAgnhost(command: string, asked: SiteRequest): SiteAnswer {
  const { request, client, hostname, clock } = asked;
  if (command === 'serve-hostname') return plain(asked, 200, hostname);
  const [path, search] = splitTarget(request.path);
  const query = new Map(parseQuery(search));
  switch (path.toLowerCase()) {
    case '/':
      return plain(
        asked,
        200,
        `NOW: ${timeText(clock.nowUs, clock.epochSeconds).replace('T', ' ').replace('Z', '')} +0000 UTC`,
      );
    case '/hostname':
      return plain(asked, 200, hostname);
    case '/clientip':
      return plain(asked, 200, `${client.address}:${client.port}`);
    case '/echo':
      return plain(asked, Number(query.get('code')) || 200, query.get('msg') ?? '');
    case '/header':
      return plain(asked, 200, headerOf(request.headers, query.get('key') ?? '') ?? '');
    case '/healthz':
      return plain(asked, 200, '');
    default:
      return plain(asked, 404, '404 page not found\n');
  }
}

/** ealen/echo-server. Variables of its container are left out of what it says. */
export function answerEcho(asked: SiteRequest): SiteAnswer {
  const { request, client, hostname } = asked;
  const query = Object.fromEntries(parseQuery(splitTarget(request.path)[1]));
  const path = request.path.split('?', 1)[0] ?? '/';
  const headers = [
    ['host', request.host],
    ...request.headers.map(([name, value]) => [name.toLowerCase(), value]),
  ];
  const body = {
    host: { hostname, ip: `::ffff:${client.address}`, ips: [] },
    http: { method: request.method, baseUrl: '', originalUrl: request.path, protocol: 'http' },
    request: {
      params: { 0: path },
      query,
      cookies: {},
      body: request.body === '' ? {} : request.body,
      headers: Object.fromEntries(headers) as Readonly<Record<string, string>>,
    },
    environment: { HOSTNAME: hostname },
  };
  return plain(
    asked,
    Number(query['echo_code']) || 200,
    JSON.stringify(body),
    'application/json; charset=utf-8',
  );
}

export function answerFixed(asked: SiteRequest, code: number, body: string, type?: string): SiteAnswer {
  return plain(asked, code, body, type);
}

function shopMetrics({ responses = [] }: SiteRequest): string {
  const samples = [...responses].map(([code, count]) => `http_requests_total{code="${code}"} ${count}\n`);
  return `# TYPE http_requests_total counter\n${samples.join('')}`;
}

/** A service of the shop. Only `/healthz` and `/metrics` are answered without calling its dependencies. */
export function answerShop(
  { service, asks, database }: Extract<Site, { kind: 'shop' }>,
  asked: SiteRequest,
): SiteAnswer {
  if (asked.request.path === '/healthz') return plain(asked, 200, 'ok\n');
  if (asked.request.path === '/metrics') return plain(asked, 200, shopMetrics(asked));
  if (asks.length > 0 || database) return { kind: 'gather', service, asks, database };
  return plain(asked, 200, `${JSON.stringify({ service, host: asked.hostname })}\n`, 'application/json');
}

/** What became of the services that it asked. The first that did not answer is to blame. */
export function answerAggregated(
  service: string,
  found: readonly { readonly name: string; readonly text: string; readonly error: string }[],
  asked: SiteRequest,
): SiteAnswer {
  const failed = found.find(({ error }) => error !== '');
  if (failed)
    return plain(
      asked,
      502,
      `${JSON.stringify({ service, error: `${failed.name}: ${failed.error}` })}\n`,
      'application/json',
    );
  const others = found.map(({ name, text }) => `${JSON.stringify(name)}:${text.trim()}`);
  const own = JSON.stringify({ service, host: asked.hostname }).slice(0, -1);
  return plain(asked, 200, `${[own, ...others].join(',')}}\n`, 'application/json');
}
