/** Programs that a terminal runs on a machine: each is a part of the world, which the terminal begins, listens to and takes away. */
import type { Context, Delivery } from '../../../sim/part.ts';
import {
  MACHINE_OUTPUT_TIMER,
  type MachineOutput,
  type MachinePrinted,
  type MachineProgramConfig,
  type MachineProgramResult,
  type WrittenFiles,
} from '../../../wires/machine.ts';
import type { Answer, KubectlConfig, KubectlState, Session, Yield } from '../types.ts';

/** Nobody answers for the address of a machine without power: the kernel gives up asking after three seconds. */
export const NO_ROUTE_IN_US = 3_060_000;

/** Begins a program for a session, under a name that the next one of this session on this machine takes over. */
export function launch(
  { written }: KubectlState,
  session: Session,
  { order, isKept = false }: Extract<Yield, { do: 'run there' }>,
  config: KubectlConfig,
  context: Context,
): Session {
  const id = `ssh/${order.machine}/${session.id}`;
  const program: MachineProgramConfig = {
    ...order,
    terminal: config.id,
    written: written?.get(order.machine) ?? {},
  };
  context.launch({ id, kind: 'machine-program', config: program, links: [] });
  return { ...session, process: { id, machine: order.machine, isKept, output: [] } };
}

/** Ctrl-C, or a connection that is over: the program ends with its terminal. */
export function endProcess({ process }: Session, context: Context): void {
  if (process !== undefined) context.dismiss(process.id);
}

export function sessionOfProcess(state: KubectlState, id: string): Session | undefined {
  for (const session of state.sessions.values())
    if (session.running && session.process?.id === id) return session;
  return undefined;
}

/** What a program printed that goes on; null for any other timer. */
export function printedBy(delivery: Extract<Delivery, { kind: 'timer' }>): MachinePrinted | null {
  return delivery.name.startsWith(MACHINE_OUTPUT_TIMER)
    ? (JSON.parse(delivery.data as string) as MachinePrinted)
    : null;
}

/** The session with output that a program behind it is to read. */
export function keepOutput(session: Session, output: readonly MachineOutput[]): Session {
  const { process } = session;
  return process === undefined
    ? session
    : { ...session, process: { ...process, output: [...process.output, ...output] } };
}

interface Ended {
  readonly answer: Answer;
  readonly written: KubectlState['written'];
}

/** What a program left that has ended, however it did. */
export function exitResultOf(
  { written }: KubectlState,
  { process }: Session,
  { exitCode, result }: Extract<Delivery, { kind: 'ended' }>,
  nowUs: number,
): Ended {
  const left = result as MachineProgramResult | undefined;
  const machine = process?.machine ?? '';
  const changes: WrittenFiles = left?.written ?? {};
  const output = [...(process?.output ?? []), ...(left?.output ?? [])];
  return {
    answer: { kind: 'ran', atUs: nowUs, code: exitCode, output },
    written:
      Object.keys(changes).length === 0
        ? written
        : new Map(written).set(machine, { ...written?.get(machine), ...changes }),
  };
}
