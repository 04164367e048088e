/** The stroke colour and dash pattern of each series in a graph. */

/** Colours of the theme that can be told apart in both its lights; when they run out the lines are broken. */
const WIRES = ['http', 'cri', 'etcd', 'netlink', 'packet', 'raft', 'dns'];
const DASHES = [undefined, '7 4', '2 4'] as const;

export interface LineStyle {
  readonly stroke: string;
  readonly strokeDasharray: string;
}

/** How the i-th series is drawn, in the graph and beside its name. */
export function lineStyleOf(i: number): LineStyle {
  const wire = WIRES[i % WIRES.length] as string;
  // Only forced colours give a wire's line a dash.
  const dash = DASHES[Math.floor(i / WIRES.length) % DASHES.length] ?? `var(--dash-${wire}, none)`;
  return { stroke: `var(--w-${wire})`, strokeDasharray: dash };
}
