/** Sorts our messages into those that upstream has, those that an exception explains, and the rest. */
import { createMatcher, type Match } from './matcher.ts';
import { type Message, showText } from './message.ts';

export interface Exception {
  readonly reason: 'standard library' | 'dependency' | 'assembled upstream' | 'simulator' | 'not a refusal';
  readonly why: string;
  /** Files, or folders with a trailing slash. Without them, it applies everywhere. */
  readonly paths?: readonly string[];
  /** Without them, it applies to every text in `paths`. */
  readonly texts?: readonly (string | RegExp)[];
}

export interface Finding {
  readonly message: Message;
  readonly verdict: Match['how'] | Exception['reason'] | 'unexplained';
  /** Upstream's string, or the most similar one for an unexplained message. */
  readonly source?: Message;
}

export interface Comparison {
  readonly findings: readonly Finding[];
  /** The paths and texts of exceptions that explain nothing. */
  readonly stale: readonly string[];
}

type Pattern = string | RegExp;

const hasPath = (message: Message, path: string): boolean => message.path.startsWith(path);

const hasText = ({ text }: Message, pattern: Pattern): boolean =>
  typeof pattern === 'string' ? pattern === showText(text) : pattern.test(showText(text));

const explains = ({ paths, texts }: Exception, message: Message): boolean =>
  (paths?.some((path) => hasPath(message, path)) ?? true) &&
  (texts?.some((text) => hasText(message, text)) ?? true);

function staleIn(exception: Exception, missing: readonly Message[]): readonly Pattern[] {
  const explained = missing.filter((message) => explains(exception, message));
  return [
    ...(exception.paths ?? []).filter((path) => !explained.some((message) => hasPath(message, path))),
    ...(exception.texts ?? []).filter((text) => !explained.some((message) => hasText(message, text))),
  ];
}

export function compareMessages(
  ours: readonly Message[],
  upstream: readonly Message[],
  exceptions: readonly Exception[],
): Comparison {
  const matcher = createMatcher(upstream);
  const missing: Message[] = [];
  const findings = ours.map((message): Finding => {
    const match = matcher.find(message.text);
    if (match !== undefined) return { message, verdict: match.how, source: match.source };
    missing.push(message);
    const verdict = exceptions.find((exception) => explains(exception, message))?.reason;
    return verdict === undefined
      ? { message, verdict: 'unexplained', source: matcher.nearest(message.text) }
      : { message, verdict };
  });
  return { findings, stale: exceptions.flatMap((exception) => staleIn(exception, missing)).map(String) };
}
