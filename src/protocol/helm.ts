/** What helm records in the trace about its work in the client, which no request shows. */

/**
 * The codes of its notes. All have the param `terminal`. `revision` and `uninstall` also have `release`, `namespace`,
 * `revision` and `chart`, and a `ReleaseContent` as data. A rollback's `revision` has the revision that it copies as `restored`.
 */
export const HELM_NOTE = {
  started: 'helm.started',
  revision: 'helm.revision',
  uninstall: 'helm.uninstall',
  exited: 'helm.exited',
} as const;

/** A value that the user supplied, as JSON, under a path such as `image.tag`. */
export interface SuppliedValue {
  readonly path: string;
  readonly value: string;
  /** Empty if the chart has none. */
  readonly chartDefault: string;
}

export interface ReleaseContent {
  readonly values: readonly SuppliedValue[];
  /** The first line of a template that prints each of those values, under its path. */
  readonly templateLines: Readonly<Record<string, string>>;
  readonly manifest: string;
  /** The manifest of the revision that it replaces, or empty. */
  readonly previous: string;
}

export const isReleaseSecretKey = (key: string): boolean =>
  /^secrets\/[^/]+\/sh\.helm\.release\.v1\./.test(key);

/** Whether a field manager is one of the user's command-line clients. */
export const isCliManager = (manager: string): boolean => /^(?:kubectl|[Hh]elm$)/.test(manager);
