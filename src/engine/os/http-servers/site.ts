/** What a server answers to HTTP: the same for the program that serves, and for a probe that only wants to know. */
import type { Site } from '../../wires/program.ts';
import type { WebResponse } from '../../wires/web.ts';
import { answerFiles, filesLogLine } from './file-servers.ts';
import { answerNginx, nginxLogLine } from './nginx.ts';
import { answerAgnhost, answerEcho, answerFixed, answerShop } from './test-servers.ts';
import type { SiteRequest, SiteAnswer } from './types.ts';

export function answerSite(site: Site, asked: SiteRequest): SiteAnswer {
  switch (site.kind) {
    case 'files':
      return answerFiles(site, asked);
    case 'nginx':
      return answerNginx(site, asked);
    case 'fixed':
      return answerFixed(asked, site.code, site.body, site.type);
    case 'agnhost':
      return answerAgnhost(site.command, asked);
    case 'echo':
      return answerEcho(asked);
    case 'shop':
      return answerShop(site.service, site.asks, asked);
    case 'redis':
    case 'other':
      return { kind: 'close' };
  }
}

/** What the server writes of a request to its log; null: it hung up. */
export function logLineOf(site: Site, asked: SiteRequest, response: WebResponse | null): string | undefined {
  if (site.kind === 'nginx') return nginxLogLine(asked, response);
  if (response === null) return undefined;
  if (site.kind === 'files') return filesLogLine(site, asked, response);
  if (site.kind !== 'shop') return undefined;
  return `${asked.request.method} ${asked.request.path} ${response.code} ${asked.client.address}`;
}
