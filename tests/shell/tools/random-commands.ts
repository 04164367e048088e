/** Seeded random invocations of the tools. Each reads the fixtures and prints; none changes a file. */

type Pick = <T>(items: readonly T[]) => T;

function picker(seed: number): Pick {
  let state = Math.imul(seed, 0x9e3779b1);
  return (items) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return items[Math.floor((state / 2 ** 32) * items.length)] as (typeof items)[number];
  };
}

const words = (text: string) => text.split(' ');
const some = (pick: Pick, make: () => string, separator: string) =>
  Array.from({ length: pick([1, 1, 2, 3]) }, make).join(separator);
const options = (pick: Pick, all: string) =>
  words(all)
    .filter(() => pick([true, false, false]))
    .join(' ');

/** An extended regular expression. */
function pattern(pick: Pick, depth = 0): string {
  const atom = () => {
    const isGroup = depth === 0 && pick([true, false, false, false]);
    const body = isGroup
      ? `(${pattern(pick, 1)}|${pattern(pick, 1)})`
      : pick(words('a b c n 1 0 . [a-c] [^a] [0-9] [[:alpha:]] web ab'));
    return body + pick(['', '', '', '*', '+', '?']);
  };
  return depth > 0 ? some(pick, atom, '') : pick(['', '', '^']) + some(pick, atom, '') + pick(['', '', '$']);
}

function sedCommand(pick: Pick): string {
  const address = pick(['', '', '2', '$', '2,4', '/b/', '/a/,/c/', '3,$', '2!', `/${pattern(pick)}/`]);
  return (
    address +
    pick([
      `s/${pattern(pick)}/${pick(['', 'X', '<&>'])}/${pick(['', 'g', 'p'])}`,
      ...words('p d h G x H g = y/ab/ba/ {p;q}'),
    ])
  );
}

function awkExpression(pick: Pick, depth = 0): string {
  if (depth === 2 || pick([true, false, false]))
    return pick(words('$1 $2 $NF NR NF 2 0.5 "a" "10" length($0)'));
  const [a, b] = [awkExpression(pick, depth + 1), awkExpression(pick, depth + 1)];
  return pick([
    `(${a} ${pick(words('+ - < == >= && ||'))} ${b})`,
    `(${a} ${b})`,
    `substr(${a}, 2, 3)`,
    `toupper(${a})`,
    `(${a} ? ${b} : NR)`,
    `(${a} ~ /${pattern(pick)}/)`,
  ]);
}

function filter(pick: Pick): string {
  const count = pick([0, 1, 2, 5]);
  return pick([
    () =>
      `grep -E ${options(pick, '-i -n -v')} ${pick(['', '', '-c', '-x', '-A1', '-B2', '-m2'])} '${pattern(pick)}'`,
    () => `grep -oE '${pattern(pick, 1)}${pick(words('a b 1 [a-z]'))}'`,
    () => `sed -E ${options(pick, '-n')} '${some(pick, () => sedCommand(pick), ';')}'`,
    () =>
      `awk ${options(pick, '-F:')} '${pick(['', 'NR>1', '/b/'])}{print ${some(pick, () => awkExpression(pick), ', ')}}'`,
    () =>
      `sort ${pick(['', '-n', '-r', '-u', '-f', '-rn', '-k2', '-k4,4n', '-k3,3 -k1r', '-t: -k3,3n', '-s -k2,2'])}`,
    () => `uniq ${pick(['', '-c', '-d', '-u', '-i', '-w1', '-s1'])}`,
    () => `cut ${pick(['-c', '-d: -f', "-d' ' -f", '-s -d- -f'])}${pick(words('1 2- -2 1,2 2-4'))}`,
    () => `tr ${pick(['a-c A-C', '-d 0-9', '-s a-z', "-s ' ' :", "-cd 'a-z\\n'", 'abc x'])}`,
    () => `${pick(['head -n ', 'tail -n ', 'tail -n +'])}${count}`,
    () =>
      pick(['wc -l', 'wc -w', 'tac', 'cat -n', 'base64', 'md5sum', 'paste -sd,', 'fold -w 7', 'xargs -n 3']),
  ])();
}

export function randomPipeline(seed: number): string {
  const pick = picker(seed);
  return `cat ${pick(words('pods words ten users'))} | ${some(pick, () => filter(pick), ' | ')}`;
}

const JQ_LEAVES = words(
  `. .a .b .[0] .[-1] .[] .[]? .a? .[1:] .. 1 "a" null [] length keys type add sort unique tostring tojson not to_entries [paths] flatten min any`,
);

function jqFilter(pick: Pick, depth = 0): string {
  if (depth === 3 || pick([true, false, false, false])) return pick(JQ_LEAVES);
  const [a, b] = [jqFilter(pick, depth + 1), jqFilter(pick, depth + 1)];
  return pick([
    `(${a} ${pick(words('| | | , + - == < and or //'))} ${b})`,
    `(${a} | ${b})`,
    `[${a}]`,
    `{a: ${a}, b: ${b}}`,
    `map(${a})`,
    `select(${a})`,
    `(if ${a} then ${b} else . end)`,
    `"<\\(${a})>"`,
    `sort_by(${a})`,
    `group_by(${a})`,
    `(${pick(words('.a .[0] .[] .b[1]'))} = ${a})`,
    `(reduce (${a}) as $x (0; [., $x]))`,
  ]);
}

export function randomJqCommand(seed: number): string {
  const pick = picker(seed);
  const input = pick([
    '{"a":[3,1,2],"b":["x",null]}',
    '[{"a":2,"b":"x"},{"a":1}]',
    '[[1,2],[3]]',
    '{"a":{"b":1.5,"a":true}}',
  ]);
  return `echo '${input}' | jq -c '${jqFilter(pick)}'`;
}
