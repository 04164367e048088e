import { createHash } from 'node:crypto';

/** What the page that opens from a folder is made of. */
export interface OfflineParts {
  /** The project's index.html. */
  readonly html: string;
  /** The early script, the page's program and the engine's, each one classic script. */
  readonly early: string;
  readonly page: string;
  readonly engine: string;
  readonly style: string;
  /** An SVG. */
  readonly icon: string;
}

/** Seen where not even the early script runs. */
const STILL = `<p>Kube Orrery has not started. This browser is too old, or it is only showing a preview: unpack the zip, then open index.html in a
          current Chrome, Edge, Firefox or Safari.</p>
        <p lang="zh-CN">Kube Orrery 未能启动。可能是浏览器版本太旧，或者这里只是文件预览：请先解压 zip，再用新版 Chrome、Edge、Firefox 或 Safari 打开 index.html。</p>`;

/**
 * One file that holds everything: browsers open a file by a double click, but let it load modules, workers and fonts from beside it only here and there.
 * It may run its own scripts and nothing else, and ask nobody for anything. Throws when index.html has changed so that a place is not found in it.
 */
export function offlinePage({ html, early, page, engine, style, icon }: OfflineParts): string {
  const earlyScript = asElement(early);
  const script = asElement(page);
  const policy = [
    "default-src 'none'",
    `script-src ${hashSourceOf(earlyScript)} ${hashSourceOf(script)} 'wasm-unsafe-eval'`,
    "style-src 'unsafe-inline'",
    'img-src data: blob:',
    'font-src data:',
    'worker-src blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  const places: readonly (readonly [RegExp, string])[] = [
    [
      /(?<=<meta charset="utf-8" \/>)/,
      `\n    <meta http-equiv="Content-Security-Policy" content="${policy}" />`,
    ],
    [/(?<=<link rel="icon" href=")[^"]+/, `data:image/svg+xml,${encodeURIComponent(icon)}`],
    [/ *<link rel="apple-touch-icon"[^>]*>\n/, ''],
    [/ *<link rel="manifest"[^>]*>\n/, ''],
    [/(?<=<div id="start-notice">).*?(?=<\/div>)/s, STILL],
    [/(?<=<\/title>)/, `\n    <script>${earlyScript}</script>`],
    [/(?=<\/head>)/, `<style>${style.replaceAll('</style', String.raw`\3C/style`)}</style>\n  `],
    [
      /<script type="module" src="[^"]+"><\/script>/,
      `<script type="text/plain" id="engine">${asElement(engine)}</script>\n    <script>${script}</script>`,
    ],
  ];
  return places.reduce((text, [place, part]) => {
    if (!place.test(text)) throw new Error(`index.html has no place for ${place.source}`);
    return text.replace(place, () => part);
  }, html);
}

const hashSourceOf = (script: string): string =>
  `'sha256-${createHash('sha256').update(script).digest('base64')}'`;

/** A program as the text of an element. Only strings hold what would end that or begin a comment, and there the sign has another name. */
function asElement(program: string): string {
  if (/[\0\r]/.test(program))
    throw new Error('a browser would read this program differently from what is written');
  return program.replaceAll(/<(?=\/script|!--)/gi, String.raw`\x3C`);
}
