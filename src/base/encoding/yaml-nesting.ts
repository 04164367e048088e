/** The YAML library recurses, so deep nesting overflows the stack, at a depth that differs between browsers. */
import { CST, Lexer, Parser } from 'yaml';
import { describeLimit, LIMITS } from '../limits.ts';

export const TOO_DEEP = `the file is nested too deeply, past ${describeLimit(LIMITS.fileNesting, 'levels')}`;

/** The line at which the nesting exceeds the limit, if it does. Check a user's text with it before parsing. */
export function tooDeepLineOf(text: string): number | undefined {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    const { offset } = parser;
    // The parser advances only while its output is read.
    Array.from(parser.next(lexeme));
    const { stack } = parser;
    if (stack.length > LIMITS.fileNesting && stack.filter(CST.isCollection).length > LIMITS.fileNesting)
      return text.slice(0, offset).split('\n').length;
  }
  return undefined;
}
