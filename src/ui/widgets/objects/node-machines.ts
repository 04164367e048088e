import type { RosterEntry } from '../../../protocol/update.ts';
import { clusterOf } from '../../../protocol/cluster-id.ts';

const NAME = /^node-(\d+)$/;

/** Machines that are nodes for everybody's Pods, in the roster's order. */
export const nodeMachines = (roster: readonly RosterEntry[]): readonly string[] => {
  const control = new Set(roster.filter(({ kind }) => kind === 'etcd').map(({ machine }) => machine));
  return roster.flatMap(({ kind, machine }) =>
    kind === 'kubelet' && !control.has(machine) ? [machine] : [],
  );
};

/** The name of a machine that can be added; undefined in a world of several clusters, where there is no place for one. */
export function nextMachineName(roster: readonly RosterEntry[]): string | undefined {
  const machines = nodeMachines(roster);
  if (machines.some((machine) => clusterOf(machine) !== '')) return undefined;
  const numbers = new Set(machines.map((machine) => Number(NAME.exec(machine)?.[1] ?? 0)));
  let number = 1;
  while (numbers.has(number)) number += 1;
  return `node-${number}`;
}
