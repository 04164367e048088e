import { markedCode } from '../../kit/catalog.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { useText } from '../../kit/i18n.ts';

/** A translated text whose backticks mark code. It is never parsed as HTML. */
export function CodeText({ text }: { readonly text: TranslatableText }) {
  const t = useText();
  const marked = markedCode(text.code);
  const pieces = t.say(t.has(marked) ? { ...text, code: marked } : text).split(/`([^`]*)`/);
  return pieces.map((piece, i) => (i % 2 === 0 ? piece : <code key={i}>{piece}</code>));
}
