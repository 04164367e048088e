/** The iframe HTML that embeds a shared moment in another page. */

const escapeAttribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

/**
 * HTML that shows a shared moment within another page. `allow-scripts` is all that the frame needs; with the other two *Open full page* may open a page of
 * its own, outside of the sandbox.
 */
export function iframeHtml(address: string, title: string): string {
  const source = new URL(address);
  source.searchParams.set('embed', '1');
  return `<iframe title="${escapeAttribute(title)}" src="${escapeAttribute(source.href)}" sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox" width="960" height="600" loading="lazy" style="border: 0; max-width: 100%"></iframe>`;
}
