/** An edge between two API objects, named by their keys. */
export interface Relation {
  readonly type: 'owns' | 'selects' | 'references';
  readonly from: string;
  /** For a missing object, the key it would have. Empty for a selector that matches nothing. */
  readonly to: string;
  /** The path of the field in `from` that makes the edge: `spec.selector`, `spec.storageClassName`. */
  readonly field: string;
  /** A short label for the edge: `app=web`, `envFrom`, `volume`, `/api`. */
  readonly label?: string;
  readonly broken?: BrokenReason;
}

/** Why an edge leads nowhere. `closest` is the existing value that was most likely meant. */
export type BrokenReason =
  | {
      readonly reason: 'no-match';
      readonly selector: string;
      readonly closest?: string;
      /** The Pod or workload that has the closest labels, and those labels. */
      readonly closestKey?: string;
      readonly closestLabels?: Readonly<Record<string, string>>;
      /** Another namespace in which the selector would match. */
      readonly otherNamespace?: string;
    }
  | {
      readonly reason: 'not-found';
      readonly kind: string;
      readonly name: string;
      readonly closest?: string;
      /** Another namespace that has an object of this name. */
      readonly otherNamespace?: string;
    }
  /** The ConfigMap or Secret exists but lacks the key. */
  | { readonly reason: 'no-key'; readonly key: string; readonly closest?: string }
  /** The Service has no such port, or nothing in the Pod listens on the target port. */
  | { readonly reason: 'no-port'; readonly port: string; readonly available: readonly string[] };

/** The ports on which a Pod's processes listen, or undefined if that is not known. */
export type ListeningPorts = (podKey: string) => readonly number[] | undefined;
