import type { KubeObject } from '../../../kube/json/value.ts';
import type { Action } from '../../../protocol/action.ts';
import { bootedCluster } from './booted-cluster.ts';

const SECOND = 1_000_000;

interface Told extends KubeObject {
  readonly involvedObject: { readonly kind: string };
  readonly reason: string;
  readonly message: string;
}

/** A cluster that has come up, and a terminal at it that gives back what a command printed. */
export function terminal(preset = 'standard') {
  let nowUs = 4 * SECOND;
  const { timeline } = bootedCluster(preset, 42, nowUs);
  const act = (action: Action) => timeline.act(nowUs, action);
  const wait = (seconds: number) => {
    nowUs += seconds * SECOND;
    timeline.run(nowUs);
  };
  const type = (line: string, seconds = 1, files?: Readonly<Record<string, string>>): string => {
    const from = timeline.simulator.trace.size;
    act({ kind: 'kubectl', session: 't1', line, ...(files ? { files } : {}) });
    wait(seconds);
    return timeline.simulator.trace
      .events(from)
      .flatMap((e) =>
        e.kind === 'log' && e.part === 'kubectl' && e.stream.startsWith('std') ? [e.text] : [],
      )
      .join('\n');
  };
  const apply = (yaml: string) => type('kubectl apply -f x.yaml', 1, { 'x.yaml': yaml });
  const get = <T = KubeObject>(what: string) => JSON.parse(type(`kubectl get ${what} -o json`)) as T;
  const list = <T = KubeObject>(what: string) => get<{ items: readonly T[] }>(what).items;
  /** `Reason message` of the Events about objects of a kind, in the order in which they were last written. */
  const events = (kind: string): readonly string[] =>
    [...list<Told>('events')]
      .filter(({ involvedObject }) => involvedObject.kind === kind)
      .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
      .map(({ reason, message }) => `${reason} ${message}`);
  return { timeline, act, wait, type, apply, get, list, events };
}
