/** `npm start` builds the manual when somebody first opens it, so that starting costs no time and no download. */
import type { ServerResponse } from 'node:http';
import { TEXTS } from './texts.ts';

/** Resolves to true once the manual's files can be served. Otherwise it has sent a page that says why not. */
export type ManualGate = (response: ServerResponse) => Promise<boolean>;

/** A manual that is up to date is served without the waiting page. */
const PATIENCE_IN_MS = 500;

function sendNotice(response: ServerResponse, state: 'building' | 'failed'): void {
  const texts = Object.entries(TEXTS).map(([locale, t]) => `<p lang="${locale}">${t[state]}</p>`);
  response
    .writeHead(state === 'building' ? 503 : 500, {
      'content-type': 'text/html; charset=utf-8',
      'cache-control': 'no-store',
      ...(state === 'building' && { refresh: '1' }),
    })
    .end(
      `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="dark light">` +
        `<title>${TEXTS.en.title}</title><main style="max-width:34em;margin:15vh auto;padding:0 24px;font:18px/1.6 system-ui">${texts.join('')}</main>`,
    );
}

export function buildOnRequest(build: () => Promise<void>): ManualGate {
  let outcome: Promise<'ready' | 'failed'> | undefined;
  return async (response) => {
    outcome ??= build().then(
      () => 'ready',
      (error: unknown) => {
        console.error(error instanceof Error ? error.message : error);
        return 'failed';
      },
    );
    const patience = new Promise<'building'>((done) => setTimeout(done, PATIENCE_IN_MS, 'building'));
    const state = await Promise.race([outcome, patience]);
    if (state === 'ready') return true;
    if (state === 'failed') outcome = undefined;
    sendNotice(response, state);
    return false;
  };
}
