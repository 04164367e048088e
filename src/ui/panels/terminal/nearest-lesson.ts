import type { LogEvent } from '../../../protocol/trace.ts';

/** The lesson that comes nearest to a line, by the first of these that the line has a word of. */
export const LESSONS_BY_KEYWORD: readonly (readonly [words: string, lesson: string])[] = [
  [
    'certificate auth set-credentials delete-user token role rolebinding serviceaccount',
    'who-are-you-may-you',
  ],
  ['cp exec attach port-forward logs', 'logs-the-other-way'],
  ['debug', 'restart-or-replace'],
  ['drain cordon uncordon', 'drain-and-budget'],
  ['taint', 'let-in-not-drawn-in'],
  ['rollout scale', 'rolling-update'],
  ['top autoscale', 'more-people-more-pods'],
  ['expose service svc', 'typo-in-a-selector'],
  ['label', 'which-pods-are-mine'],
  ['apply patch replace edit diff', 'who-may-write'],
  ['-w --watch wait events', 'how-everyone-knows'],
  ['proxy create', 'between-you-and-etcd'],
  ['run', 'first-pod'],
  ['delete', 'it-comes-back'],
];

/** What kubectl is, and whom it talks to. */
export const FALLBACK_LESSON = 'power-on';

/** Where the last command of a terminal was answered with "not simulated": the id of the nearest lesson. Else null. */
export function nearestLesson(logs: readonly Pick<LogEvent, 'stream' | 'text'>[]): string | null {
  const at = logs.findLastIndex(({ stream }) => stream === 'prompt');
  if (at < 0 || !logs.slice(at + 1).some(({ text }) => text.includes('not simulated yet'))) return null;
  const said = new Set(logs[at]?.text.split(/\s+/));
  return (
    LESSONS_BY_KEYWORD.find(([words]) => words.split(' ').some((word) => said.has(word)))?.[1] ??
    FALLBACK_LESSON
  );
}
