/**
 * What an add-on declares in its `addon.ts`. A descriptor is in the worker's first bundle, so it holds only
 * data and small functions. It imports everything else as usual and lists those modules in `load`
 * (docs/develop/lazy-loading.md).
 */
import type { KubeObject } from '../../kube/json/value.ts';
import type { InitialObject } from '../../kube/kinds/first-objects.ts';
import type { AddOnAnswer, AddOnQuery } from '../../protocol/addons/queries.ts';
import type { AddOnDenial } from '../wires/admission.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { AddOnName } from '../../protocol/presets.ts';
import type { LinkEntry } from '../../protocol/update.ts';
import type { CatalogueImage, CatalogueProgram } from '../os/catalogue.ts';
import type { DynamicComponent, Part } from '../sim/part.ts';
import type { ActionRouter } from '../sim/simulator-core.ts';
import type { Simulator } from '../sim/simulator.ts';

/** What an add-on may know about the cluster that it runs in. */
export interface ClusterInfo {
  /** The part that clients of the API connect to. */
  readonly apiserver: PartId;
  /** The first control-plane machine. */
  readonly controlPlane: string;
  /** The nodes that the cluster starts with. */
  readonly nodes: readonly { readonly name: string; readonly address: string }[];
  /** Kubelets by node name, including nodes that can be added later. */
  readonly kubelets: ReadonlyMap<string, PartId>;
  /** The components that serve metrics, by `address:port`. */
  readonly metricsEndpoints: ReadonlyMap<string, PartId>;
  /** In a federation's control plane: the API server of each member cluster, by name. Otherwise empty. */
  readonly members: ReadonlyMap<string, PartId>;
  /** Finds the kernel that receives packets sent to a node's address from outside the cluster. */
  readonly routeFromOutside: (address: string) => PartId | undefined;
}

/** What a preset name installs in a cluster. */
export interface AddOnPreset {
  /** Loads the add-on's code before such a cluster starts. Every module imported here becomes lazy. */
  readonly load: () => Promise<unknown>;
  /** The objects that exist from the start. `members` are the names in `ClusterInfo.members`. */
  readonly manifests: (members: readonly string[]) => readonly InitialObject[];
  /** What the add-on's manifest URL serves, if that differs from `manifests`. */
  readonly published?: () => readonly KubeObject[];
  /** Parts that run from the start, outside any container. */
  readonly parts?: (cluster: ClusterInfo) => readonly Part[];
  readonly links?: (cluster: ClusterInfo) => readonly LinkEntry[];
  /** A web browser among `parts`. The nodes route to its address, and kubectl passes tokens to it. */
  readonly browser?: { readonly id: PartId; readonly address: string };
  /** Limits kube-controller-manager to these controllers, like its `--controllers` flag. */
  readonly controllers?: readonly string[];
}

export interface AddOnProgram extends CatalogueProgram {
  readonly part?: CatalogueProgram['part'] & {
    readonly create: (component: DynamicComponent, cluster: ClusterInfo) => Part;
  };
}

/** `federation` is a base preset, and applies to the control plane above the member clusters. */
export type AddOnPresetName = AddOnName | 'federation';

/** Everything except `presets` applies to all clusters, because a user can install an add-on by hand. */
export interface AddOn {
  readonly presets: { readonly [Name in AddOnPresetName]?: AddOnPreset };
  readonly images?: readonly CatalogueImage[];
  /** Images that every node has already pulled, even without the preset. */
  readonly preloadedImages?: readonly string[];
  readonly programs?: readonly AddOnProgram[];
  /** Why a created or updated object is denied, if it is. */
  readonly denialOf?: AddOnDenial;
  /** Routes the add-on's own kinds of action to its parts. */
  readonly routeAction?: ActionRouter;
  /** Answers the page's queries from the state of its parts. Returns undefined for other add-ons' queries. */
  readonly answerQuery?: (query: AddOnQuery, simulator: Simulator) => AddOnAnswer | undefined;
}
