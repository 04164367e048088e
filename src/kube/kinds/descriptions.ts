/** What only OpenAPI documents tell of a type: `openapi-facts.json`, which `scripts/generate/kinds.ts` makes. */
export interface OpenApiFacts {
  readonly required?: readonly string[];
  /** By field; `{}` where the server always has an object there. */
  readonly defaults?: Readonly<Record<string, unknown>>;
  /** Short names of types whose values may be anything (`pkg/runtime.RawExtension`), by field. */
  readonly anyTypes?: Readonly<Record<string, string>>;
  /** Whether the entries of a map are owned one by one or all together, where that is said. */
  readonly mapTypes?: Readonly<Record<string, string>>;
  readonly unions?: readonly unknown[];
}

/** What Kubernetes says about one type. */
export interface TypeDescription extends OpenApiFacts {
  readonly text: string;
  readonly fields: Readonly<Record<string, string>>;
  /** Strings that a field, or each element of it, chooses from. */
  readonly values?: Readonly<Record<string, readonly string[]>>;
}

/** What it says about the whole API: the file that `scripts/generate/descriptions.ts` makes. */
export interface Descriptions {
  readonly credit: string;
  /** The package that the texts were taken from, with its version. */
  readonly from: string;
  /** By short name, such as `core/v1.PodSpec`. */
  readonly types: Readonly<Record<string, TypeDescription>>;
}
