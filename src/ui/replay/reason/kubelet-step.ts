/** A kubelet's Reason, inside its node and above the container that it is about. */
import type { Pod } from '../../../kube/types/pod.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Reason } from '../../../protocol/reason.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER, text } from '../../diagram/box.ts';
import { bottomOf, centreOf, point } from '../../diagram/geometry.ts';
import { elide, wrapText } from '../../diagram/measure-text.ts';
import { nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { ReplayStep } from '../../narration/story-step.ts';
import {
  centred,
  code,
  INK,
  inkOf,
  noteBox,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { reasonBox } from '../../shapes/control-plane/reason.ts';
import { cueOf, type Drawing, type Sketch } from '../../shapes/sketch.ts';
import { blockLook, openPodShape } from '../../shapes/things/pod.ts';
import { shortProbe } from '../../story/motions/kubelet-waits.ts';
import { viewOf } from '../../story/motions/reasons.ts';
import { statusField } from '../../story/poses/fields.ts';
import { isKubeletWaiting, prefixOf } from '../../story/poses/reason.ts';
import { type DrawnStep, isStageStep } from '../../story/stage-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clusterAt } from '../parts/places.ts';
import { addOnDrawing } from './add-on.ts';
import { type Attempt, attemptOf } from './attempt.ts';
import { drawOnNode, reasonWidthOf } from './on-node.ts';

const DRAWING_IN_SECONDS = 3;

/** The kubelet's own words. */
function messageBox(message: string, tone: string, { label, gap }: Scale, width: number): Box {
  const font = { size: label, colour: inkOf(tone), isMono: true };
  return column(
    {
      id: 'message',
      padding: gap,
      paint: surface(tint(tone, 0.08)),
      cue: cueOf({ index: 1, count: 2 }),
    },
    ...wrapText(message, font, width - 2 * gap, 3).map((line) => text(line, font)),
  );
}

/** The app's container, which waits for an init container. */
function nextBox({ spec }: Pod, container: string, colour: string, scale: Scale, t: Translate): Child {
  const { paint, ink } = blockLook({ state: 'starting' }, colour);
  return (
    spec.initContainers?.some(({ name }) => name === container) &&
    centred(
      { grow: 1, padding: scale.gap, paint },
      code(elide(spec.containers[0]?.name ?? '', 16), scale.subject, ink),
      word(t('scene.container.waiting'), scale.label, ink),
    )
  );
}

function podBox(
  reason: Reason,
  pod: Pod,
  colour: string,
  { scale, isNarrow, area }: Sketch,
  t: Translate,
): Box {
  const { subject, rule, params = {} } = reason;
  const isRunning = rule === 'probe' || isKubeletWaiting(reason);
  const { paint, ink } = blockLook({ state: isRunning ? 'ready' : 'failing' }, colour);
  const status = statusField(pod);
  const lettersMax = area.width < 1000 ? 14 : 30;
  const container = String(params['container'] ?? pod.spec.containers[0]?.name);
  const name = row(
    { gap: scale.gap },
    word('Pod', scale.label, 'var(--t2)'),
    code(elide(pod.metadata.name ?? '', isNarrow ? 18 : lettersMax + 10), scale.subject, inkOf(colour)),
  );
  const title = column(
    { align: 'start', justify: 'centre' },
    name,
    isKubeletWaiting(reason) &&
      status &&
      noteBox({ text: `${status.name}: ${status.value}`, tone: 'warning' }, scale.label),
  );
  const block = centred(
    { id: 'container', grow: 3, padding: scale.gap, paint },
    code(elide(container, lettersMax), scale.subject, ink),
    isKubeletWaiting(reason) && word(t('scene.container.running'), scale.label, ink),
  );
  const next = area.width >= 1000 && nextBox(pod, container, colour, scale, t);
  const options = {
    ...openPodShape({ key: subject, evidence: stored(subject, pod) }, colour),
    gap: scale.gap,
    padding: scale.gap * 1.5,
  };
  // The labels of the trails need the container's whole width.
  return isNarrow ? column(options, block, title) : row(options, title, SPACER, block, next);
}

const drawingOf =
  (
    reason: Reason,
    pod: Pod,
    attempt: Attempt | undefined,
    cluster: Snapshot,
    client: string,
    t: Translate,
  ): Drawing =>
  (sketch) => {
    const { scale, isNarrow } = sketch;
    const { rule, params: { message = '', request = '' } = {} } = reason;
    const width = reasonWidthOf(sketch);
    const view = viewOf({ reason }, cluster, t);
    const node = pod.spec.nodeName ?? '';
    const kubelet = panel(
      { id: 'kubelet', grow: 1 },
      scale,
      titleRow('kubelet', 'kubelet', scale),
      reasonBox(view, scale, width, cueOf({ index: 1, count: 2 })),
      message !== '' && {
        ...messageBox(String(message), TONES[view.verdict.tone], scale, width),
        evidence: attempt?.result ?? view.evidence,
      },
    );
    const open = nodePanel(
      node,
      scale,
      { grow: 1 },
      kubelet,
      row({ height: scale.label + 34 }),
      podBox(reason, pod, view.colour, sketch, t),
    );
    drawOnNode(sketch, cluster, t, client, node, open);
    if (attempt === undefined) return;
    const [top, target] = [bottomOf(sketch.rectOf('kubelet')), sketch.rectOf('container')];
    const [{ x }, y, half] = [
      centreOf(target),
      top + (scale.label + 34) / 2 + scale.gap,
      Math.min(target.width / (isNarrow ? 4 : 2) - 8, scale.subject * 5.5),
    ];
    const verb =
      rule === 'probe'
        ? elide(shortProbe(String(request)), isNarrow ? 12 : 18)
        : t.say({ code: `${prefixOf(reason)}.verb` });
    const [there, back] = [x - half, x + half * (isNarrow ? 1.4 : 0.8)];
    sketch.trail('try', [point(there, top), point(there, target.y)], {
      verb,
      evidence: attempt.evidence,
      colour: INK,
      index: 0,
      count: 2,
      at: point(there, y),
    });
    if (attempt.result === undefined) return;
    sketch.trail('result', [point(back, target.y), point(back, top)], {
      verb: t('reason.fails'),
      evidence: attempt.result,
      colour: TONES.bad,
      index: 1,
      count: 2,
      at: point(back, y),
    });
  };

/** Any other step stays as it is. */
export function withKubeletReason(
  step: ReplayStep,
  trace: TraceWindow,
  t: Translate,
): ReplayStep | DrawnStep {
  if (!isStageStep(step) || step.reason === undefined) return step;
  const { pose, poseBefore: _poseBefore, opening: _opening, reason, ...rest } = step;
  const cluster = clusterAt(trace, step.standUs);
  const author = reason.params?.['author'];
  const pod = cluster.index.get<Pod>(String(author ?? reason.subject));
  if (pod === undefined) return step;
  const attempt = author === undefined ? attemptOf(reason, pod, cluster, step.root) : undefined;
  const draw: Drawing = (sketch) => {
    const client = pose().client.name;
    if (author === undefined) drawingOf(reason, pod, attempt, cluster, client, t)(sketch);
    else addOnDrawing(reason, pod, cluster, client, t)(sketch);
  };
  return { ...rest, subjects: [], motionInSeconds: DRAWING_IN_SECONDS, draw };
}
