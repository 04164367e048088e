/** Checks a scenario's steps against the cluster that they will run in. */
import { quoted, suggestion } from '../../../base/schema/english.ts';
import type { Action } from '../../../protocol/action.ts';
import { ANYONE, endsOfFault } from '../../../protocol/fault.ts';
import { parseTargetUrl } from '../../network/clients/url.ts';
import type { Simulator, World } from '../world.ts';
import type { ScenarioStep } from './scenario.ts';
import type { ScenarioProblem } from './scenario-error.ts';

/** Processes in containers and shells on nodes appear during the run, so they are checked when their step is due. */
const DYNAMIC_PART = /^(?:[^:/]+:)?(?:process|ssh)\//;
const LISTED_MAX = 8;

export interface StepCheck {
  readonly errors: readonly ScenarioProblem[];
  /** Steps that will have no effect. */
  readonly warnings: readonly ScenarioProblem[];
}

/** `steps` must be in order of time. Steps after `untilUs` only get a warning. */
export function checkSteps(steps: readonly ScenarioStep[], world: World, untilUs: number): StepCheck {
  const machineOfPart = new Map(world.roster.map(({ id, machine }) => [id, machine]));
  const errors: ScenarioProblem[] = [];
  const warnings: ScenarioProblem[] = [];
  let faultCount = 0;
  for (const { action, line } of steps.filter(({ atUs }) => atUs <= untilUs)) {
    const error = errorOf(action, world, machineOfPart);
    if (error === undefined) changeMachines(action, world, machineOfPart);
    else errors.push({ line, message: error });
    if (action.kind === 'fault' && action.fault.kind !== 'restart' && !('hop' in action.fault))
      faultCount += 1;
    const warning = warningOf(action, world, faultCount);
    if (warning !== undefined) warnings.push({ line, message: warning });
  }
  for (const { atUs, line } of steps.filter((step) => step.atUs > untilUs))
    warnings.push({
      line,
      message: `the step at ${seconds(atUs)} never runs, because the run ends at ${seconds(untilUs)}; increase "until"`,
    });
  return { errors, warnings };
}

/** False if the action is for a part that this cluster does not have, such as the dashboard's browser. */
export function hasReceiver(action: Action, { routeAction, parts }: World['config']): boolean {
  const route = routeAction?.(action);
  return route === undefined || parts.some(({ id }) => id === route.part);
}

/** Why a step that passed `checkSteps` cannot run now, if it cannot. */
export function missingProcess(action: Action, simulator: Simulator): string | undefined {
  const missing = partsIn(action).find((id) => !hasEverJoined(simulator, id));
  if (missing === undefined) return undefined;
  const ids = simulator.present().flatMap(([, { id }]) => (DYNAMIC_PART.test(id) ? [id] : []));
  return `there is no part ${quoted(missing)} at ${seconds(simulator.nowUs)}${suggestion(missing, ids)}`;
}

/** A fault may name a process that has already ended, which `hasPart` would deny. */
function hasEverJoined(simulator: Simulator, id: string): boolean {
  try {
    simulator.indexOf(id);
    return true;
  } catch {
    return false;
  }
}

export const seconds = (us: number): string => `${us / 1_000_000}s`;

function partsIn(action: Action): readonly string[] {
  if (action.kind !== 'fault') return [];
  if ('part' in action.fault) return [action.fault.part];
  const ends = endsOfFault(action.fault);
  return ends === null ? [] : [ends.a, ends.b].filter((end) => end !== ANYONE);
}

function machineIn(action: Action): string | undefined {
  if (action.kind === 'remove-machine') return action.machine;
  return action.kind === 'fault' && 'machine' in action.fault ? action.fault.machine : undefined;
}

function unknown(what: 'part' | 'machine', name: string, known: readonly string[]): string {
  // `kubelet` and `node-1` are more likely a piece of a name than a typo.
  const related = known.filter((id) => id.split(/[/:]/).includes(name) || id.endsWith(`:${name}`));
  const names = related.length > 0 ? related : known;
  const list = `; expected one of ${names.slice(0, LISTED_MAX).join(', ')}${names.length > LISTED_MAX ? ', …' : ''}`;
  return `there is no ${what} ${quoted(name)}${(related.length === 0 && suggestion(name, known)) || list}`;
}

function errorOf(
  action: Action,
  world: World,
  machineOfPart: ReadonlyMap<string, string>,
): string | undefined {
  const part = partsIn(action).find((id) => !machineOfPart.has(id) && !DYNAMIC_PART.test(id));
  if (part !== undefined) return unknown('part', part, [...machineOfPart.keys()]);
  const machines = [...new Set(machineOfPart.values())].filter((name) => name !== '');
  const machine = machineIn(action);
  if (machine !== undefined && !machines.includes(machine)) return unknown('machine', machine, machines);
  return action.kind === 'add-machine' ? errorOfNewMachine(action.machine, world, machines) : undefined;
}

function errorOfNewMachine(name: string, world: World, machines: readonly string[]): string | undefined {
  if (machines.includes(name)) return `the machine ${quoted(name)} already exists`;
  if (world.config.machine?.(name) !== undefined) return undefined;
  const free = Array.from({ length: machines.length + 1 }, (_, i) => `node-${i + 1}`).find(
    (other) => !machines.includes(other) && world.config.machine?.(other) !== undefined,
  );
  const why = free === undefined ? 'this cluster takes no more nodes' : `the next free name is ${free}`;
  return `cannot add the machine ${quoted(name)}; ${why}`;
}

function changeMachines(action: Action, world: World, machineOfPart: Map<string, string>): void {
  if (action.kind === 'add-machine')
    for (const { id } of world.config.machine?.(action.machine)?.parts ?? [])
      machineOfPart.set(id, action.machine);
  if (action.kind !== 'remove-machine') return;
  for (const [id, machine] of machineOfPart) if (machine === action.machine) machineOfPart.delete(id);
}

function warningOf(action: Action, world: World, faultCount: number): string | undefined {
  if (!hasReceiver(action, world.config))
    return action.kind === 'dashboard'
      ? 'step skipped: it needs the dashboard add-on, as in "preset: standard+dashboard"'
      : 'step skipped: this cluster has no network for traffic';
  if (action.kind === 'heal' && (action.fault < 1 || action.fault > faultCount))
    return `there is no fault ${action.fault} to heal; faults are numbered from 1 in the order they start`;
  if (action.kind === 'traffic' && parseTargetUrl(action.traffic.url) === undefined)
    return `no requests go to ${quoted(action.traffic.url)}; use an IP address, as in http://192.0.2.10:30080/`;
  return undefined;
}
