/** Whether kubectl's reader takes a text for YAML. Models go-yaml v2 parserc.go and the messages of its decode.go. */
import { Scanner, type TokenKind, YamlProblem } from './scanner.ts';

/** A complaint about the next token. The parser counts lines from nought. */
function refuse(scanner: Scanner, message: string, context = 0): never {
  throw new YamlProblem(message, scanner.peek().mark.line || context);
}

/** A node, unless one of these comes, which leaves it empty. */
function nodeUnless(
  scanner: Scanner,
  ends: readonly TokenKind[],
  inBlock: boolean,
  mayBeLoose = false,
): void {
  if (!ends.includes(scanner.peek().kind)) node(scanner, inBlock, mayBeLoose);
}

function blockSequence(scanner: Scanner): void {
  const { line } = scanner.peek().mark;
  scanner.skip();
  while (scanner.peek().kind === 'blockEntry') {
    scanner.skip();
    nodeUnless(scanner, ['blockEntry', 'blockEnd'], true);
  }
  if (scanner.peek().kind !== 'blockEnd') refuse(scanner, "did not find expected '-' indicator", line);
  scanner.skip();
}

/** A list that stands no further in than the key it belongs to. */
function looseSequence(scanner: Scanner): void {
  while (scanner.peek().kind === 'blockEntry') {
    scanner.skip();
    nodeUnless(scanner, ['blockEntry', 'key', 'value', 'blockEnd'], true);
  }
}

const NO_BLOCK_VALUE: readonly TokenKind[] = ['key', 'value', 'blockEnd'];

function blockMapping(scanner: Scanner): void {
  const { line } = scanner.peek().mark;
  scanner.skip();
  while (scanner.peek().kind === 'key') {
    scanner.skip();
    nodeUnless(scanner, NO_BLOCK_VALUE, true, true);
    if (scanner.peek().kind !== 'value') continue;
    scanner.skip();
    nodeUnless(scanner, NO_BLOCK_VALUE, true, true);
  }
  if (scanner.peek().kind !== 'blockEnd') refuse(scanner, 'did not find expected key', line);
  scanner.skip();
}

function flowPair(scanner: Scanner, end: TokenKind): void {
  if (scanner.peek().kind === 'key') {
    scanner.skip();
    nodeUnless(scanner, ['value', 'flowEntry', end], false);
    if (scanner.peek().kind !== 'value') return;
    scanner.skip();
    nodeUnless(scanner, ['flowEntry', end], false);
  } else node(scanner, false, false);
}

function flowCollection(scanner: Scanner, end: TokenKind, bracket: string): void {
  const { line } = scanner.peek().mark;
  scanner.skip();
  for (let isFirst = true; scanner.peek().kind !== end; isFirst = false) {
    if (!isFirst) {
      if (scanner.peek().kind !== 'flowEntry')
        refuse(scanner, `did not find expected ',' or '${bracket}'`, line);
      scanner.skip();
      if (scanner.peek().kind === end) break;
    }
    flowPair(scanner, end);
  }
  scanner.skip();
}

function node(scanner: Scanner, inBlock: boolean, mayBeLoose: boolean): void {
  const { line } = scanner.peek().mark;
  let hasProperties = false;
  while (scanner.peek().kind === 'anchor' || scanner.peek().kind === 'tag') {
    scanner.skip();
    hasProperties = true;
  }
  const { kind } = scanner.peek();
  if (kind === 'scalar' || (kind === 'alias' && !hasProperties)) scanner.skip();
  else if (kind === 'blockEntry' && mayBeLoose) looseSequence(scanner);
  else if (kind === 'flowSeq') flowCollection(scanner, 'flowSeqEnd', ']');
  else if (kind === 'flowMap') flowCollection(scanner, 'flowMapEnd', '}');
  else if (kind === 'blockSeq' && inBlock) blockSequence(scanner);
  else if (kind === 'blockMap' && inBlock) blockMapping(scanner);
  else if (!hasProperties) refuse(scanner, 'did not find expected node content', line);
}

/** Characters that no text has. */
function isControl(code: number): boolean {
  if (code < 32) return code !== 9 && code !== 10 && code !== 13;
  return (code >= 0x7f && code < 0xa0 && code !== 0x85) || code >= 0xfffe;
}

function hasControl(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) if (isControl(text.charCodeAt(i))) return true;
  return false;
}

function readStream(scanner: Scanner): void {
  for (let isFirst = true; ; isFirst = false) {
    while (!isFirst && scanner.peek().kind === 'documentEnd') scanner.skip();
    if (scanner.peek().kind === 'streamEnd') return;
    const isExplicit = ['directive', 'documentStart'].includes(scanner.peek().kind);
    while (scanner.peek().kind === 'directive') scanner.skip();
    if (isExplicit || !isFirst) {
      if (scanner.peek().kind !== 'documentStart') refuse(scanner, 'did not find expected <document start>');
      scanner.skip();
    }
    nodeUnless(
      scanner,
      isExplicit || !isFirst ? ['directive', 'documentStart', 'documentEnd', 'streamEnd'] : [],
      true,
    );
    if (scanner.peek().kind === 'documentEnd') scanner.skip();
  }
}

/** What the reader says about a text that it does not take, `line 3: did not find expected key`, with the line; undefined when it takes it. */
export function yamlProblem(text: string): { readonly message: string; readonly line: number } | undefined {
  if (hasControl(text)) return { message: 'control characters are not allowed', line: 0 };
  try {
    readStream(new Scanner(text));
    return undefined;
  } catch (error) {
    if (!(error instanceof YamlProblem)) throw error;
    const { line, message } = error;
    return { message: line === 0 ? message : `line ${line}: ${message}`, line };
  }
}
