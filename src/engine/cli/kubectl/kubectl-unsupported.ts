/**
 * Commands and flags of the real kubectl that are not simulated yet. They are reported as unsupported, not as
 * typos.
 */
import { lookupTable, ownValue } from '../../../base/lookup.ts';
import REAL_FLAGS from './real-flags.json' with { type: 'json' };

/** Commands of the real kubectl that are not simulated yet, each with the nearest line that is; empty if none comes near. */
export const UNSUPPORTED_COMMANDS: Readonly<Record<string, string>> = lookupTable({
  alpha: '',
  kuberc: 'kubectl config view',
  options: 'kubectl help',
  plugin: '',
  'apply edit-last-applied': 'kubectl apply -f FILE',
  'apply set-last-applied': 'kubectl apply -f FILE',
  'apply view-last-applied': 'kubectl get TYPE NAME -o yaml',
  'auth reconcile': 'kubectl apply -f FILE',
  'cluster-info dump': 'kubectl cluster-info',
  'config set': 'kubectl config set-context --current --namespace=NAME',
  'config unset': 'kubectl config set-context --current --namespace=',
});

/** Flags that are accepted, by command. They tune how kubectl works, so it goes on after a notice. */
const WITHOUT_EFFECT: Readonly<Record<string, string>> = lookupTable({
  'api-resources': 'cached',
  apply: 'overwrite',
  attach: 'pod-running-timeout',
  debug: 'pod-running-timeout',
  describe: 'chunk-size',
  drain: 'chunk-size',
  exec: 'pod-running-timeout',
  get: 'chunk-size',
  logs: 'pod-running-timeout',
  'port-forward': 'pod-running-timeout',
  replace: 'wait',
});

export const hasNoEffect = (command: string, name: string): boolean =>
  WITHOUT_EFFECT[command]?.split(' ').includes(name) ?? false;

interface RealFlag {
  readonly name: string;
  readonly short: string | undefined;
  readonly needsValue: boolean;
}

/** A command's own flags in the real kubectl. The empty name gives the global ones. */
export function realFlagsOf(command: string): readonly RealFlag[] {
  const text = ownValue(REAL_FLAGS as Readonly<Record<string, string>>, command) ?? '';
  return [...text.matchAll(/([\w-]+)(?:\/(\w))?(=?)/g)].map(([, name = '', short, equals]) => ({
    name,
    short,
    needsValue: equals !== '',
  }));
}

/** Whether the real command has a flag with this name or letter. */
export function isRealFlag(command: string, name: string): boolean {
  return [...realFlagsOf(command), ...realFlagsOf('')].some(
    (flag) => flag.name === name || flag.short === name,
  );
}
