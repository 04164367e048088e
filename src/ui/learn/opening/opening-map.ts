/** The map of a lesson's cluster, with the place of its first step lit. */
import type { World } from '../../architecture/model/inventory.ts';
import { mapPoseOf } from '../../architecture/pose/pose.ts';
import { formNamed } from '../../forms/catalog.ts';
import { PLACES } from '../../forms/declare.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { LessonStoryStep } from '../../narration/story-step.ts';
import { PURPOSES } from '../../pictures/map/look.ts';
import type { MapPose, StationId } from '../../pictures/map/map-pose.ts';
import '../../forms/texts.ts';

/** The picture unfolds from the first station. */
const STATIONS: Readonly<Record<(typeof PLACES)[number], readonly StationId[]>> = {
  kubectl: ['kubectl'],
  'kube-apiserver': ['apiserver'],
  etcd: ['etcd'],
  'kube-controller-manager': ['controller-manager'],
  'kube-scheduler': ['scheduler'],
  'control-plane': ['apiserver', 'etcd', 'controller-manager', 'scheduler'],
  kubelet: ['kubelet'],
  runtime: ['runtime'],
  pod: ['front', 'back'],
  kernel: ['kernel'],
  coredns: ['coredns'],
  ingress: ['ingress'],
  dashboard: ['dashboard'],
  'metrics-server': ['metrics-server'],
  prometheus: ['prometheus'],
  logs: ['filebeat', 'logstash', 'elasticsearch', 'kibana'],
};

/** A form has the place that its locator shows. Any other step has the component or the node that it points at. */
export function openingPoseOf(world: World, step: LessonStoryStep, t: Translate): MapPose {
  const { form, subjects, standUs } = step;
  const place = form ? formNamed(form.name)?.place : PLACES.find((one) => subjects.includes(one));
  const node = [...(form?.keys ?? []), ...subjects].find((one) => one.startsWith('nodes/'));
  const base = mapPoseOf(world, standUs, { kind: 'overview', node: node?.slice('nodes/'.length) }, t);
  const lit: readonly string[] = place
    ? STATIONS[place].filter((id) => id in base.stations)
    : [node ?? '', 'kubelet', 'runtime', 'kube-proxy', 'kernel', 'front', 'back'];
  const [subject] = lit;
  // The map offers Karmada even to a cluster that is in no federation.
  const { karmada: _karmada, ...stations } = base.stations;
  const stops = lit.map((id) => [id, id === subject ? { action: t('locator.heading') } : {}] as const);
  return {
    ...base,
    stations,
    subject,
    corner: { kind: 'none' },
    light: { colour: PURPOSES.api.colour, stops: Object.fromEntries(stops), lines: [] },
  };
}
