/** What a command that sends nothing has changed on its own machine. */
import { abbreviateHome, HOME } from '../../../protocol/terminal.ts';
import type { KubectlDetail } from '../../../protocol/view-state.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import type { Command } from '../command/command.ts';

export interface FileChange {
  readonly path: string;
  readonly change: 'created' | 'changed' | 'removed' | 'absent';
}

export interface LocalEffects {
  /** The machine that ran the command. Empty for the terminal's own. */
  readonly machine: string;
  readonly files: readonly FileChange[];
  readonly shell: readonly Field[];
  readonly kubeconfig: readonly Field[];
  /** The components on the machine that it has stopped or started. */
  readonly services: readonly Field[];
}

const stamp = (name: string, value: string, was?: string): Field => ({
  name,
  value: value.replaceAll(/^["']|["']$/g, ''),
  look: 'stamp',
  ...(was !== undefined && was !== value && { was }),
});

type Listing = Readonly<Record<string, number>>;

/** Manifests come first, and of those the ones at the top of a folder and an app's main objects. */
const rankOf = (path: string): number =>
  (/\.ya?ml$/.test(path) ? 0 : 100) +
  path.split('/').length * 2 -
  Number(/(?:deployment|service)\.yaml$/.test(path));

/** Files may also be uploaded with a command, so only those count that it names. */
function fileChangesOf(line: string, before: Listing, after: Listing): readonly FileChange[] {
  const names = new Set(line.split('\n')[0]?.match(/[\w.-]+/g));
  return [...new Set([...Object.keys(after), ...Object.keys(before)])]
    .filter(
      (path) =>
        before[path] !== after[path] &&
        // The kubeconfig is there from the start, but is listed only from its first use on.
        !(before[path] === undefined && path.startsWith(`${HOME}/.kube/`)) &&
        path
          .split('/')
          .slice(2)
          .some((name) => names.has(name)),
    )
    .filter(
      (path, _, all) => !path.endsWith('/') || !all.some((other) => other !== path && other.startsWith(path)),
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((path) => ({
      path: abbreviateHome(path),
      change: before[path] === undefined ? 'created' : after[path] === undefined ? 'removed' : 'changed',
    }));
}

function kubeconfigChangesOf(
  line: string,
  printed: string,
  before: KubectlDetail | undefined,
): readonly Field[] {
  const [, verb, rest = ''] = /\sconfig\s+(use(?:-context)?|set-\w+)\s(.*)/.exec(line) ?? [];
  if (verb === undefined) return [];
  const name = /^\s*([^\s-]\S*)/.exec(rest)?.[1];
  if (verb.startsWith('use'))
    return [stamp('current-context', /"(.*)"/.exec(printed)?.[1] ?? name ?? '', before?.context)];
  const flags = [
    ...rest.matchAll(/--(namespace|cluster|user|server|client-certificate|client-key)[= ](\S+)/g),
  ];
  // The trace knows the previous namespace only while no context sets one.
  const was = name === undefined && before?.contextNamespace === undefined ? 'default' : undefined;
  const entry = /^\w+ "(.*)" /.exec(printed)?.[1] ?? name ?? '';
  return [
    { name: verb.slice('set-'.length).replace('credentials', 'user'), value: entry, look: 'text' },
    ...flags.map(([, flag = '', value = '']) => stamp(flag, value, flag === 'namespace' ? was : undefined)),
  ];
}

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

export function localEffectsOf(command: Command): LocalEffects {
  const { trace, prompt, output, exit } = command;
  const [before, after] = [prompt.atUs - 1, exit?.atUs ?? prompt.atUs].map((us) =>
    viewStateDetailOf(trace.viewStateAt(KUBECTL, us), 'kubectl'),
  );
  const stateOf = (detail: KubectlDetail | undefined) => {
    const { machine = '', cwd = HOME } = detail?.sessions.find(({ id }) => id === prompt.source) ?? {};
    return { machine, cwd, files: detail?.files ?? {} };
  };
  const [start, end] = [stateOf(before), stateOf(after)];
  const host = hostOf(prompt.text);
  const machine = end.machine || (trace.objectAt(`nodes/${host}`, prompt.atUs) ? host : start.machine);
  if (exit?.text !== '0') return { machine, files: [], shell: [], kubeconfig: [], services: [] };
  // A machine's disk is listed from its first use on.
  const listed = start.files[machine] ?? (machine === '' ? {} : end.files[machine]) ?? {};
  return {
    machine,
    files: fileChangesOf(prompt.text, listed, end.files[machine] ?? {}),
    shell: start.machine === end.machine ? shellChangesOf(prompt.text, start.cwd, end.cwd) : [],
    kubeconfig: kubeconfigChangesOf(prompt.text, output.at(-1)?.text ?? '', before),
    services: serviceChangesOf(command, machine),
  };
}
