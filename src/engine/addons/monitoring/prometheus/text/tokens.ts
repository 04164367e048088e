/**
 * Words of both text formats, each with the states in which it may come. Models promlex.l and openmetricslex.l of Prometheus: what the errors
 * show depends on where these scanners stop.
 */

export type TokenKind =
  | 'INVALID'
  | 'EOF'
  | 'LINEBREAK'
  | 'WHITESPACE'
  | 'HELP'
  | 'TYPE'
  | 'UNIT'
  | 'EOFWORD'
  | 'TEXT'
  | 'COMMENT'
  | 'MNAME'
  | 'QSTRING'
  | 'BOPEN'
  | 'BCLOSE'
  | 'LNAME'
  | 'LVALUE'
  | 'EQUAL'
  | 'COMMA'
  | 'TIMESTAMP'
  | 'VALUE';

type State =
  | 'start'
  | 'comment'
  | 'metadataName'
  | 'metadataText'
  | 'labels'
  | 'labelValue'
  | 'value'
  | 'timestamp'
  | 'exemplar'
  | 'exemplarValue'
  | 'exemplarTimestamp';

/** A word and the state behind it; `kind` is absent where nothing is handed out. */
interface Rule {
  readonly word: RegExp;
  readonly kind?: TokenKind;
  readonly next?: State;
}

export interface Notation {
  readonly rules: Readonly<Record<State, readonly Rule[]>>;
  /** Text that could still have become a word: errors are told behind it. */
  readonly unfinished: RegExp;
}

const rule = (word: RegExp, kind?: TokenKind, next?: State): Rule => ({
  word,
  ...(kind === undefined ? {} : { kind }),
  ...(next === undefined ? {} : { next }),
});

const BLANKS = rule(/[ \t]+/y, 'WHITESPACE');
const COMMENT = rule(/[^\n\0]*(?=\n)/y, 'COMMENT', 'start');
const NAME = /[a-zA-Z_:][\w:]*/y;
const LABEL_NAME = /[a-zA-Z_]\w*/y;
const QUOTED = /"(?:\\[^\n]|[^\\"])*"/y;
const QUOTED_IN_LINE = /"(?:\\[^\n]|[^\\"\n])*"/y;

