/**
 * Shows what a container served, which is untrusted. Three layers keep it inert: the empty `sandbox` forbids
 * scripts, forms and leaving the frame; the CSP forbids loading anything; and DOMPurify removes what could
 * connect despite both, such as `<link rel="preconnect">` and links within the frame.
 */
import DOMPurify, { type Config } from 'dompurify';
import { useMemo } from 'react';
import css from './browser.module.css';

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'";
const HEAD = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><base target="_blank">`;
/** A page written for a full window must fit a small pane. */
const STYLE =
  '<style>html{zoom:.8}body{max-width:calc(100% - 24px)!important;overflow-wrap:anywhere}pre{white-space:pre-wrap}</style>';

const SANITIZER: Config = {
  WHOLE_DOCUMENT: true,
  FORBID_TAGS: ['template'],
  FORBID_ATTR: ['href', 'xlink:href', 'action'],
  // Style sheets select custom elements and IDs such as `title`. Neither can do harm without scripts.
  CUSTOM_ELEMENT_HANDLING: { tagNameCheck: /-/ },
  SANITIZE_DOM: false,
};

function inertHtmlOf(body: string, isHtml: boolean): string {
  const html = isHtml ? body : `<pre>${body.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</pre>`;
  return HEAD + STYLE + DOMPurify.sanitize(html, SANITIZER);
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
