/**
 * What a command line did on the machine that ran it. It comes with the line's exit code and, like a Reason, is in no
 * hash. Every list is bounded, and no credential is copied into it.
 */

export interface ChangedFile {
  /** Absolute. The path of a directory ends in a slash. */
  readonly path: string;
  readonly change: 'created' | 'changed' | 'removed';
  /** The first lines of a manifest. Other files may hold keys, so they have none. */
  readonly lines: readonly string[];
}

/** The values of an entry, which begin with its name. */
export type KubeconfigRow = readonly string[];

export interface KubeconfigSummary {
  readonly current: string;
  /** Name, cluster, user and namespace. */
  readonly contexts: readonly KubeconfigRow[];
  /** Name and server. */
  readonly clusters: readonly KubeconfigRow[];
  /** Name, and the names of the fields that hold its credentials. */
  readonly users: readonly KubeconfigRow[];
}

export interface ChartRepository {
  readonly name: string;
  readonly url: string;
  /** The first charts of its index, if the command worked with that. */
  readonly charts: readonly string[];
  readonly chartCount: number;
  /** The model's own charts stand in for it, so nothing is downloaded. */
  readonly isBuiltIn: boolean;
}

export interface Change<State> {
  readonly before: State;
  readonly after: State;
}

/** Apart from the files, it is about the line's last call of kubectl or helm. */
export interface LocalFact {
  readonly files: readonly ChangedFile[];
  /** The manifests that a failed call of kubectl names with `-f`, by the names that it gives them. */
  readonly inputs?: readonly Pick<ChangedFile, 'path' | 'lines'>[];
  /** For `kubectl config`, and for a call whose context does not exist. `context` is the one that it asks for. */
  readonly kubeconfig?: Change<KubeconfigSummary> & { readonly path: string; readonly context: string };
  readonly repositories?: Change<readonly ChartRepository[]>;
}

/** A URL may have a user and a password before its host. */
export const withoutLogin = (url: string): string => url.replace(/\/\/[^/]*@/, '//');
