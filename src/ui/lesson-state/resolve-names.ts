/** Resolves the patterns and kinds that lessons and playlists use to the parts and objects of a run. */
import { objectsMatching } from '../../lessons/format/condition.ts';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import { matchesWildcard } from '../../lessons/format/pattern.ts';
import { FORMER_XRAY_VIEWS, XRAY_VIEWS, XRAY_VIEWS_BY_KIND } from '../../lessons/format/lesson.ts';
import { kindOfPart } from '../../lessons/format/measure.ts';
import { clusterOf } from '../../protocol/cluster-id.ts';
import type { RosterEntry } from '../../protocol/update.ts';
import type { Session } from '../session/session.ts';

export const partsAt = ({ state, trace }: Session, us: number): readonly RosterEntry[] => [
  ...state.roster,
  ...trace.dynamicComponents.presentAt(us),
];

function objectKeysLike({ trace }: Pick<Session, 'trace'>, us: number, pattern: string): readonly string[] {
  return objectsMatching(trace, us, pattern).map(({ key }) => key);
}

/** A pattern that matches nothing stays as it is, so that the check of subjects reports it. */
export function expandSubject(session: Session, us: number, subject: string): readonly string[] {
  if (!subject.includes('*')) return [subject];
  const [from = '', to] = subject.split('~');
  if (to !== undefined)
    return expandSubject(session, us, from).flatMap((a) =>
      expandSubject(session, us, to).map((b) => `${a}~${b}`),
    );
  // A name such as `east:pods/default/web` may be outside the cluster in focus.
  const isGlobal = clusterOf(subject) !== '';
  const parts = (isGlobal ? session.clusters.world.roster : partsAt(session, us)).filter(({ id }) =>
    matchesWildcard(id, subject),
  );
  const found = [
    ...parts.map(({ id }) => id),
    ...objectKeysLike(isGlobal ? session.clusters : session, us, subject),
  ];
  return found.length > 0 ? found : [subject];
}

/**
 * `name` is a part's ID or kind, or the key of the Pod that it runs in. Among replicas, the one that the
 * step's event involves wins, then the leader.
 */
export function findPart(
  session: Session,
  { standUs, lights }: Pick<LessonMoment, 'standUs' | 'lights'>,
  name: string,
): string | undefined {
  const { trace } = session;
  const inPods = name.startsWith('pods/')
    ? objectKeysLike(session, standUs, name).flatMap((pod) => trace.dynamicComponents.inPod(pod, standUs))
    : [];
  const matching = partsAt(session, standUs).filter(
    ({ id, kind }) => kind === name || matchesWildcard(id, name),
  );
  const candidates = [...inPods, ...matching.map(({ id }) => id)];
  // A step may show a component that no longer runs, such as CoreDNS scaled to zero.
  if (candidates.length === 0)
    candidates.push(
      ...trace.parts().filter((id) => trace.dynamicComponents.at(id, standUs)?.entry.kind === name),
    );
  const isLeader = (id: string) => {
    const detail = trace.viewStateAt(id, standUs)?.detail;
    return detail !== undefined && 'leader' in detail && detail.leader === true;
  };
  return candidates.find((id) => lights.includes(id)) ?? candidates.find(isLeader) ?? candidates[0];
}

/** The views of the part with this ID or kind. For a Pod's key, which could hold any part, it is all of them. */
export const xrayViewsOf = (name: string): readonly string[] =>
  name.startsWith('pods/') ? XRAY_VIEWS : (XRAY_VIEWS_BY_KIND.get(kindOfPart(name)) ?? []);

/** Today's name for a view of the part with this ID or kind. */
export const currentXrayView = (name: string, view: string): string =>
  FORMER_XRAY_VIEWS.find(({ kind, was }) => kind === kindOfPart(name) && was === view)?.now ?? view;

/** What a file should call a part. The ID of an add-on contains a generated Pod name, so its kind is used. */
export const portableName = ({ id, kind }: RosterEntry): string => (id.startsWith('process/') ? kind : id);
