import { markedCode } from '../../kit/catalog.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { useText } from '../../kit/i18n.ts';

/** Where code moves to the next line whole, the punctuation after it must not be left on a line of its own. */
const CODE_AND_PUNCTUATION = /(`[^`]*`[.,:;?!)。，、：；？！）]*)/;

/** A translated text whose backticks mark code. It is never parsed as HTML. */
export function CodeText({ text }: { readonly text: TranslatableText }) {
  const t = useText();
  const marked = markedCode(text.code);
  const pieces = t.say(t.has(marked) ? { ...text, code: marked } : text).split(CODE_AND_PUNCTUATION);
  return pieces.map((piece, i) => {
    if (i % 2 === 0) return piece;
    const [, code, punctuation] = piece.split('`');
    return (
      <span key={i} data-code>
        <code>{code}</code>
        {punctuation}
      </span>
    );
  });
}
