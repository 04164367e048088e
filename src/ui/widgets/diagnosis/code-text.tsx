import { markedCode } from '../../kit/catalog.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { useText } from '../../kit/i18n.ts';

/** Where code moves to the next line whole, the punctuation after it must not be left on a line of its own. */
const CODE_AND_PUNCTUATION = /(`[^`]*`[.,:;?!)。，、：；？！）]*)/;

interface CodeTextProps {
  readonly text: TranslatableText;
  /** The colour that a name has in the picture. */
  readonly colourOf?: (name: string) => string | undefined;
}

/** A translated text whose backticks mark code. It is never parsed as HTML. */
export function CodeText({ text, colourOf }: CodeTextProps) {
  const t = useText();
  const marked = markedCode(text.code);
  const pieces = t.say(t.has(marked) ? { ...text, code: marked } : text).split(CODE_AND_PUNCTUATION);
  return pieces.map((piece, i) => {
    if (i % 2 === 0) return piece;
    const [, code = '', punctuation] = piece.split('`');
    const colour = colourOf?.(code);
    return (
      <span key={i} data-code>
        <code style={colour ? { color: `color-mix(in srgb, ${colour} 78%, var(--t1))` } : undefined}>
          {code}
        </code>
        {punctuation}
      </span>
    );
  });
}
