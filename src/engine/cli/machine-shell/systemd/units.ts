/** Looks up a machine's services for `systemctl`, `journalctl` and `ps`. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { ownValue } from '../../../../base/lookup.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { FileSystem } from '../../../os/files/file-system.ts';
import type { FileTree } from '../../../os/files/tree.ts';
import { readOnlyView } from '../../../os/machine-disk.ts';
import { commandLineOf, hasUnitChanged, loadUnit, type Unit } from '../../../os/systemd-unit.ts';
import type { ServiceState } from '../../../sim/service-state.ts';
import { type Machine, type ProgramContext, serviceOf, type Subroutine } from '../program.ts';

export interface Service {
  readonly name: string;
  readonly part: PartId;
  readonly state: ServiceState;
  /** The unit as systemd has loaded it. Undefined if its file was missing. */
  readonly unit: Unit | undefined;
  readonly needsReload: boolean;
  /** The machine's current files. */
  readonly files: FileSystem;
  readonly command: string;
  /** The process ID of one of its runs. */
  readonly pidOf: (run: number) => number;
}

export const unitNameOf = (typed: string): string => typed.replace(/\.service$/, '');

const FIRST_PID = 611;

export const pidOf = ({ processes }: Machine, part: PartId, run = 1): number =>
  FIRST_PID + processes.findIndex((process) => process.part === part) * 53 + (((run - 1) * 1009) % 4_000_000);

/** Undefined if the machine has no such service. */
export function* findService(
  { machine, disk }: ProgramContext,
  name: string,
): Subroutine<Service | undefined> {
  const part = ownValue(machine.services, name);
  const state = part === undefined ? undefined : yield* serviceOf(part);
  if (part === undefined || state === undefined) return undefined;
  const files = readOnlyView(disk);
  const loaded = readOnlyView({ ...disk, layer: (state.loadedFiles as FileTree) ?? SortedMap.empty() });
  const unit = loadUnit(loaded, name);
  return {
    name,
    part,
    state,
    unit,
    files,
    needsReload: hasUnitChanged(loaded, files, name),
    command: state.command ?? (unit ? commandLineOf(unit, loaded).argv.join(' ') : name),
    pidOf: (run) => pidOf(machine, part, run),
  };
}

export function* findServices(run: ProgramContext, names: readonly string[]): Subroutine<readonly Service[]> {
  const services: Service[] = [];
  for (const name of names) {
    const service = yield* findService(run, name);
    if (service !== undefined) services.push(service);
  }
  return services;
}

/** `kubelet.service - kubelet: The Kubernetes Node Agent` */
export const titleOf = ({ name, unit }: Service): string =>
  `${name}.service${unit ? ` - ${unit.description}` : ''}`;

export const EXIT_KILLED = 137;

/** `code=exited, status=1/FAILURE` */
export function exitText(exitCode: number): string {
  if (exitCode === EXIT_KILLED) return 'code=killed, status=9/KILL';
  const names: Readonly<Record<number, string>> = { 0: '/SUCCESS', 1: '/FAILURE', 203: '/EXEC' };
  return `code=exited, status=${exitCode}${names[exitCode] ?? ''}`;
}

export const resultOf = (exitCode: number | undefined): string =>
  exitCode === EXIT_KILLED ? 'signal' : 'exit-code';
