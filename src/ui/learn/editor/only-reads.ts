/** Tells a command that only looks at the cluster from one that changes something, by what its programs report. */
import { countBefore } from '../../../lessons/format/lesson-trace.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import { callsIn, type ProgramCall } from '../../../protocol/program-call.ts';
import type { LogEvent, TraceEvent } from '../../../protocol/trace.ts';

const KUBECTL_READERS = [
  'get',
  'describe',
  'logs',
  'events',
  'top node',
  'top pod',
  'explain',
  'diff',
  'version',
  'cluster-info',
  'api-resources',
  'api-versions',
  'auth can-i',
  'auth whoami',
  'rollout history',
  'config view',
  'config get-contexts',
  'config current-context',
];

/** Not those that wait, such as `kubectl rollout status`: a lab's later commands may depend on the wait. */
const READERS: ReadonlySet<string> = new Set([
  ...KUBECTL_READERS.map((name) => `kubectl ${name}`),
  'helm list',
  'helm status',
  'helm history',
  'systemctl status',
  'journalctl',
  'curl',
  'wget',
  'nslookup',
  'dig',
  'cat',
  'ls',
  'pwd',
  'clear',
  'help',
  'grep',
  'head',
  'tail',
  'wc',
  'sort',
  'jq',
  'base64',
]);

/** A container's command and systemctl's subcommand are not reported, so they come from the call's own words. */
function programOf({ command, flags, words: spans }: ProgramCall, line: string): string {
  const words = spans.map(([start, end]) => line.slice(start, end));
  if (command === 'systemctl') return `${command} ${words[1]}`;
  const isInContainer = command === 'kubectl exec' || (command === 'kubectl run' && 'rm' in flags);
  return (isInContainer && words.includes('--') && words[words.indexOf('--') + 1]) || command;
}

/** In doubt, and for an action that is not a command, the answer is no. */
export function onlyReads(events: readonly TraceEvent[], { atUs, action }: JournalEntry): boolean {
  if (action.kind !== 'kubectl' || action.files !== undefined) return false;
  const later = events.slice(countBefore(events, atUs));
  const isOwn = (event: TraceEvent): event is LogEvent =>
    event.kind === 'log' && event.source === action.session;
  const logs = later.filter(isOwn);
  const prompt = logs.find(({ stream }) => stream === 'prompt');
  if (prompt === undefined) return false;
  const exit = logs.find(({ id, stream }) => stream === 'exit' && id > prompt.id);
  const calls = [...callsIn(logs).values()].filter((call) => call.prompt === prompt.id);
  const hasWrittenFiles = (exit?.local?.files.length ?? 0) > 0;
  return (
    !hasWrittenFiles && calls.length > 0 && calls.every((call) => READERS.has(programOf(call, prompt.text)))
  );
}
