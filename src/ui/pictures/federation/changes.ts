/** What has changed between two overviews, in the order of the causes. */
import type { Member, Overview } from './overview.ts';
import type { TemplatePlacement } from './placement.ts';

const PHASES = ['probe', 'divide', 'send', 'run'] as const;
export type Phase = (typeof PHASES)[number];

export interface Changes {
  /** Only those in which something changes. */
  readonly phases: readonly Phase[];
  /** The members whose readiness Karmada has changed. */
  readonly probed: readonly string[];
  /** The members that are assigned more replicas, and the member that has lost them, if any. */
  readonly assigned: readonly string[];
  readonly source: string | undefined;
  /** What Karmada does to each member's copy of a template. */
  readonly sent: ReadonlyMap<string, 'create' | 'update' | 'delete'>;
}

/** A member's replicas now, and before the latest decision, which is the first placement. */
export function replicasIn(placements: readonly TemplatePlacement[], member: string) {
  const [latest, ...others] = placements
    .toSorted((a, b) => b.atUs - a.atUs)
    .map(({ shares }) => shares[member]);
  const rest = others.reduce((sum, share) => sum + (share?.replicas ?? 0), 0);
  const count = rest + (latest?.replicas ?? 0);
  return { count, former: rest + (latest?.before ?? count - rest) };
}

const copiesOf = (member: Member | undefined): string =>
  (member?.objects ?? [])
    .flatMap(({ isTemplate, name, replicas }) => (isTemplate ? [`${name} ${replicas}`] : []))
    .join();

const podsOf = ({ members }: Overview): string =>
  members.flatMap(({ nodes }) => nodes.flatMap(({ pods }) => pods.map(({ key }) => key))).join();

export function changesOf(before: Overview, now: Overview): Changes {
  const names = now.members.map(({ name }) => name);
  const gainOf = (name: string) =>
    replicasIn(now.placements, name).count - replicasIn(before.placements, name).count;
  const probed = names.filter(
    (_, i) =>
      before.members[i]?.status && now.members[i]?.status?.isReady !== before.members[i].status.isReady,
  );
  const sent = new Map(
    names.flatMap((name, i) => {
      const [was, is] = [copiesOf(before.members[i]), copiesOf(now.members[i])];
      // A user can change a member's copy too.
      const isPushed = before.members[i]?.push?.events[0] !== now.members[i]?.push?.events[0];
      return was === is || !isPushed
        ? []
        : [[name, was === '' ? 'create' : is === '' ? 'delete' : 'update'] as const];
    }),
  );
  const happens = {
    probe: probed.some((name) => !sent.has(name)),
    divide: names.some((name) => gainOf(name) > 0),
    send: sent.size > 0,
    run: podsOf(before) !== podsOf(now),
  };
  return {
    probed,
    sent,
    phases: PHASES.filter((phase) => happens[phase]),
    assigned: names.filter((name) => gainOf(name) > 0),
    source: names.find(
      (name) =>
        gainOf(name) < 0 ||
        [now, before].some(
          ({ placements }) => replicasIn(placements, name).count < replicasIn(placements, name).former,
        ),
    ),
  };
}
