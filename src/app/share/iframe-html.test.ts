import { expect, test } from 'vitest';
import { iframeHtml } from './iframe-html.ts';

test('the line of HTML names its frame, keeps the moment, and holds whatever the sentence says', () => {
  const html = iframeHtml('https://example.test/orrery/?a=1&b=2#v1.abc.123456', 'Pod "a<b" & more');
  expect(html).toContain('title="Pod &quot;a&lt;b&quot; &amp; more"');
  expect(html).toContain('src="https://example.test/orrery/?a=1&amp;b=2&amp;embed=1#v1.abc.123456"');
  expect(html).toContain('sandbox="allow-scripts ');
});
