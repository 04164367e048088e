/** `normalizeText` for YAML. It is a file of its own so that other text does not need the YAML library. */
import { CST, Lexer, parseAllDocuments } from 'yaml';
import { hasLookalikes, normalizeLines, normalizeText, shellLiterals, type Span } from './user-text.ts';
import { tooDeepLineOf } from './yaml-nesting.ts';

/**
 * Repairs YAML that a web page indented or separated with no-break spaces. Quoted values and the text of block
 * scalars never change, and neither does valid YAML that has such spaces only inside its values.
 */
export function normalizeYaml(raw: string): string {
  const text = normalizeLines(raw);
  if (!hasLookalikes(text)) return text;
  const repaired = normalizeText(text, literals);
  if (!isValid(text)) return repaired;
  // `name:<no-break space>web` is valid, too: it is one string.
  const isSyntaxAffected = normalizeText(text, valuesAndComments) !== text;
  return isSyntaxAffected && isValid(repaired) ? repaired : text;
}

const isValid = (text: string): boolean =>
  tooDeepLineOf(text) === undefined &&
  parseAllDocuments(text, { uniqueKeys: false, prettyErrors: false, logLevel: 'silent' }).every(
    ({ errors }) => errors.length === 0,
  );

interface Token {
  readonly kind: 'plain' | 'quoted' | 'block' | 'comment';
  readonly at: number;
  readonly source: string;
}

const MARKERS: ReadonlySet<string> = new Set([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR]);

function* tokensOf(text: string): Iterable<Token> {
  let at = 0;
  let isScalar = false;
  let isBlock = false;
  for (const source of new Lexer().lex(text)) {
    const type = isScalar ? null : CST.tokenType(source);
    if (isScalar) yield { kind: isBlock ? 'block' : 'plain', at, source };
    else if (type === 'comment') yield { kind: 'comment', at, source };
    else if (type?.endsWith('quoted-scalar') === true) yield { kind: 'quoted', at, source };
    isBlock = type === 'block-scalar-header' || (isBlock && !isScalar);
    isScalar = source === CST.SCALAR;
    if (!MARKERS.has(source)) at += source.length;
  }
}

function* valuesAndComments(text: string): Iterable<Span> {
  for (const { kind, at, source } of tokensOf(text))
    yield [kind === 'block' ? at - 1 : at, at + source.length];
}

function* literals(text: string): Iterable<Span> {
  for (const { kind, at, source } of tokensOf(text)) {
    if (kind === 'quoted') yield [at, at + source.length];
    if (kind !== 'plain' && kind !== 'block') continue;
    // A plain value may be a command line with quotes of its own.
    for (const [after, before] of kind === 'plain' ? shellLiterals(source) : blockText(source))
      yield [at + after, at + before];
  }
}

/** The lines of a block scalar without their common indentation. */
function* blockText(source: string): Iterable<Span> {
  const lines = [...source.matchAll(/^( *)[^ \n].*/gm)];
  const indent = lines.reduce((least, [, spaces = '']) => Math.min(least, spaces.length), source.length);
  for (const { 0: line, index } of lines) yield [index + indent - 1, index + line.length + 1];
}
