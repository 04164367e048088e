/** The tests of `test`, `[` and `[[`. */
import { FileError, OMITTED_FILE } from '../../os/files/file-system.ts';
import { escapePattern } from '../../../base/pattern/dialects.ts';
import { MatchLimitError } from '../../../base/pattern/matcher.ts';
import { compilePattern } from '../../../base/pattern/pattern.ts';
import { lookupTable } from '../../../base/lookup.ts';
import type { FileInfo } from '../../os/files/file-system.ts';
import { evaluateArithmetic } from '../expansion/arithmetic.ts';
import { compileGlob, matchesGlob } from '../expansion/patterns.ts';
import { expandPattern, expandText } from '../expansion/words.ts';
import type { Condition, Word } from '../syntax/ast.ts';
import { CommandError, countBytes, isBash } from './errors.ts';
import { resolvePath } from './paths.ts';
import type { Process } from './state.ts';
import { isTerminal } from './streams.ts';
import { getVariable, setArray } from './variables.ts';

const FILE_TESTS = lookupTable<(info: FileInfo, process: Process) => boolean>({
  '-e': () => true,
  '-f': ({ type }) => type === 'file',
  '-d': ({ type }) => type === 'directory',
  '-c': ({ type }) => type === 'device',
  '-s': ({ sizeInBytes, type }) => sizeInBytes > 0 || type === 'directory',
  '-u': ({ mode }) => (mode & 0o4000) !== 0,
  '-g': ({ mode }) => (mode & 0o2000) !== 0,
  '-k': ({ mode }) => (mode & 0o1000) !== 0,
  '-O': ({ uid }, { machine }) => uid === machine.host.files.user.uid,
  '-G': ({ gid }, { machine }) => gid === machine.host.files.user.gid,
});

const ACCESS = lookupTable<'read' | 'write' | 'execute'>({ '-r': 'read', '-w': 'write', '-x': 'execute' });

const infoOf = (process: Process, name: string) =>
  name === '' ? undefined : process.machine.host.files.stat(resolvePath(process, name));

/** The test fails, although the file may exist on a real system. */
function noticeIfOmitted(process: Process, name: string): false {
  const { host, notices } = process.machine;
  try {
    host.files.read(resolvePath(process, name));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (error.message === OMITTED_FILE) notices.add(`${name} is not simulated, so its test fails`);
  }
  return false;
}

export function testUnary(process: Process, operator: string, operand: string): boolean {
  const { files } = process.machine.host;
  if (operator === '-z' || operator === '-n') return (operand === '') === (operator === '-z');
  if (operator === '-v') return getVariable(process, operand) !== undefined;
  if (operator === '-t') return isTerminal(process, Number(operand));
  if (operator === '-h' || operator === '-L')
    return files.lstat(resolvePath(process, operand))?.type === 'symlink';
  const info = infoOf(process, operand);
  if (info === undefined) return noticeIfOmitted(process, operand);
  const access = ACCESS[operator];
  return access
    ? files.can(access, resolvePath(process, operand))
    : (FILE_TESTS[operator]?.(info, process) ?? false);
}

const COMPARISONS = lookupTable<(a: bigint, b: bigint) => boolean>({
  '-eq': (a, b) => a === b,
  '-ne': (a, b) => a !== b,
  '-lt': (a, b) => a < b,
  '-le': (a, b) => a <= b,
  '-gt': (a, b) => a > b,
  '-ge': (a, b) => a >= b,
});

function integerOf(process: Process, text: string): bigint {
  if (/^\s*[-+]?\d{1,19}\s*$/.test(text)) return BigInt(text.trim());
  const message = {
    bash: `[: ${text}: integer expression expected`,
    ash: text === '' ? 'out of range' : `${text}: bad number`,
    dash: `[: Illegal number: ${text}`,
  };
  throw new CommandError(message[process.scope.dialect], 2);
}

export function testBinary(process: Process, left: string, operator: string, right: string): boolean {
  const compare = COMPARISONS[operator];
  if (compare) return compare(integerOf(process, left), integerOf(process, right));
  if (operator === '<' || operator === '>') return operator === '<' ? left < right : left > right;
  if (!operator.startsWith('-')) return (left === right) === (operator !== '!=');
  const [first = -1, second = -1] = [left, right].map(
    (name) => infoOf(process, name)?.modifiedAtEpochSeconds,
  );
  if (operator === '-ef') return first >= 0 && resolvePath(process, left) === resolvePath(process, right);
  return operator === '-nt' ? first > second : first < second;
}

function matchesRegularExpression(process: Process, text: string, word: Word): boolean {
  const source = expandPattern(process, word, isBash(process) ? escapePattern : (quoted) => quoted);
  const pattern = compilePattern(source, 's');
  if ('error' in pattern) throw new CommandError(`bad regex '${source}': ${pattern.error}`, 2);
  countBytes(process.machine, 16 * text.length);
  try {
    const groups = pattern.findAll(text, 1)[0]?.groups;
    if (isBash(process)) setArray(process, 'BASH_REMATCH', groups?.map((group) => group ?? '') ?? []);
    return groups !== undefined;
  } catch (error) {
    throw error instanceof MatchLimitError ? new CommandError(error.message, 2) : error;
  }
}

function compareWords(process: Process, { left, operator, right }: Condition & { kind: 'binary' }): boolean {
  const text = expandText(process, left);
  if (operator === '=~') return matchesRegularExpression(process, text, right);
  if (operator.endsWith('='))
    return (
      matchesGlob(process.machine, compileGlob(expandPattern(process, right)), text) === (operator !== '!=')
    );
  const other = expandText(process, right);
  const compare = isBash(process) ? COMPARISONS[operator] : undefined;
  return compare
    ? compare(evaluateArithmetic(process, text), evaluateArithmetic(process, other))
    : testBinary(process, text, operator, other);
}

export function testCondition(process: Process, condition: Condition): boolean {
  switch (condition.kind) {
    case 'not':
      return !testCondition(process, condition.operand);
    case '&&':
      return condition.operands.every((operand) => testCondition(process, operand));
    case '||':
      return condition.operands.some((operand) => testCondition(process, operand));
    case 'unary':
      return testUnary(process, condition.operator, expandText(process, condition.operand));
    default:
      return compareWords(process, condition);
  }
}