/** `text/plain`: blanks may stand nearly everywhere. */
export const CLASSIC: Notation = {
  unfinished: /"(?:\\[^\n]|[^\\"])*\\?/y,
  rules: {
    start: [
      rule(/\n/y, 'LINEBREAK'),
      BLANKS,
      rule(/#[ \t]+/y, undefined, 'comment'),
      rule(/#[^\n]*(?=\n)/y, 'COMMENT'),
      rule(NAME, 'MNAME', 'value'),
      rule(/\{/y, 'BOPEN', 'labels'),
    ],
    comment: [
      rule(/HELP[ \t]+/y, 'HELP', 'metadataName'),
      rule(/TYPE[ \t]+/y, 'TYPE', 'metadataName'),
      COMMENT,
    ],
    metadataName: [BLANKS, rule(QUOTED, 'MNAME', 'metadataText'), rule(NAME, 'MNAME', 'metadataText')],
    metadataText: [rule(/[^\n]*/y, 'TEXT', 'start')],
    labels: [
      BLANKS,
      rule(LABEL_NAME, 'LNAME'),
      rule(QUOTED, 'QSTRING'),
      rule(/\}/y, 'BCLOSE', 'value'),
      rule(/=/y, 'EQUAL', 'labelValue'),
      rule(/,/y, 'COMMA'),
    ],
    labelValue: [BLANKS, rule(QUOTED, 'LVALUE', 'labels')],
    value: [BLANKS, rule(/\{/y, 'BOPEN', 'labels'), rule(/[^{ \t\n\0]+/y, 'VALUE', 'timestamp')],
    timestamp: [BLANKS, rule(/\d+/y, 'TIMESTAMP'), rule(/\n/y, 'LINEBREAK', 'start')],
    exemplar: [],
    exemplarValue: [],
    exemplarTimestamp: [],
  },
};

/** `application/openmetrics-text`: one blank where it must be. */
export const OPEN_METRICS: Notation = {
  unfinished: /"(?:\\[^\n]|[^\\"\n])*\\?| (?:# ?)?|(?:HELP|HEL|HE|H|TYPE|TYP|TY|T|UNIT|UNI|UN|U|EO|E)/y,
  rules: {
    start: [rule(/# /y, undefined, 'comment'), rule(NAME, 'MNAME', 'value'), rule(/\{/y, 'BOPEN', 'labels')],
    comment: [
      rule(/HELP /y, 'HELP', 'metadataName'),
      rule(/TYPE /y, 'TYPE', 'metadataName'),
      rule(/UNIT /y, 'UNIT', 'metadataName'),
      rule(/EOF\n?/y, 'EOFWORD', 'start'),
    ],
    metadataName: [rule(QUOTED, 'MNAME', 'metadataText'), rule(NAME, 'MNAME', 'metadataText')],
    metadataText: [rule(/ [^\n]*\n/y, 'TEXT', 'start')],
    labels: [
      rule(LABEL_NAME, 'LNAME'),
      rule(QUOTED, 'QSTRING'),
      rule(/\}/y, 'BCLOSE', 'value'),
      rule(/=/y, 'EQUAL', 'labelValue'),
      rule(/,/y, 'COMMA'),
    ],
    labelValue: [rule(QUOTED_IN_LINE, 'LVALUE', 'labels')],
    value: [rule(/\{/y, 'BOPEN', 'labels'), rule(/ [^ \n]+/y, 'VALUE', 'timestamp')],
    timestamp: [
      rule(/ # \{/y, 'COMMENT', 'exemplar'),
      rule(/ [^ \n]+/y, 'TIMESTAMP'),
      rule(/\n/y, 'LINEBREAK', 'start'),
    ],
    exemplar: [
      rule(LABEL_NAME, 'LNAME'),
      rule(QUOTED_IN_LINE, 'QSTRING'),
      rule(/\}/y, 'BCLOSE', 'exemplarValue'),
      rule(/=/y, 'EQUAL', 'exemplarValue'),
      rule(/,/y, 'COMMA'),
    ],
    exemplarValue: [
      rule(QUOTED_IN_LINE, 'LVALUE', 'exemplar'),
      rule(/ [^ \n]+/y, 'VALUE', 'exemplarTimestamp'),
    ],
    exemplarTimestamp: [rule(/ [^ \n]+/y, 'TIMESTAMP'), rule(/\n/y, 'LINEBREAK', 'start')],
  },
};

/** Walks over a byte text. `start` and `at` enclose the newest word. */
export class Scanner {
  start = 0;
  at = 0;
  readonly bytes: string;
  private state: State = 'start';
  private readonly notation: Notation;

  constructor(bytes: string, notation: Notation) {
    this.bytes = bytes;
    this.notation = notation;
  }

  next(): TokenKind {
    this.start = this.at;
    for (;;) {
      if (this.at >= this.bytes.length) return 'EOF';
      const found = this.match();
      if (found === undefined) return this.invalid();
      if (found.next !== undefined) this.state = found.next;
      if (found.kind === 'WHITESPACE') this.start = this.at;
      else if (found.kind !== undefined) return found.kind;
    }
  }

  word(): string {
    return this.bytes.slice(this.start, this.at);
  }

  private match(): Rule | undefined {
    for (const candidate of this.notation.rules[this.state]) {
      candidate.word.lastIndex = this.at;
      if (!candidate.word.test(this.bytes)) continue;
      this.at = candidate.word.lastIndex;
      return candidate;
    }
    return undefined;
  }

  private invalid(): TokenKind {
    const { unfinished } = this.notation;
    unfinished.lastIndex = this.at;
    if (unfinished.test(this.bytes)) this.at = unfinished.lastIndex;
    return 'INVALID';
  }
}
