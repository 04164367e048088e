/** A message's fixed text, in a form that Go's and TypeScript's literals share. */

/** Stands for a format verb, a placeholder or any other computed text. */
export const HOLE = '\u{FFFC}';

export interface Message {
  readonly text: string;
  readonly path: string;
  readonly line: number;
}

/** Words, holes and single other characters. Adjacent holes count as one. */
export const tokensOf = (text: string): readonly string[] =>
  text.replaceAll(/\u{FFFC}+/gu, HOLE).match(/\w+|\W/gu) ?? [];

export const isWord = (token: string | undefined): boolean => /^[A-Za-z]/.test(token ?? '');

/** A name or a path has no space, and a mere layout has no word. */
export const isProse = (text: string): boolean => text.includes(' ') && /[A-Za-z]{2}/.test(text);

export const showText = (text: string): string => text.replaceAll(HOLE, '{}');
