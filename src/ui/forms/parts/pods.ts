/** Running Pods, as blocks. */
import { keyOf, type KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Cited, counted } from '../../../protocol/evidence.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import type { Box, BoxOptions, Child } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  TONES,
} from '../../shapes/basics.ts';
import type { PodState } from '../../shapes/poses/pose.ts';
import { blockLook, closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import { nameOf } from '../../story/poses/names.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import type { FormReading } from '../form.ts';
import { keepTop } from './fold.ts';

export const podKeyOf = (pod: KubeObject): string => `pods/${keyOf(pod)}`;

export interface FormPod extends Cited {
  readonly key: string;
  /** Its app, if that differs from its name. */
  readonly app: string;
  readonly name: string;
  readonly colour: string;
  readonly state: PodState;
  readonly isOutdated: boolean;
  /** The step points at it. */
  readonly isSubject: boolean;
}

export function formPodOf(
  pod: Pod,
  { cluster, subjects }: Pick<FormReading, 'cluster' | 'subjects'>,
): FormPod {
  const [name, app] = [nameOf(pod), appOf(pod).name];
  return {
    key: podKeyOf(pod),
    ...citePod(pod),
    name,
    app: pod.metadata.generateName === undefined || app === pod.metadata.name ? '' : app,
    colour: cluster.colourOf(pod),
    state: podStateOf(pod),
    isOutdated: false,
    isSubject: subjects.includes(podKeyOf(pod)),
  };
}

/** A Pod's block. `note` is its second line. */
export function podBlock(pod: FormPod, scale: Scale, note = '', options: BoxOptions = {}): Box {
  const { key, app, name } = pod;
  const ink = podInk(pod);
  return closedPod(
    key,
    { ...pod, isOutlined: pod.isSubject },
    {
      target: podTarget(key, note),
      padding: [scale.gap, scale.padding],
      height: scale.subject * 2.6,
      ...options,
    },
    code(elide(name, scale.lettersMax / 2), scale.subject, ink),
    (note || app) !== '' && bold(elide(note || app, scale.lettersMax * 0.75), scale.label, ink),
  );
}

/** The place of a Pod that does not exist, or that a question hides. */
export const emptyBlock = (id: string, name: string, scale: Scale, options: BoxOptions = {}): Box =>
  centred(
    {
      id,
      paint: { ...blockLook({ state: 'off', isOutdated: false }, QUIET).paint, fill: 'none' },
      padding: [0, scale.padding],
      height: scale.subject * 2.6,
      ...options,
    },
    code(name, scale.subject, QUIET),
  );

const priorityOf = ({ isSubject, state }: Pick<FormPod, 'isSubject' | 'state'>): number =>
  isSubject ? 2 : Number(state === 'failing');

/** The Pods that get a place and the others, both in their order. Subjects and failing Pods get one first. */
export function foldPods<One extends Pick<FormPod, 'isSubject' | 'state'>>(
  pods: readonly One[],
  max: number,
): readonly [shown: readonly One[], folded: readonly One[]] {
  const shown = keepTop(pods, max, priorityOf);
  return [shown, pods.filter((pod) => !shown.includes(pod))];
}

/** Counts the Pods that have no place, and those among them that are not ready. */
export function morePods(
  pods: readonly Pick<FormPod, 'key' | 'state' | 'evidence'>[],
  { label, gap }: Scale,
  t: Translate,
  options: BoxOptions = {},
): Child {
  const [first, n] = [pods[0], pods.length];
  if (first === undefined) return undefined;
  const unready = pods.filter(({ state }) => state === 'starting' || state === 'failing');
  const tone = unready.some(({ state }) => state === 'failing') ? 'bad' : 'warning';
  const [id, more] = [options.id ?? `more:${first.key}`, t('form.pods.more', { n })];
  return centred(
    {
      padding: [2, gap],
      paint: surface(GROUND, { stroke: LINE }),
      ...options,
      id,
      evidence: counted(pods),
      target: { kind: 'group', id, label: more, keys: pods.map(({ key }) => key) },
    },
    bold(more, label, 'var(--t2)'),
    unready.length > 0 && bold(t('form.pods.unready', { n: unready.length }), label, inkOf(TONES[tone])),
  );
}
