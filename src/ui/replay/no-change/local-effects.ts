/** What a command that sends nothing has changed in its shell, or among the services of its machine. */
import { abbreviateHome, type FileListing, HOME } from '../../../protocol/terminal.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import type { Command } from '../command/command.ts';

export interface LocalEffects {
  /** The machine that ran the command. Empty for the terminal's own. */
  readonly machine: string;
  readonly shell: readonly Field[];
  /** The components on the machine that it has stopped or started. */
  readonly services: readonly Field[];
}

const stamp = (name: string, value: string, was?: string): Field => ({
  name,
  value: value.replaceAll(/^["']|["']$/g, ''),
  look: 'stamp',
  ...(was !== undefined && was !== value && { was }),
});

function shellChangesOf(line: string, cwd: string, cwdAfter: string): readonly Field[] {
  const [, alias, name, value] =
    /^\s*(?:export |(alias ))?([\w-]+)=("[^"]*"|'[^']*'|\$\(.*\)|\S*)\s*$/.exec(line) ?? [];
  return [
    ...(name === undefined ? [] : [stamp(`${alias ?? '$'}${name}`, value ?? '')]),
    ...(cwd === cwdAfter ? [] : [stamp('$PWD', abbreviateHome(cwdAfter), abbreviateHome(cwd))]),
  ];
}

function serviceChangesOf({ trace, prompt, exit }: Command, machine: string): readonly Field[] {
  const stateAt = (part: string, us: number) =>
    partFaultOn(trace, us, part) === 'stop' ? 'inactive' : 'active';
  return trace
    .parts()
    .filter((part) => part.endsWith(`/${machine}`))
    .map((part) =>
      stamp(
        part.split('/')[0] ?? '',
        stateAt(part, exit?.atUs ?? prompt.atUs),
        stateAt(part, prompt.atUs - 1),
      ),
    )
    .filter(({ was }) => was !== undefined);
}

const hostOf = (line: string): string => /^\s*ssh (?:\w+@)?([\w-]+)/.exec(line)?.[1] ?? '';

export function shellStateAt(
  { trace, prompt }: Command,
  us: number,
): { readonly machine: string; readonly cwd: string; readonly files: FileListing } {
  const detail = viewStateDetailOf(trace.viewStateAt(KUBECTL, us), 'kubectl');
  const { machine = '', cwd = HOME } = detail?.sessions.find(({ id }) => id === prompt.source) ?? {};
  return { machine, cwd, files: detail?.files?.[machine] ?? {} };
}

export function localEffectsOf(command: Command): LocalEffects {
  const { trace, prompt, exit } = command;
  const [start, end] = [
    shellStateAt(command, prompt.atUs - 1),
    shellStateAt(command, exit?.atUs ?? prompt.atUs),
  ];
  const host = hostOf(prompt.text);
  const machine = end.machine || (trace.objectAt(`nodes/${host}`, prompt.atUs) ? host : start.machine);
  if (exit?.text !== '0') return { machine, shell: [], services: [] };
  return {
    machine,
    shell: start.machine === end.machine ? shellChangesOf(prompt.text, start.cwd, end.cwd) : [],
    services: serviceChangesOf(command, machine),
  };
}
