/** The Pods that have really waited for a repair of the control plane, and how they get their nodes. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { fact, type Variables } from '../../../protocol/cited-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { Incident } from './incident.ts';
import {
  type Change,
  changedCountOf,
  changedUidsOf,
  changesOf,
  matching,
  versionOf,
} from './node-reactions.ts';
import { inTurns, writeFlows, writesOf } from './observed.ts';
import { isWithin } from './plane-shots.ts';
import { isNewPod, podNameOf } from './pods.ts';
import { roleOf } from '../parts/roles.ts';
import { caption } from './texts.ts';
import type { Shot } from './view.ts';

/** What the controllers create this soon after they are back has waited for them. */
const CATCH_UP_IN_US = 2 * SECOND_IN_US;

export type Backlog = Readonly<Record<'created' | 'bound' | 'started', readonly Change<Pod>[]>>;

export function backlogOf(incident: Incident): Backlog {
  const { trace, isRepair } = incident;
  const changes = (isRepair ? changesOf<Pod>(incident, 'pods/') : []).filter(
    ({ after }) => after !== undefined && !isSystemObject(after),
  );
  const backUs = trace.notes.find(
    (note) => note.code === 'leader.won' && roleOf(note.part) === 'controllers' && isWithin(incident, note),
  )?.atUs;
  const created = changes.filter(
    ({ before, after, atUs }) =>
      before === undefined && after && controllerOf(after) && backUs && atUs <= backUs + CATCH_UP_IN_US,
  );
  const uids = new Set(created.map(({ after }) => after?.metadata.uid));
  const bound = matching(changes, (pod) => pod?.spec.nodeName !== undefined).filter(
    ({ key, after }) => after && (uids.has(after.metadata.uid) || !isNewPod(incident, key, after)),
  );
  const started = bound.flatMap(
    ({ after: pod }) =>
      changes.find(({ after }) => after && after.metadata.uid === pod?.metadata.uid && isPodReady(after)) ??
      [],
  );
  return { created, bound, started };
}

export const backlogKeysOf = ({ created, bound }: Backlog): readonly string[] => [
  ...new Set([...created, ...bound].map(({ key }) => key)),
];

/** A caption names a single Pod, and counts several. */
export function podVariablesOf(changes: readonly Change<Pod>[]): Variables {
  const last = changes.at(-1);
  if (last?.after === undefined) return {};
  return {
    n: changedCountOf(changes),
    name: fact(podNameOf(last.after), versionOf(last)),
    ...(last.after.spec.nodeName !== undefined && { node: fact(last.after.spec.nodeName, versionOf(last)) }),
  };
}

function writeShots(
  incident: Incident,
  verb: 'create' | 'bind',
  changes: readonly Change<Pod>[],
  t: Translate,
): readonly Shot[] {
  if (changes.length === 0) return [];
  const atUs = Math.max(...changes.map((change) => change.atUs));
  const uids = changedUidsOf(changes);
  const keys = [...uids.keys()];
  const writes = writesOf(incident, keys, atUs, uids).filter((write) => write.verb === verb);
  return [
    {
      ...caption(`late-${verb}`, `late-${verb}`, podVariablesOf(changes)),
      atUs,
      chapter: 'recovery',
      picture: { flows: inTurns(writeFlows(writes, keys, t)), records: keys, uids, written: keys },
    },
  ];
}

/** Their start is a step of `node-reactions.ts`. */
export function backlogShots(incident: Incident, t: Translate): readonly Shot[] {
  const { created, bound } = backlogOf(incident);
  return [...writeShots(incident, 'create', created, t), ...writeShots(incident, 'bind', bound, t)];
}
