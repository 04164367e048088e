/** Generates scripts that always end, and that touch only the files `f` and `g` in the current directory. */
import type { RandomStream } from '../../src/base/hashing/random-stream.ts';
import type { Dialect } from '../../src/engine/shell/host.ts';

const TEXTS = ['a', 'ab', 'b.c', '7', 'x-y', 'a:b', 'abcabc'];
const PATTERNS = ['a', 'a*', '*b', '?', '[a-b]', '[!a]*', '*.', '* ', "'*'"];
const START = `x='a b'; y=; z=abc.b.c; n=3; set -- one 'two  2' ''; : > f; : > g`;

export function randomScript(random: RandomStream, dialect: Dialect): string {
  const pick = <T>(...items: readonly T[]) => random.pick(items);
  const oneOf = (...makers: readonly (() => string)[]) => pick(...makers)();
  const some = (make: () => string, separator: string, most = 3) =>
    Array.from({ length: random.between(1, most) }, make).join(separator);
  const name = () => pick('x', 'y', 'z', 'u');
  let ids = 0;

  const number = (depth: number): string =>
    depth === 0
      ? pick('n', '$n', '$#', '0', '1', '2', '17', '255')
      : oneOf(
          () =>
            `${number(depth - 1)} ${pick(...'+ - * < >= == != & | ^ && ||'.split(' '))} ${number(depth - 1)}`,
          () => `(${number(depth - 1)}) ${pick('/', '%', '<<', '>>')} ${random.between(1, 5)}`,
          () => `${pick('-', '!', '~')}(${number(depth - 1)})`,
          () => `(${number(0)} ? ${number(depth - 1)} : ${number(0)})`,
        );

  const expansion = (depth: number): string =>
    oneOf(
      () => `\${${name()}}`,
      () => pick('$1', '$2', '$#', '${#z}'),
      () => `\${${name()}${pick(':-', '-', ':+', '+')}${depth > 0 ? word(depth - 1) : 'd'}}`,
      () => `\${${name()}${pick('#', '##', '%', '%%')}${pick(...PATTERNS)}}`,
      () => `$((${number(2)}))`,
      () => (depth > 0 ? `$(printf '%s ' ${word(depth - 1)})` : '`echo t`'),
      () => (dialect === 'dash' ? '${z}' : `\${z${pick('/', '//')}${pick(...PATTERNS)}/${pick('', '_')}}`),
      () => (dialect === 'dash' ? '${x}' : `\${z:${random.between(0, 4)}${pick('', ':2')}}`),
    );

  const word = (depth: number): string =>
    some(
      () =>
        oneOf(
          () => pick(...TEXTS),
          () => pick("'p q'", "''", '\\ ', '"r  s"'),
          () => expansion(depth),
          () => `"${expansion(0)}"`,
        ),
      '',
      2,
    );

  const argument = () =>
    oneOf(
      () => word(1),
      () => word(2),
      () => pick('"$@"', '"$*"', '[f-g]', 'p{a,b}', '{1..3}'),
    );

  const simple = (): string =>
    oneOf(
      () => `printf '<%s>' ${some(argument, ' ')}`,
      () => `echo : ${some(argument, ' ')}`,
      () => `${name()}=${word(1)}`,
      () => `n=$((${number(2)}))`,
      () => pick('true', 'false', 'echo $?', 'cat f', 'cat < g', 'unset y', 'read -r x y < f'),
      () => `echo : ${word(1)} ${pick('>', '>>')} ${pick('f', 'g')}`,
      () => `[ "$${name()}" ${pick('=', '!=')} "${expansion(0)}" ]`,
      () => `set -- ${some(argument, ' ')}`,
    );

  const command = (depth: number): string => {
    if (depth === 0) return simple();
    const inner = () => command(depth - 1);
    const list = () => some(inner, pick('; ', '\n'), 2);
    const id = (ids += 1);
    return oneOf(
      simple,
      () => `${inner()} ${pick('&&', '||')} ${inner()}`,
      () => `! { ${list()}; }`,
      () => `if ${inner()}; then ${list()}; ${pick('', `else ${inner()}; `)}fi`,
      () =>
        `for u in ${some(argument, ' ', 2)}; do ${inner()}; ${pick('', `${simple()} || ${pick('break', 'continue')}; `)}done`,
      () => `i${id}=0; while [ $((i${id} += 1)) -le 2 ]; do ${list()}; done`,
      () => `{ c=${word(1)}; case $c in ${pick('a*', '*b|7', '?')}) ${inner()};; *) ${inner()};; esac; }`,
      () => `( ${list()}${pick('', '; exit 3')} )`,
      () => `{ ${list()}; } | ${pick('cat', 'tr a-c A-C', 'while read -r l; do echo "[$l]"; done')}`,
      () => `y=$( ${list()} )`,
      () =>
        `f${id}() { ${pick('', 'local x=l; ')}${list()}${pick('', '; return 2')}; }; f${id} ${argument()}`,
    );
  };

  const settings = pick('', '', '', 'set -e; ', 'IFS=:; ', "IFS=' .'; ");
  return `${START}; ${settings}${some(() => command(random.between(0, 3)), '\n')}\necho "$? $x $y $n"`;
}
