/** A run as a release saved it, and what that release showed at its end. */
import type { KubeObject } from '../../../src/kube/json/value.ts';
import type { Session } from '../../../src/ui/session/session.ts';

export interface RunOutcome {
  /** Each command with its exit code. */
  readonly commands: readonly string[];
  /** The nodes and the objects of the default namespace, without Events. */
  readonly objects: readonly string[];
}

export interface RecordedRun {
  readonly seed: number;
  readonly outcome: RunOutcome;
  /** The part of a Playground run's link from `#` onward. */
  readonly link?: string;
  /** A lab run's files, and its grade. */
  readonly handIn?: {
    readonly assignment: string;
    readonly file: string;
    readonly score: number;
    readonly passedChecks: readonly string[];
  };
}

interface Fields {
  readonly spec?: { readonly nodeName?: string; readonly replicas?: number; readonly clusterIP?: string };
  readonly status?: {
    readonly phase?: string;
    readonly podIP?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly containerStatuses?: readonly { readonly restartCount: number }[];
  };
}

function describeObject(key: string, object: KubeObject): string {
  const { spec, status } = object as Fields;
  const fields = Object.entries({
    mark: object.metadata.labels?.['mark'],
    terminating: object.metadata.deletionTimestamp && true,
    replicas: spec?.replicas,
    node: spec?.nodeName,
    ip: status?.podIP ?? spec?.clusterIP,
    phase: status?.phase,
    ready: status?.conditions?.find(({ type }) => type === 'Ready')?.status,
    restarts: status?.containerStatuses?.[0]?.restartCount,
  });
  const known = fields.filter(([, value]) => value !== undefined);
  return [key, ...known.map(([name, value]) => `${name}=${String(value)}`)].join(' ');
}

const isKept = (key: string): boolean =>
  key.startsWith('nodes/') || (key.includes('/default/') && !key.startsWith('events'));

export function outcomeOf({ trace }: Session, atUs: number): RunOutcome {
  return {
    commands: trace
      .logsOf('t1', atUs)
      .filter(({ stream }) => stream === 'prompt' || stream === 'exit')
      .map(({ text }) => text),
    objects: trace
      .objectsAt(atUs)
      .filter(({ key }) => isKept(key))
      .map(({ key, object }) => describeObject(key, object as KubeObject))
      .toSorted(),
  };
}
