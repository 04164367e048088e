import type { TranslatableText } from '../../kit/i18n.ts';
import { useText } from '../../kit/i18n.ts';

/** A translated text whose backticks mark code. It is never parsed as HTML. */
export function CodeText({ text }: { readonly text: TranslatableText }) {
  const pieces = useText()
    .say(text)
    .split(/`([^`]*)`/);
  return pieces.map((piece, i) => (i % 2 === 0 ? piece : <code key={i}>{piece}</code>));
}
