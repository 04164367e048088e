import type { SmallMap } from '../../../../../base/collections/small-map.ts';
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type {
  DashboardAccess,
  DashboardOperation,
  DashboardPage,
  DashboardRefusal,
  DashboardRequest,
  DashboardView,
} from '../../../../../protocol/addons/dashboard.ts';
import type { PartId } from '../../../../../protocol/ids.ts';
import type { SocketTable } from '../../../../os/net/sockets-table.ts';
import type { ResourceLocation } from '../paths.ts';

export interface BrowserConfig {
  readonly id: PartId;
  /** Its own address, as servers see it. */
  readonly address: string;
  /** The kernel of the node that has an address. */
  readonly routeTo: (address: string) => PartId | undefined;
  /** Addresses of nodes at whose `port` the dashboard answers; the next is tried when one does not. */
  readonly doors: readonly string[];
  readonly port: number;
}

/** What an answer is for. */
export type Purpose =
  | { readonly for: 'page' }
  | { readonly for: 'sign-in'; readonly token: string }
  | { readonly for: 'list' | 'watch' }
  | { readonly for: 'access'; readonly deed: DashboardOperation }
  | { readonly for: 'change'; readonly click: string }
  | { readonly for: 'logs' }
  | { readonly for: 'exec' };

/** A request under way, by the name of its connection. */
export interface Call {
  readonly purpose: Purpose;
  readonly method: string;
  /** Below `/clusters/main`. */
  readonly uri: string;
  /** The view that asked; an answer for one that was left is for nobody. */
  readonly view: number;
  /** Its place among all requests. */
  readonly number: number;
}

/** What the page shows, as it knows it. */
export interface View {
  readonly on: string;
  readonly place: ResourceLocation;
  /** The kind that the server says; empty before its answer. */
  readonly apiVersion: string;
  readonly kind: string;
  /** By `namespace/name`. Null: no answer yet. */
  readonly objects: SortedMap<KubeObject> | null;
  readonly isWatched: boolean;
  readonly refusal: DashboardRefusal | null;
  readonly leaf: number;
  readonly access: readonly DashboardAccess[];
  readonly output: DashboardView['output'];
}

export interface Copied {
  readonly token: string;
  /** `headlamp/viewer` */
  readonly account: string;
}

export interface BrowserState {
  readonly epochSeconds: number;
  readonly sockets: SocketTable;
  readonly calls: SmallMap<string, Call>;
  /** Requests since the beginning. */
  readonly sent: number;
  /** Place of the node's address that answered last. */
  readonly door: number;
  readonly isLoaded: boolean;
  /** The newest token that kubectl has printed. */
  readonly copied: Copied | null;
  /** The account whose token is to be pasted as soon as it is there; empty: none. */
  readonly awaited: string;
  readonly token: string;
  readonly user: string;
  readonly outcome: DashboardPage['outcome'];
  /** Counts views: each has requests of its own. */
  readonly viewNumber: number;
  readonly view: View | null;
  /** The newest first. */
  readonly requests: readonly (DashboardRequest & { readonly number: number })[];
}
