/** Each kubelet watches only the Pods of its own node, so one of them hears of a new Pod. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { connect } from '../../forms/parts/connect.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import { nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { code, QUIET, type Scale, word } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { API_COLOUR, servedBox, copyBox, middle, newTag, podRecord, SOFT, type TourPod } from './parts.ts';

const OTHERS_MAX = 2;
const KNOWN_MAX = 1;

const selectorBox = (node: string, isMatch: boolean, scale: Scale, t: Translate): Box =>
  row(
    { gap: scale.gap },
    word(t('architecture.watches'), scale.label, SOFT),
    row({ padding: [1, 5], ...(isMatch && { paint: HIGHLIGHT }) }, code(`nodeName=${node}`, scale.label)),
  );

/** `known` are the Pods that the kubelet had before. */
export const watchDrawing =
  (pod: TourPod, known: readonly TourPod[], nodes: readonly string[], t: Translate): Drawing =>
  (sketch) => {
    const { scale, isNarrow } = sketch;
    const others = nodes.filter((node) => node !== pod.node).slice(0, OTHERS_MAX);
    const kubelet = panel(
      { id: 'kubelet' },
      scale,
      titleRow('kubelet', 'kubelet', scale),
      selectorBox(pod.node, true, scale, t),
      { ...copyBox(pod, scale, SPACER, newTag(t('architecture.added'), scale)), cue: 0.8 },
      ...known.slice(0, KNOWN_MAX).map((one) => copyBox(one, scale)),
      known.length > KNOWN_MAX && word(t('architecture.otherPods'), scale.label, SOFT),
    );
    const folded = others.map((node) =>
      nodePanel(node, scale, {
        note: selectorBox(node, false, scale, t),
        padding: [scale.gap, scale.padding],
      }),
    );
    const right = column({ gap: scale.gap, grow: 2 }, nodePanel(pod.node, scale, {}, kubelet), ...folded);
    const server = servedBox(scale, t, podRecord(pod, pod.node, scale));
    sketch.fill(middle(flow(sketch, {}, server, lane(scale.subject * 9, 44), right)));
    connect(sketch, 'apiserver', isNarrow ? nodeId(pod.node) : 'kubelet', {
      verb: t('architecture.watch.added'),
      colour: API_COLOUR,
      isDotted: true,
      turn: { index: 0, count: 1 },
    });
    for (const node of isNarrow ? [] : others)
      connect(sketch, 'apiserver', nodeId(node), {
        verb: t('architecture.watch.nothing'),
        colour: QUIET,
        isDotted: true,
        hasArrow: false,
      });
  };
