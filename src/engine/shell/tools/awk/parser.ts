import { ExpressionParser } from './expression-parser.ts';
import type { Expression, Program, Statement } from './syntax.ts';

const ENDS_STATEMENT = ['', '\n', ';', '}'];
const REDIRECTIONS = ['>', '>>', '|'];

export class Parser extends ExpressionParser {
  program(): Program {
    const program: Program = { begin: [], rules: [], end: [], functions: new Map() };
    for (this.skipTerminators(); this.peek() !== ''; this.skipTerminators()) {
      if (this.accept('BEGIN')) program.begin.push(this.block());
      else if (this.accept('END')) program.end.push(this.block());
      else if (this.accept('function') || this.accept('func'))
        program.functions.set(this.name(), { parameters: this.parameters(), body: this.block() });
      else {
        const [from, to, extra] = this.peek() === '{' ? [] : this.list();
        if (extra !== undefined || !['', '\n', ';', '{'].includes(this.peek())) this.fail();
        program.rules.push({
          from,
          to,
          body: this.peek() === '{' ? this.block() : { is: 'print', args: [], to: undefined },
        });
      }
    }
    return program;
  }

  private skipTerminators(): void {
    while (this.accept('\n') || this.accept(';'));
  }

  private parameters(): readonly string[] {
    this.expect('(');
    const names = this.enclosed(')', true).map((item) => (item.is === 'variable' ? item.name : this.fail()));
    this.skipNewlines();
    return names;
  }

  private block(): Statement {
    const body: Statement[] = [];
    this.expect('{');
    for (this.skipTerminators(); !this.accept('}'); this.skipTerminators()) body.push(this.statement());
    return { is: 'block', body };
  }

  private condition(): Expression {
    this.expect('(');
    const test = this.expression();
    this.expect(')');
    return test;
  }

  private statement(): Statement {
    return this.nested((): Statement => {
      this.skipNewlines();
      if (this.peek() === '{') return this.block();
      if (this.accept(';')) return { is: 'block', body: [] };
      if (this.accept('while')) return { is: 'loop', test: this.condition(), body: this.statement() };
      if (this.accept('for')) return this.forLoop();
      if (this.accept('if')) {
        const [test, yes] = [this.condition(), this.statement()];
        this.skipTerminators();
        return { is: 'if', test, yes, no: this.accept('else') ? this.statement() : undefined };
      }
      const statement = this.simple();
      if (!ENDS_STATEMENT.includes(this.peek())) this.fail();
      return statement;
    });
  }

  private forLoop(): Statement {
    this.expect('(');
    const [, variable, name] = this.take(/\s*([A-Za-z_]\w*)\s+in\s+([A-Za-z_]\w*)\s*\)/y) ?? [];
    if (variable !== undefined && name !== undefined)
      return { is: 'each', variable, name, body: this.statement() };
    const part = <T>(end: string, parse: () => T) => {
      this.skipNewlines();
      const parsed = this.peek() === end ? undefined : parse();
      this.expect(end);
      return parsed;
    };
    const [start, test, step] = [
      part(';', () => this.simple()),
      part(';', () => this.expression()),
      part(')', () => this.simple()),
    ];
    return { is: 'loop', start, test, step, body: this.statement() };
  }

  private simple(): Statement {
    const is = this.peek();
    switch (is) {
      case 'print':
      case 'printf':
        this.next();
        return this.print(is);
      case 'break':
      case 'continue':
      case 'next':
      case 'nextfile':
        this.next();
        return { is };
      case 'exit':
      case 'return':
        this.next();
        return { is, value: ENDS_STATEMENT.includes(this.peek()) ? undefined : this.expression() };
      case 'delete':
        this.next();
        return { is, name: this.name(), keys: this.accept('[') ? this.enclosed(']') : undefined };
      case 'do': {
        this.next();
        const body = this.statement();
        this.skipTerminators();
        this.expect('while');
        return { is, body, test: this.condition() };
      }
      default:
        return { is: 'expression', value: this.expression() };
    }
  }

  private print(is: 'print' | 'printf'): Statement {
    this.isPrinting = true;
    const typed = [...ENDS_STATEMENT, ...REDIRECTIONS].includes(this.peek()) ? [] : this.list();
    const to = REDIRECTIONS.includes(this.peek())
      ? { operator: this.next(), name: this.concatenation() }
      : undefined;
    this.isPrinting = false;
    const args = typed.length === 1 && typed[0]?.is === 'group' ? typed[0].items : typed;
    return is === 'printf' && args.length === 0 ? this.fail() : { is, args, to };
  }
}
