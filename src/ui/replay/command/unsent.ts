/** Corrects the kind of an exchange whose point is a request that the client never sent. */
import type { Exchange } from './command.ts';

/** These read only to prepare a write. */
const WRITERS =
  /^kubectl (?:apply|create|run|expose|label|annotate|taint|set|scale|autoscale|patch|replace|delete|edit|cordon|uncordon|drain|diff|rollout (?:undo|pause|resume|restart))\b/;
const CLIENT_DRY_RUN = /\s--dry-run(?!=(?:none|server))/;
const UNKNOWN_KIND = /doesn't have a resource type|no matches for kind/;
/** With a wrong kubeconfig, the connection fails before the simulated network. */
const NO_CONNECTION = /Unable to connect to the server|The connection to the server|cluster unreachable/;

/** With --list, `label` and `annotate` only print. */
const isWriter = (program: string, line: string): boolean =>
  WRITERS.test(program) && !/\s--list(?:\s|$)/.test(line);

/** Every request has succeeded, and yet an error is all that the client prints. */
const isOwnError = ({ program, allCalls, output }: Exchange): boolean =>
  /^kubectl (?:logs|exec|attach|cp|port-forward|debug|rollout history)/.test(program) &&
  allCalls.every(({ code }) => code < 400) &&
  output.every(({ stream }) => stream === 'stderr') &&
  output.at(-1)?.text.startsWith('error: ') === true;

const NO_CHART =
  /cannot be fetched|repo \S+ not found|path ".*" not found|not found in \S+ index|no such file or directory|non-absolute URLs|[Rr]elease name.* invalid/;

/** Helm looks for earlier revisions, and then finds no chart, or only prints what it has rendered. */
const isHelmLocal = ({ kind, program, output }: Exchange, line: string): boolean =>
  (kind === 'read' || kind === 'catalog') &&
  program === 'helm' &&
  output.some(({ stream, text }) =>
    stream === 'stderr' ? NO_CHART.test(text) : CLIENT_DRY_RUN.test(line) && text.includes('# Source: '),
  );

export function withUnsentKind(exchange: Exchange, line: string): Exchange {
  const { kind, program, allCalls, output } = exchange;
  const errors = output.filter(
    ({ stream, text }) => stream === 'stderr' && !/^(?:Warning|No resources|Edit cancelled)/.test(text),
  );
  const says = (pattern: RegExp) => errors.some(({ text }) => pattern.test(text));
  if (kind === 'local') return says(NO_CONNECTION) ? { ...exchange, kind: 'unanswered' } : exchange;
  if (isHelmLocal(exchange, line) || (kind === 'read' && isOwnError(exchange)))
    return { ...exchange, kind: 'local' };
  if ((kind !== 'read' && kind !== 'catalog') || !isWriter(program, line) || says(UNKNOWN_KIND))
    return exchange;
  if (says(/NotFound|not found/) && allCalls.some(({ code }) => code === 404)) return exchange;
  if (errors.length > 0 || kind === 'catalog' || CLIENT_DRY_RUN.test(line))
    return { ...exchange, kind: 'local' };
  const hasFound = allCalls.some(
    (call) => call.kind === 'read' && call.code === 200 && call.response?.items?.length !== 0,
  );
  return hasFound ? { ...exchange, kind: 'unchanged' } : exchange;
}

/** A program may send some of its objects and fail on others. `exchanges` are those of one program. */
export function unsentPartOf(exchanges: readonly Exchange[]): readonly Exchange[] {
  const [first] = exchanges;
  if (!first || !['write', 'unchanged', 'dry-run', 'rejected'].includes(first.kind)) return [];
  const errors = first.output.filter(({ stream, text }) => stream === 'stderr' && /^error\b/im.test(text));
  const discovery = first.allCalls.filter(
    ({ kind, request }) => kind === 'catalog' && request.label.startsWith('/api'),
  );
  if (discovery.length > 0 && errors.some(({ text }) => UNKNOWN_KIND.test(text)))
    return [{ ...first, kind: 'catalog', calls: discovery }];
  const isExplained = exchanges.length > 1 || first.kind === 'rejected';
  return errors.length > 0 && !isExplained ? [{ ...first, kind: 'local', calls: [] }] : [];
}
