/** Corrects the kind of an exchange whose point is a request that the client never sent. */
import { type ProgramResult, resultOf } from '../../../protocol/program-call.ts';
import type { Exchange } from './command.ts';

/** Helm looks for earlier revisions before it finds any of these. */
const HELM_STOPS: ReadonlySet<ProgramResult['kind']> = new Set([
  'blocked-download',
  'missing-repository',
  'missing-chart',
  'missing-file',
  'invalid-name',
] as const);

const isHelmLocal = ({ run: { results, flags, command, hasFailed } }: Exchange): boolean =>
  hasFailed
    ? results.some(({ kind }) => HELM_STOPS.has(kind))
    : flags['dry-run'] === 'client' && (command === 'helm install' || command === 'helm upgrade');

/** Every request has succeeded, and yet the client fails. */
const isOwnError = ({ run, allCalls }: Exchange): boolean =>
  run.hasFailed &&
  (run.purpose === 'connect' || resultOf(run, 'mismatch') !== undefined) &&
  allCalls.every(({ code }) => code < 400);

function kindOf(exchange: Exchange): Exchange['kind'] {
  const { kind, program, run, allCalls } = exchange;
  if (kind === 'local') return resultOf(run, 'no-connection') ? 'unanswered' : kind;
  if (kind !== 'read' && kind !== 'catalog') return kind;
  if (program === 'helm') return isHelmLocal(exchange) ? 'local' : kind;
  if (kind === 'read' && isOwnError(exchange)) return 'local';
  if (run.purpose !== 'write' || resultOf(run, 'unknown-kind') || resultOf(run, 'not-found')) return kind;
  if (run.hasFailed || kind === 'catalog' || run.flags['dry-run'] === 'client') return 'local';
  const hasFound = allCalls.some(
    (call) => call.kind === 'read' && call.code === 200 && call.response?.items?.length !== 0,
  );
  return hasFound ? 'unchanged' : kind;
}

export const withUnsentKind = (exchange: Exchange): Exchange => ({ ...exchange, kind: kindOf(exchange) });

/** A program may send some of its objects and fail on others. `exchanges` are those of one program. */
export function unsentPartOf(exchanges: readonly Exchange[]): readonly Exchange[] {
  const [first] = exchanges;
  if (!first || !['write', 'unchanged', 'dry-run', 'rejected'].includes(first.kind)) return [];
  const { run, allCalls, output } = first;
  const discovery = allCalls.filter(
    ({ kind, request }) => kind === 'catalog' && request.label.startsWith('/api'),
  );
  if (discovery.length > 0 && resultOf(run, 'unknown-kind'))
    return [{ ...first, kind: 'catalog', calls: discovery }];
  const isExplained = exchanges.length > 1 || first.kind === 'rejected';
  // `kubectl diff` also fails if it finds a difference, but then reports no error.
  const hasError =
    run.hasFailed && output.some(({ stream, isFromStage }) => stream === 'stderr' && !isFromStage);
  return hasError && !isExplained ? [{ ...first, kind: 'local', calls: [] }] : [];
}
