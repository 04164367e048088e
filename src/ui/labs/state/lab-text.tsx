/** Renders a lab's texts. They are never parsed as HTML. */
import type { LabText as Blocks, TextBlock } from '../../../labs/format/lab.ts';
import { useText } from '../../kit/i18n.ts';
import css from './lab-text.module.css';

/** It fits on any line, and must not break at a hyphen, as `cp-1` or `-n shop` would. */
const SHORT_NAME = /^.{1,20}$/;

/** One line in which backticks mark code. */
export function LabLine({ text }: { readonly text: string }) {
  return text.split(/`([^`]+)`/).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <code key={i} className={css.code} data-is-name={SHORT_NAME.test(piece)}>
        {piece}
      </code>
    ),
  );
}

/** Code is matched too, so that asterisks in it stay as they are. */
const CODE_OR_BOLD = /(`[^`]+`|\*\*(?![\s*])(?:`[^`]+`|[^`*])+\*\*)/;

/** A line of an author's prose, which can also have bold text. */
function ProseLine({ text }: { readonly text: string }) {
  return text.split(CODE_OR_BOLD).map((piece, i) =>
    i % 2 === 1 && piece.startsWith('**') ? (
      <strong key={i}>
        <LabLine text={piece.slice(2, -2)} />
      </strong>
    ) : (
      <LabLine key={i} text={piece} />
    ),
  );
}

/** Paragraphs, lists and code blocks in the page's language. */
export function LabText({ text }: { readonly text: Blocks }) {
  const { locale } = useText();
  return (
    <div className={css.text}>
      {text[locale].map((block, i) => (
        <Block key={i} block={block} />
      ))}
    </div>
  );
}

function Block({ block }: { readonly block: TextBlock }) {
  if (block.kind === 'list') {
    const items = block.items.map((item, i) => (
      <li key={i}>
        <ProseLine text={item} />
      </li>
    ));
    return block.start === undefined ? <ul>{items}</ul> : <ol start={block.start}>{items}</ol>;
  }
  if (block.kind === 'code') return <pre>{block.text}</pre>;
  return (
    <p>
      <ProseLine text={block.text} />
    </p>
  );
}
