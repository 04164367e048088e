/** A figure's alt text, file name and Markdown. */
import type { Translate } from '../kit/i18n.ts';
import type { Figure } from './figure.ts';
import { plainText } from './plain-text.ts';
import './texts.ts';

const OPENING_LETTERS = 10;
const NAME_WORDS_MAX = 4;
const NAME_LENGTH_MAX = 48;

/** The caption of the step at `index`, or else how the story begins and ends. */
export function altTextOf({ steps, locale }: Figure, index?: number): string {
  const [first = '', last = ''] = [steps[index ?? 0]?.what, steps.at(index ?? -1)?.what];
  // An Outcome's caption may begin with the command's own write.
  const isRepeated = first.slice(0, OPENING_LETTERS) === last.slice(0, OPENING_LETTERS);
  return plainText(isRepeated ? last : [first, last].join(locale === 'en' ? ' ' : ''));
}

/** `kubectl scale deploy/web --replicas=5` gives `scale-deploy-web.svg`, with `suffix` before the dot. */
export function figureFileName(command: string, suffix = ''): string {
  const words = (command.trim().split('\n')[0] ?? '')
    .split(/\s+/)
    .filter((word, i) => !word.startsWith('-') && !(i === 0 && word === 'kubectl'))
    .flatMap(
      (word) =>
        word
          .toLowerCase()
          .match(/[a-z\d]+/g)
          ?.join('-') ?? [],
    );
  const name = words.slice(0, NAME_WORDS_MAX).join('-').slice(0, NAME_LENGTH_MAX) || 'figure';
  return `${[name, suffix].filter(Boolean).join('-')}.svg`;
}

/** Braces and `$` are for the templates and formulas of site generators. */
const markdownText = (text: string): string => plainText(text).replaceAll(/[\\`*_[\]<>|~&${}]/g, '\\$&');

/** Only what would end a link's destination. */
const destination = (url: string): string =>
  url.replaceAll(/[\s()<>\\]/g, (sign) =>
    /[()]/.test(sign) ? `%${sign === '(' ? 28 : 29}` : encodeURIComponent(sign),
  );

/** `path` is a file's, with forward slashes. */
export function imageMarkdown(alt: string, path: string, link: string | undefined): string {
  const image = `![${markdownText(alt)}](${destination(path.split('/').map(encodeURIComponent).join('/'))})`;
  return link === undefined ? image : `[${image}](${destination(link)})`;
}

/** A diagram has no backticks, so it cannot close its fence. */
export function mermaidMarkdown(diagram: string, link: string | undefined, t: Translate): string {
  const block = `\`\`\`mermaid\n${diagram.trimEnd()}\n\`\`\``;
  return link === undefined ? block : `${block}\n\n[${t('figure.play')}](${destination(link)})`;
}
