/** A motion that follows one Pod closely. It knows the true span of its events, and has a caption before it is drawn. */
import { keyOf } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Caption, citedCaption, fact, type Variables } from '../../../protocol/cited-text.ts';
import { type Evidence, stored } from '../../../protocol/evidence.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { TraceEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { DecisionStage, RuntimeView } from '../../shapes/poses/close-up-pose.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { plain } from '../poses/fields.ts';
import type { Attempt, Followed, Motion, Staging } from '../poses/motion.ts';
import { closeUpNameOf } from '../poses/names.ts';
import type { PodLife } from '../writes/pod-lives.ts';
import '../texts.ts';

export type PodMotionKind =
  | 'submit'
  | 'reconcile'
  | 'request'
  | 'admission'
  | 'store'
  | 'enqueue'
  | 'retry'
  | DecisionStage
  | 'bind'
  | 'deliver'
  | RuntimeView['action']
  | 'status'
  | 'delete'
  | 'terminate'
  | 'remove'
  | 'fault'
  | 'heal'
  | 'stall'
  | 'summary'
  | 'whatIf';

export interface MotionSpan {
  readonly fromUs: number;
  readonly atUs: number;
  readonly event: EventId;
}

export interface PodMotion extends Motion, MotionSpan {
  readonly kind: PodMotionKind;
  readonly words: Caption;
  readonly attempt?: Attempt;
}

/** Codes under `scene.`, and the parameters of both. */
export type Wording = readonly [what: string, why: string, params?: Variables];

export const worded = (code: string, params: Variables = {}): Wording => [code, `${code}.why`, params];

export const instantOf = ({ atUs, id }: Pick<TraceEvent, 'atUs' | 'id'>): MotionSpan => ({
  fromUs: atUs,
  atUs,
  event: id,
});

/** Longer names would make the caption wrap. */
const NAME_LETTERS_MAX = 20;

export type PodStaging = Partial<Omit<Staging, 'followed'>> & { readonly followed?: Omit<Followed, 'pod'> };

export type TracedPod = Pick<PodLife, 'trace' | 'pod'>;

/** `pod` may be a later version than a step has reached. Before the Pod is stored, this is its first one. */
function versionAt({ trace, pod }: TracedPod, us: number): Evidence {
  const key = `pods/${keyOf(pod)}`;
  const versions = trace
    .objectHistory(key)
    .filter(({ object }) => (object as Pod | null)?.metadata.uid === pod.metadata.uid);
  const version = versions.findLast(({ atUs }) => atUs <= us) ?? versions[0];
  return stored(key, (version?.object as Pod | undefined) ?? pod);
}

export function podMotion(
  kind: PodMotionKind,
  traced: TracedPod,
  span: MotionSpan,
  [what, why, own]: Wording,
  stage: (cluster: Snapshot, t: Translate) => PodStaging,
): PodMotion {
  const { pod } = traced;
  const version = versionAt(traced, span.atUs);
  const words = citedCaption(`scene.${what}`, `scene.${why}`, {
    pod: fact(closeUpNameOf(pod, NAME_LETTERS_MAX), version),
    node: fact(pod.spec.nodeName ?? '', version),
    ...own,
  });
  return {
    ...span,
    kind,
    words,
    writes: [],
    show(cluster, t) {
      const staging = stage(cluster, t);
      return {
        subjects: [`pods/${keyOf(pod)}`],
        ...staging,
        ...words,
        chapter: staging.followed?.deciding ? 'schedule' : 'run',
        followed: { ...staging.followed, pod },
      };
    },
  };
}

/** The record of a Pod that is bound but not running, with a stamp on the field that the caption is about. */
export const pendingFields = (
  pod: Pod,
  stamped: 'nodeName' | 'status',
): ReadonlyMap<string, readonly Field[]> =>
  new Map([
    [
      `pods/${keyOf(pod)}`,
      [plain('nodeName', pod.spec.nodeName ?? ''), plain('status', 'Pending')].map(
        (field): Field => (field.name === stamped ? { ...field, look: 'stamp' } : field),
      ),
    ],
  ]);
