import type { KubeObject } from '../kube/json/value.ts';
import type { KeyedObject } from '../kube/relations/object-index.ts';
import type { Fix, Link, RootCause } from './chain.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * What a rule sees at one subject. The chain continues through those of the `next` subjects that have a
 * problem. If none has, it ends with `rootCause`. Without a root cause the finding is then dropped: the
 * subject only waits for something that is making normal progress.
 */
export interface Finding {
  /** Usually one. A second link can show a missing object. */
  readonly links: readonly Link[];
  readonly next?: readonly string[];
  readonly rootCause?: RootCause;
  readonly fix?: Fix;
  /** Takes the place of `fix` where fixes are costly to find. The best is first. */
  readonly searchFixes?: () => readonly Fix[];
}

/** One finding for each independent fault of the subject; nothing if the rule sees no problem. */
export type Findings = Finding | readonly Finding[] | undefined;

export interface Rule {
  /** The first segment of its subjects' keys: `pods`, `deployments.apps`, `commands`. `*` is any object. */
  readonly resource: string;
  /** The subjects at which chains may start. */
  readonly subjects: (snapshot: Snapshot) => readonly string[];
  readonly check: (subject: string, snapshot: Snapshot) => Findings;
  /** When the subject failed, if it is a single request and not a lasting state. */
  readonly oneOffAtUs?: (subject: string, snapshot: Snapshot) => number | undefined;
  /** Runs only if the other rules explain nothing about the subject. */
  readonly isFallback?: boolean;
}

/** A real cluster brings its own rules, because many of the usual ones rely on the simulator. */
export interface DiagnosedSnapshot extends Snapshot {
  readonly rules?: readonly Rule[];
}

/** A rule for every API object of a resource. */
export function objectRule<T = KubeObject>(
  resource: string,
  check: (subject: KeyedObject<T>, snapshot: Snapshot) => Findings,
): Rule {
  return {
    resource,
    subjects: ({ objects }) =>
      (resource === '*' ? objects.all : objects.list(resource)).map(({ key }) => key),
    check: (key, snapshot) => {
      const object = snapshot.objects.get<T>(key);
      return object === undefined ? undefined : check({ key, object }, snapshot);
    },
  };
}
