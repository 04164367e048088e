/** What a command that sends nothing has changed in its shell, or among the services of its machine. */
import { type Cited, type Evidence, stateOf } from '../../../protocol/evidence.ts';
import { abbreviateHome, type FileListing, HOME } from '../../../protocol/terminal.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { citeRun } from '../command/call-evidence.ts';
import type { Command } from '../command/command.ts';
import type { Run } from '../command/runs.ts';

export interface LocalEffects {
  /** The machine that ran the command. Empty for the terminal's own. */
  readonly machine: string;
  /** Of that name. */
  readonly evidence: Evidence;
  /** If the line ran commands on several machines, the first command on each. */
  readonly machines: readonly (Cited & { readonly name: string })[];
  readonly shell: readonly Field[];
  /** The systemd units on the machine whose state it has changed. */
  readonly services: readonly ServiceChange[];
}

interface ServiceChange extends Field {
  readonly state: keyof typeof UNIT_STATES;
}

/** As `systemctl is-active` prints them. */
const UNIT_STATES = {
  active: 'active',
  inactive: 'inactive',
  failed: 'failed',
  'auto-restart': 'activating',
};

const stamp = (name: string, value: string, was?: string): Field => ({
  name,
  value: value.replaceAll(/^["']|["']$/g, ''),
  look: 'stamp',
  ...(was !== undefined && was !== value && { was }),
});

const SETTERS = new Set(['shell', 'export', 'alias']);

/** A setting counts only if it is all that the line does, because one in a subshell or a script does not last. */
function shellChangesOf({ runs }: Command, cwd: string, cwdAfter: string): readonly Field[] {
  const [only, other] = runs.filter(({ isSubstituted }) => !isSubstituted);
  const word = only && !other && SETTERS.has(only.command) ? (only.typed.at(-1) ?? '') : '';
  const [, name, value] = /^([\w-]+)=([^]*)/.exec(word) ?? [];
  return [
    ...(name === undefined
      ? []
      : [stamp(`${only?.command === 'alias' ? 'alias ' : '$'}${name}`, value ?? '')]),
    ...(cwd === cwdAfter ? [] : [stamp('$PWD', abbreviateHome(cwdAfter), abbreviateHome(cwd))]),
  ];
}

function serviceChangesOf({ trace, prompt, exit }: Command, machine: string): readonly ServiceChange[] {
  const stateAt = (part: string, us: number): ServiceChange['state'] =>
    (partFaultOn(trace, us, part) === 'stop' && trace.viewStateAt(part, us)?.unit) || 'active';
  return trace
    .parts()
    .filter((part) => part.endsWith(`/${machine}`))
    .flatMap((part) => {
      const [was, state] = [stateAt(part, prompt.atUs - 1), stateAt(part, exit?.atUs ?? prompt.atUs)];
      const field = stamp(part.split('/')[0] ?? '', UNIT_STATES[state], UNIT_STATES[was]);
      return was === state ? [] : { ...field, state };
    });
}

export function shellStateAt(
  { trace, prompt }: Command,
  us: number,
): { readonly machine: string; readonly cwd: string; readonly files: FileListing } {
  const detail = viewStateDetailOf(trace.viewStateAt(KUBECTL, us), 'kubectl');
  const { machine = '', cwd = HOME } = detail?.sessions.find(({ id }) => id === prompt.source) ?? {};
  return { machine, cwd, files: detail?.files?.[machine] ?? {} };
}

function machinesOf(command: Command): LocalEffects['machines'] {
  const firsts = command.runs.filter(
    (run, _, all) => run.machine !== undefined && run === all.find(({ machine }) => machine === run.machine),
  );
  return firsts.length > 1
    ? firsts.map((run) => ({ name: run.machine ?? '', evidence: citeRun(command, run) }))
    : [];
}

export function localEffectsOf(command: Command, run: Run): LocalEffects {
  const { prompt, exit } = command;
  const [start, end] = [
    shellStateAt(command, prompt.atUs - 1),
    shellStateAt(command, exit?.atUs ?? prompt.atUs),
  ];
  const machine = end.machine || run.machine || start.machine;
  const evidence =
    run.machine === machine
      ? citeRun(command, run)
      : stateOf(KUBECTL, end.machine ? (exit ?? prompt).atUs : prompt.atUs - 1);
  const machines = machine === '' ? [] : machinesOf(command);
  if (exit?.text !== '0') return { machine, evidence, machines, shell: [], services: [] };
  return {
    machine,
    evidence,
    machines,
    shell: start.machine === end.machine ? shellChangesOf(command, start.cwd, end.cwd) : [],
    services:
      machines.length === 0
        ? serviceChangesOf(command, machine)
        : machines.flatMap(({ name }) =>
            serviceChangesOf(command, name).map((field) => ({ ...field, name: `${name} ${field.name}` })),
          ),
  };
}
