/** Loads a file through the terminal, and reads any error back from its output. */
import { useState } from 'react';
import { useLogs, useSession } from '../../../session/hooks.ts';
import type { Annotation } from '../extension-view.ts';
import { type CodeFile, loadCodeFile, TERMINAL } from './code-files.ts';
import { VIEWS } from './views.ts';

export interface Loading {
  readonly load: () => void;
  /** What the last attempt printed if it failed, for as long as the text is the same. */
  readonly error: string;
  readonly annotations: readonly Annotation[];
}

export function useLoad(file: CodeFile): Loading {
  const { text, loaded } = file;
  const session = useSession();
  const logs = useLogs(TERMINAL);
  const [sent, setSent] = useState<{
    readonly after: number;
    readonly text: string;
    readonly command: string;
  } | null>(null);
  const load = async () => {
    if (loaded !== undefined) await VIEWS[loaded.kind].beforeLoad?.(session);
    const command = loadCodeFile(session, file);
    if (command !== null)
      setSent({ after: session.trace.logCount(TERMINAL, session.playhead.us), text, command });
  };
  const since = sent?.text === text ? logs.slice(sent.after) : [];
  const start = since.findIndex((line) => line.stream === 'prompt' && line.text === sent?.command);
  const end = since.findIndex((line, i) => i > start && line.stream === 'exit');
  const hasFailed = start >= 0 && end >= 0 && since[end]?.text !== '0';
  const output = hasFailed ? since.slice(start, end).filter(({ stream }) => stream === 'stderr') : [];
  const error = output
    .map((line) => line.text)
    .join('\n')
    .replace(/^error: /, '');
  const [, line, note] = /^[-\w]+\.js:(\d+):\d+: (.*)/.exec(error) ?? [];
  return {
    load: () => void load(),
    error,
    annotations: line === undefined ? [] : [{ line: Number(line), note, tone: 'failed' }],
  };
}
