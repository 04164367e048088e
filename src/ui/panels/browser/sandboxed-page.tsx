/**
 * Shows what a container served, which is untrusted. Three layers keep it inert: the empty `sandbox` forbids
 * scripts, forms and leaving the frame; the CSP forbids loading anything; and the elements that could connect
 * despite both, such as `<link rel="preconnect">` and links within the frame, are removed.
 */
import { useMemo } from 'react';
import css from './browser.module.css';

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'";
const HEAD = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><base target="_blank">`;
/** A page written for a full window must fit a small pane. */
const STYLE =
  '<style>html{zoom:.8}body{max-width:calc(100% - 24px)!important;overflow-wrap:anywhere}pre{white-space:pre-wrap}</style>';

const REMOVED = 'script, link, meta, base, iframe, frame, object, embed, template, noscript, animate, set';
const LINK_ATTRIBUTES = ['href', 'xlink:href', 'action', 'formaction', 'target', 'ping', 'autofocus'];

function inertHtmlOf(body: string, isHtml: boolean): string {
  const page = new DOMParser().parseFromString(isHtml ? body : '<pre></pre>', 'text/html');
  if (!isHtml) page.querySelector('pre')?.append(body);
  for (const element of page.querySelectorAll(REMOVED)) element.remove();
  for (const element of page.querySelectorAll('*'))
    for (const name of LINK_ATTRIBUTES) element.removeAttribute(name);
  // oxlint-disable-next-line no-restricted-properties -- only read, from a detached document
  return HEAD + STYLE + page.documentElement.outerHTML;
}

interface SandboxedPageProps {
  readonly title: string;
  readonly contentType: string;
  readonly body: string;
}

export function SandboxedPage({ title, contentType, body }: SandboxedPageProps) {
  const html = useMemo(() => inertHtmlOf(body, contentType === 'text/html'), [body, contentType]);
  // A new frame for each page keeps the loads out of the tab's own history.
  return (
    <iframe
      key={html}
      className={css.page}
      title={title}
      sandbox=""
      referrerPolicy="no-referrer"
      srcDoc={html}
    />
  );
}
