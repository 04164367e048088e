/** The dashboard's page in a person's browser: what is clicked, and what stands on it. */

export const DASHBOARD_OPERATIONS = [
  'sign-in',
  'sign-out',
  'list',
  'open',
  'scale',
  'edit',
  'delete',
  'logs',
  'exec',
] as const;

export type DashboardOperation = (typeof DASHBOARD_OPERATIONS)[number];

/**
 * `sign-in`: with the token `value`; without one with what kubectl prints for the account `on`, and without that with the newest that it has printed. `list`: a resource, of
 * one namespace or all. `open`: one object. What follows is about the object `on`.
 */
export interface DashboardClick {
  readonly do: DashboardOperation;
  /**
   * `pods`, `pods/default` for a list; `pods/default/web`, `nodes/node-1` for an object; `headlamp/viewer` for an account. Resources are called as in kubectl:
   * `deployments.apps`, and `gateways.v1.gateway.networking.k8s.io` where they are custom.
   */
  readonly on: string;
  /** A token, a leaf of a list from 1 on, a number of replicas, a JSON merge patch, a container, or a container and behind a space the line for its shell. */
  readonly value: string;
}

const DEEDS: ReadonlySet<string> = new Set<DashboardOperation>(DASHBOARD_OPERATIONS);
/** Tokens are secrets, and patches are long. */
const UNSAID: ReadonlySet<DashboardOperation> = new Set<DashboardOperation>(['sign-in', 'edit']);

/** The click in one line, as the trace and lessons have it. */
export function clickText({ do: deed, on, value }: DashboardClick): string {
  return [deed, on, UNSAID.has(deed) ? '' : value].filter((word) => word !== '').join(' ');
}

/** Makes a click of such a line; undefined when it begins with nothing that can be done. */
export function readClick(line: string): DashboardClick | undefined {
  const [deed = '', on = '', ...words] = line.trim().split(/\s+/);
  return DEEDS.has(deed) ? { do: deed as DashboardOperation, on, value: words.join(' ') } : undefined;
}

/** Whether the page offers Scale for a resource or an object, such as `deployments.apps/default/web`. */
export const isScalable = (on: string): boolean =>
  /^(deployments|replicasets|statefulsets)\.apps(\/|$)/.test(on);

/** A rule that a role would have to have, as RBAC writes it. */
export interface MissingRule {
  readonly apiGroups: readonly string[];
  readonly resources: readonly string[];
  readonly verbs: readonly string[];
}

/** What came of a request that is no success, in the server's own words. */
export interface DashboardRefusal {
  /** 0: nobody answered. */
  readonly code: number;
  readonly message: string;
  /** Of a 403: what the account is not allowed, and in which namespace; empty = in all. */
  readonly missing: MissingRule | null;
  readonly namespace: string;
}

export interface DashboardRow {
  /** What a click on it opens. */
  readonly on: string;
  /** One for each column; ages are told by `createdAt`, as they change by themselves. */
  readonly cells: readonly string[];
  /** RFC 3339, or empty. */
  readonly createdAt: string;
}

/** What a review said of something that may be done with an object. `reason` is RBAC's own. */
export interface DashboardAccess {
  readonly deed: DashboardOperation;
  /** Null: not answered yet. */
  readonly isAllowed: boolean | null;
  readonly missing: MissingRule;
}

/** A list, or one object. */
export interface DashboardView {
  readonly on: string;
  readonly isLoading: boolean;
  /** Changes come by a watch; without one the page asks again by and by. */
  readonly isWatched: boolean;
  readonly refusal: DashboardRefusal | null;
  readonly columns: readonly string[];
  /** Those of one leaf. */
  readonly rows: readonly DashboardRow[];
  readonly rowCount: number;
  /** From 1 on. */
  readonly leaf: number;
  readonly leafCount: number;
  /** The one object; null in a list, and when it is gone. */
  readonly object: unknown;
  readonly access: readonly DashboardAccess[];
  /** What a container has printed, or answered to lines for its shell. */
  readonly output: {
    readonly deed: 'logs' | 'exec';
    readonly container: string;
    readonly text: string;
  } | null;
}

/** A request that the page has sent, as it stands in the API server's log. */
export interface DashboardRequest {
  readonly method: string;
  readonly uri: string;
  /** 0 while there is no answer; a word when there is none to come. */
  readonly end: number | string;
  readonly atUs: number;
  /** The subject that the request's token claims; empty without a token or with a malformed one. */
  readonly user: string;
  /** The click that caused it, as `clickText` writes it; empty for watches and access reviews. */
  readonly click: string;
}

export interface DashboardPage {
  readonly url: string;
  /** `headlamp/viewer`: for whom kubectl has printed the newest token; empty: for nobody yet. */
  readonly copied: string;
  /** `system:serviceaccount:headlamp:viewer`; empty: nobody has signed in. */
  readonly user: string;
  readonly isSigningIn: boolean;
  /** Why the last change or sign-in came to nothing, or what came of it. */
  readonly outcome: { readonly click: string; readonly refusal: DashboardRefusal | null } | null;
  readonly view: DashboardView | null;
  /** The newest first. */
  readonly requests: readonly DashboardRequest[];
}
