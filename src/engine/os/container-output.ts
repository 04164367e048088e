/** Prints text from a program in a container. The container runtime stores the lines. */
import type { Context } from '../sim/part.ts';
import { type ProgramEnvironment, OUTPUT_TIMER, encodeProgramOutput } from '../wires/program.ts';

/** `number` tells lines apart that are printed at one instant. */
export function printOutput(
  { containerId, runtime }: Pick<ProgramEnvironment, 'containerId' | 'runtime'>,
  stream: 'stdout' | 'stderr',
  text: string,
  number: number,
  context: Context,
): void {
  const said = { container: containerId, by: context.self, stream, text } as const;
  context.stir(
    runtime,
    `${OUTPUT_TIMER}/${context.self}/${context.nowUs}/${number}`,
    encodeProgramOutput(said),
  );
}
