/** The log of a program in a container that writes as Go's log/slog does. Its runtime keeps the lines. */
import { microTimeText } from '../../kube/notation/time.ts';
import type { Context } from '../sim/part.ts';
import { type ProgramEnvironment, OUTPUT_TIMER, encodeProgramOutput } from '../wires/program.ts';

/** Milliseconds since 1970. */
export const nowMsOf = ({ nowUs, epochSeconds }: Pick<Context, 'nowUs' | 'epochSeconds'>): number =>
  epochSeconds * 1000 + Math.floor(nowUs / 1000);

const logged = (value: string) => (/[\s"=]/.test(value) || value === '' ? JSON.stringify(value) : value);

/** `time=… level=INFO source=main.go:1323 msg="…" file=…`; `source` is the upstream line that says it. */
export function printSlogLine(
  { containerId, runtime }: Pick<ProgramEnvironment, 'containerId' | 'runtime'>,
  level: 'INFO' | 'WARN' | 'ERROR',
  source: string,
  message: string,
  pairs: Readonly<Record<string, string>>,
  context: Context,
): void {
  const time = microTimeText(context.nowUs, context.epochSeconds).replace(/\d{3}Z$/, 'Z');
  const words = Object.entries({ time, level, source, msg: message, ...pairs });
  const text = words.map(([name, value]) => `${name}=${logged(value)}`).join(' ');
  const said = { container: containerId, by: context.self, stream: 'stderr', text } as const;
  context.stir(runtime, `${OUTPUT_TIMER}/${context.self}/${text}`, encodeProgramOutput(said));
}
