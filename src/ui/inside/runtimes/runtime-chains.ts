/** The components between each node's kubelet and its containers, read from the roster. */
import type { PartId } from '../../../protocol/ids.ts';
import type { RosterEntry } from '../../../protocol/update.ts';

/** What stands side by side on all roads. */
export const CHAIN_ROWS = ['kubelet', 'adapter', 'dockerd', 'runtime', 'keeper', 'runc'] as const;
export type ChainRow = (typeof CHAIN_ROWS)[number];

export type RuntimeChainKind = 'dockershim' | 'cri-dockerd' | 'containerd' | 'cri-o';

export interface ChainStage {
  readonly part: PartId;
  readonly row: ChainRow;
  readonly kind: string;
  readonly name: string;
}

export interface RuntimeChain {
  readonly node: string;
  readonly kind: RuntimeChainKind;
  readonly stations: readonly ChainStage[];
  /** The part that has the containers' records. */
  readonly runtime: PartId;
}

const NAMES = new Map([
  ['cri-o', 'CRI-O'],
  ['containerd-shim-runc-v2', 'shim'],
]);

function rowOf({ kind, title }: RosterEntry): ChainRow | undefined {
  switch (kind) {
    case 'kubelet':
    case 'runc':
      return kind;
    case 'dockershim':
    case 'cri-dockerd':
      return 'adapter';
    case 'runtime':
      return title === 'dockerd' ? 'dockerd' : 'runtime';
    case 'containerd':
      return 'runtime';
    case 'shim':
    case 'conmon':
      return 'keeper';
    default:
      return undefined;
  }
}

/** What a station is called in its row. */
const nameOf = ({ kind, title }: RosterEntry): string =>
  kind === 'kubelet' ? kind : (NAMES.get(title) ?? title);

function kindOf(stations: readonly ChainStage[]): RuntimeChainKind {
  const names = new Set(stations.map(({ kind, name }) => (kind === 'runtime' ? name : kind)));
  if (names.has('dockershim')) return 'dockershim';
  if (names.has('cri-dockerd')) return 'cri-dockerd';
  return names.has('CRI-O') ? 'cri-o' : 'containerd';
}

const COLUMNS_MAX = 4;

/** Roads that have stations, one of each kind first; four at most. */
export function runtimeChainsOf(roster: readonly RosterEntry[]): readonly RuntimeChain[] {
  const machines = new Set(roster.flatMap(({ kind, machine }) => (kind === 'runc' ? [machine] : [])));
  const stationsOn = new Map<string, ChainStage[]>([...machines].map((machine) => [machine, []]));
  for (const entry of roster) {
    const row = rowOf(entry);
    if (row !== undefined)
      stationsOn.get(entry.machine)?.push({ part: entry.id, row, kind: entry.kind, name: nameOf(entry) });
  }
  const roads = [...stationsOn].map(([node, found]): RuntimeChain => {
    const stations = found.sort((a, b) => CHAIN_ROWS.indexOf(a.row) - CHAIN_ROWS.indexOf(b.row));
    const runtime = stations.find(({ kind }) => kind === 'runtime')?.part ?? '';
    return { node, kind: kindOf(stations), stations, runtime };
  });
  const first = roads.filter(({ kind }, i) => roads.findIndex((road) => road.kind === kind) === i);
  return (first.length > 1 ? first : roads).slice(0, COLUMNS_MAX);
}
