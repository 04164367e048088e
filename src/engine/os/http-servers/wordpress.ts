/** A WordPress that is not installed yet: it reports whether it can log in to its database. */
import type { Site } from '../../wires/program.ts';
import { answerFixed } from './test-servers.ts';
import { type SiteAnswer, siteAnswerOf, type SiteRequest } from './types.ts';

const page = (asked: SiteRequest, code: number, title: string, text = '') =>
  answerFixed(
    asked,
    code,
    `<!DOCTYPE html>\n<title>WordPress</title>\n<h1>${title}</h1>\n${text}`,
    'text/html',
  );

/** Every page redirects to the one that continues the setup. */
function setupPage(asked: SiteRequest, path: string, title: string): SiteAnswer {
  if (asked.request.path.startsWith(path))
    return page(asked, 200, title, '<p>Kube Orrery does not simulate WordPress beyond this page.</p>\n');
  return siteAnswerOf(
    302,
    [
      ['Location', `http://${asked.request.host}${path}`],
      ['Content-Length', '0'],
    ],
    '',
  );
}

export function answerWordPress(
  { database }: Extract<Site, { kind: 'wordpress' }>,
  asked: SiteRequest,
): SiteAnswer {
  if (/\.(?:html|txt|css|js|png|gif|svg)(?:\?|$)/.test(asked.request.path))
    return page(asked, 200, 'WordPress');
  if (database === undefined)
    return setupPage(asked, '/wp-admin/setup-config.php', 'Setup Configuration File');
  return { kind: 'log-in', database };
}

export const answerAfterLogin = (asked: SiteRequest, isLoggedIn: boolean): SiteAnswer =>
  isLoggedIn
    ? setupPage(asked, '/wp-admin/install.php', 'Installation')
    : page(asked, 500, 'Error establishing a database connection');
