/** etcd opens into its members with their logs or their layers, or into its history. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { column } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { wrapText } from '../../../diagram/measure-text.ts';
import { ETCD } from '../../../cluster-model/components/topology.ts';
import { code, TONES } from '../../../shapes/basics.ts';
import { defineForm } from '../../declare.ts';
import { apiserverPanel, etcdPanel } from '../../parts/panels.ts';
import { formPodOf, podBlock } from '../../parts/pods.ts';
import { subjectPodsOf } from '../../parts/subjects.ts';
import { declaration } from './declaration.ts';
import { ANCHORS } from '../../../shapes/sketch.ts';
import { drawElection } from './election.ts';
import { drawLayers } from './layers.ts';
import { raftLayoutOf } from './layout.ts';
import { drawLogs } from './logs.ts';
import { drawLinks, drawVotes } from './margin.ts';
import { drawMembers, drawQuorum } from './member-rows.ts';
import { motionOf, poseAt } from './motion.ts';
import { drawArrow, drawVerb, type Scene, travelOf } from './pieces.ts';
import { raftStepOf } from './raft-step.ts';
import { revisionsDrawing } from './revisions.ts';

/** kube-apiserver, the error that it got, and beside it the step's Pod, once that runs. */
function drawClient(scene: Scene): void {
  const { sketch, layout, pose, reading, step } = scene;
  const { scale, area, isNarrow } = sketch;
  const { unit, clientY, panel: etcd } = layout;
  const [left, height] = [layout.body.x - unit * 1.6, bottomOf(area) - clientY];
  const card = sketch.fill(
    apiserverPanel(scale, { padding: 0, align: 'centre', justify: 'centre' }),
    rect(left, clientY, rightOf(area) - left, height),
  );
  const pod = (step.parts.includes('quorum') ? subjectPodsOf(reading) : []).find(
    (one) => one.status?.phase === 'Running' && isPodActive(one),
  );
  if (pod?.spec.nodeName) {
    const state = isNarrow ? 'Running' : reading.t('raft.onNode', { node: pod.spec.nodeName });
    const note = reading.has('hide:states') ? pod.spec.nodeName : state;
    const block = podBlock({ ...formPodOf(pod, reading), isSubject: false }, scale, note, {
      padding: [2, scale.gap],
    });
    sketch.fill(block, rect(area.x, bottomOf(area) - block.height, left - area.x - unit, block.height));
  }
  const error = pose.motion.rounds.flat().find(({ verb }) => verb === 'error');
  const x = rightOf(card) - unit * 3;
  if (error === undefined) {
    if (pose.motion.write === undefined)
      sketch.wire('client', [point(centreOf(card).x, bottomOf(etcd)), point(centreOf(card).x, clientY)]);
    return;
  }
  const [travel, size] = [travelOf(scene, error), Math.min(unit, 20)];
  const lines = wrapText(error.label, { size, isBold: true, isMono: true }, x - card.x, 2);
  drawArrow(sketch, 'error', [point(x, bottomOf(etcd)), point(x, clientY)], { ...travel, colour: TONES.bad });
  drawVerb(sketch, 'error', column({ align: 'end' }, ...lines.map((line) => code(line, size, TONES.bad))), {
    at: point(x - 12, (bottomOf(etcd) + clientY) / 2),
    ...travel,
    anchor: ANCHORS.right,
  });
}

export const raftForm = defineForm(declaration, (reading) => {
  const { trace, topology, sinceUs, us, subjects } = reading;
  const step = raftStepOf(reading);
  const ids = topology.components.find(({ id }) => id === ETCD)?.parts ?? [];
  if (ids.length === 0) return undefined;
  if (step.form === 'history') return revisionsDrawing(reading, ids, step.parts.includes('v2'));
  const motion = motionOf(trace, ids, { atUs: sinceUs, standUs: us }, step);
  const drawBody = { logs: drawLogs, layers: drawLayers, election: drawElection }[step.form];
  const keys = [
    ETCD,
    ...step.parts.map((part) => `raft:${part}`),
    ...subjects.filter((key) => key === step.object),
    ...step.links,
  ];
  return (sketch) => {
    const layout = raftLayoutOf(sketch, ids.length, {
      hasGauge: step.form === 'logs' && step.parts.includes('quorum'),
      isElection: step.form === 'election',
    });
    const scene: Scene = { sketch, reading, layout, step, pose: poseAt(motion, sketch.play()) };
    const { scale } = sketch;
    sketch.fill(
      etcdPanel(scale, {
        // With larger text, a phone would have room for only one entry.
        width: scale.subject * (step.form === 'election' ? 22 : 26),
        padding: [scale.gap, scale.padding],
        target: { kind: 'group', id: ETCD, label: ETCD, keys },
      }),
      layout.panel,
    );
    for (const draw of [drawLinks, drawMembers, drawBody, drawVotes, drawQuorum, drawClient]) draw(scene);
  };
});
