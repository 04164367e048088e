import type { KubeObject } from '../../../../kube/json/value.ts';

/** What `kubectl create KIND` makes of its line. */
export interface Creation {
  readonly object: KubeObject;
  /** What stands before a refusal by the server. */
  readonly failing: string;
  readonly warnings?: readonly string[];
}
