/** Finds and reads the repository's Markdown files. All paths are relative to the root and use slashes. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

export const ROOT = join(import.meta.dirname, '../..');

const BUILD_OUTPUT = /^(node_modules|dist|test-results|playwright-report|\.(?!github$).*)$/;
const CODE = /^ *```[\s\S]*?^ *```|`[^`\n]+`/gm;

export const readMarkdown = (file: string): string =>
  readFileSync(join(ROOT, file), 'utf8').replaceAll('\r\n', '\n');

export function markdownFiles(folder = ''): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory()) return BUILD_OUTPUT.test(entry.name) ? [] : markdownFiles(path);
      return path.endsWith('.md') ? [path] : [];
    })
    .sort();
}

export const isRelative = (target: string): boolean => !/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(target);

/** The file and the fragment that a relative link in `file` points to. */
export function resolveLink(file: string, target: string): { path: string; fragment: string } {
  const [path = '', fragment = ''] = target.split('#');
  return { path: path === '' ? file : posix.join(posix.dirname(file), path), fragment };
}

/** The targets of all relative links and images, except those in code. */
export function relativeLinksIn(markdown: string): string[] {
  const targets = /(?<=\]\()[^)\s]+|(?<=^\[[^\]]+\]: +)\S+|(?<=\b(?:src|href)=")[^"]+/gm;
  return (markdown.replaceAll(CODE, '').match(targets) ?? []).filter(isRelative);
}

export function inlineCodeIn(markdown: string): string[] {
  return (markdown.match(CODE) ?? []).filter((code) => !code.includes('\n')).map((code) => code.slice(1, -1));
}

/** The fragment that GitHub derives from a heading. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

export function anchorsIn(markdown: string): string[] {
  const prose = markdown.replaceAll(CODE, (code) => (code.includes('\n') ? '' : code));
  return (prose.match(/(?<=^#+ ).*/gm) ?? []).map(anchorOf);
}
