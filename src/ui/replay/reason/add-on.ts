/** An add-on's Reason, inside the Pod in which the add-on runs. */
import { keyOf } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Reason } from '../../../protocol/reason.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { nodePanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { code, GROUND, inkOf, surface, word } from '../../shapes/basics.ts';
import { reasonBox } from '../../shapes/control-plane/reason.ts';
import { cueOf, type Drawing } from '../../shapes/sketch.ts';
import { openPodShape } from '../../shapes/things/pod.ts';
import { viewOf } from '../../story/motions/reasons.ts';
import { drawOnNode, reasonWidthOf } from './on-node.ts';

export const addOnDrawing =
  (reason: Reason, pod: Pod, cluster: Snapshot, client: string, t: Translate): Drawing =>
  (sketch) => {
    const { scale, isNarrow } = sketch;
    const [colour, node] = [cluster.colourOf(pod), pod.spec.nodeName ?? ''];
    const key = `pods/${keyOf(pod)}`;
    const open = column(
      {
        ...openPodShape({ key, evidence: stored(key, pod) }, colour),
        paint: surface(GROUND, { stroke: colour, strokeWidth: 2.4, radius: 10 }),
        grow: 1,
        gap: scale.gap,
        padding: scale.padding,
      },
      row(
        { gap: scale.gap },
        word('Pod', scale.label, 'var(--t2)'),
        code(elide(appOf(pod).name, isNarrow ? 24 : 40), scale.subject, inkOf(colour)),
      ),
      reasonBox(viewOf({ reason }, cluster, t), scale, reasonWidthOf(sketch), cueOf({ index: 0, count: 1 })),
    );
    drawOnNode(sketch, cluster, t, client, node, nodePanel(node, scale, { grow: 1 }, open));
  };
