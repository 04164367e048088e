import type { Attributes } from '../kube/api/rbac-rules.ts';

/** A field that a stage of kube-apiserver added (`+`), removed (`-`) or changed (`~`). */
export interface FieldChange {
  readonly sign: '+' | '-' | '~';
  readonly path: string;
  /** The new value in short form; for a removed field the old one. */
  readonly value: string;
}

/** What the authorizers decide on. */
export type AccessFacts = Pick<RequestFacts, 'user' | 'groups' | 'attributes' | 'isNodeAuthorized'>;

/** What kube-apiserver had found out about a request by one phase of its pipeline. */
export interface RequestFacts {
  readonly credential: 'certificate' | 'token' | 'none';
  /** The ServiceAccount that a bearer token claims, whether or not the token is valid. */
  readonly tokenAccount: { readonly key: string; readonly uid: string } | null;
  readonly user: string;
  readonly groups: readonly string[];
  readonly attributes: Attributes;
  readonly isNodeAuthorized: boolean;
  /** Null for a patch or a deletion, whose body is not the object. */
  readonly defaults: readonly FieldChange[] | null;
  readonly mutations: readonly FieldChange[];
  /** The resourceVersion in the body; empty if there is none. */
  readonly sentVersion: string;
}

/** The facts that the page gets with the trace, for the requests of clients outside the system. */
export interface SceneFacts extends RequestFacts {
  readonly kind: string | undefined;
  /** The client and its subcommand, such as `kubectl get` or `helm`. */
  readonly program: string;
  /** The body of a request that may have stored nothing: a refused one, a dry run, a rules review, or an update by kubectl. */
  readonly sent?: unknown;
}
