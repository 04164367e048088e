/** The left side of a picture of open nodes: the records in etcd, and their way to a program on each node. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { deleted, observed, observedAll, stored } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../diagram/geometry.ts';
import { etcdPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { nodeNameOfPart } from '../../narration/captions/caption-names.ts';
import { inkOf, word } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import { fittedCode } from '../../shapes/fitted-code.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { type RecordLook, recordShape } from '../../shapes/things/record.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { fullNameOf, nameOf } from '../../story/poses/names.ts';
import { drawPlaces, foldedBox } from '../parts/places.ts';

/** The trail turns in kube-apiserver, to the right of its name. */
const PLANE_WIDTH_MIN = 165;

export const isRoomy = ({ area }: Sketch): boolean => area.width >= 1000;

export const fieldRow = (name: string, value: Box, { scale }: Sketch): Box =>
  row({ gap: 8 }, word(name, scale.label, 'var(--t2)'), SPACER, value);

export function recordCard(
  key: string,
  object: KubeObject,
  { width, ...look }: RecordLook & { readonly width: number },
  { scale }: Sketch,
  ...lines: readonly Child[]
): Box {
  const evidence = (look.state === 'gone' ? deleted : stored)(key, object);
  return column(
    { ...recordShape(key, { ...look, evidence }), padding: [scale.gap, scale.padding] },
    row({}, word(object.kind, scale.label, 'var(--t2)'), row({ width: 12 })),
    fittedCode(
      (object.kind === 'EndpointSlice' ? fullNameOf : nameOf)(object),
      scale.subject,
      width,
      inkOf(look.colour),
    ),
    ...lines,
  );
}

interface Opened {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly records: readonly Box[];
  readonly nodes: ReadonlyMap<string, Box>;
  /** Whoever connects to the nodes from outside the cluster. */
  readonly callers?: Box;
  /** The first of two trails, which ends at the receivers of its messages on the open nodes. */
  readonly delivery?:
    | { readonly messages: readonly HopEvent[]; readonly verb: string; readonly colour: string }
    | undefined;
}

export function drawOpenNodes(
  sketch: Sketch,
  { cluster, t, records, nodes, callers, delivery }: Opened,
): void {
  const { scale, isNarrow } = sketch;
  const etcd = etcdPanel(
    { ...scale, subject: scale.label },
    { id: 'etcd', padding: scale.gap + 2, width: PLANE_WIDTH_MIN },
    ...records,
  );
  const client = foldedBox('client', '', { id: 'client', isBroken: false, gap: 0 });
  const gap = delivery ? scale.label + 34 : 10;
  drawPlaces(sketch, {
    cluster,
    t,
    client,
    etcd,
    nodes,
    callers,
    inlet: 8,
    rise: isNarrow ? 14 : gap,
    outlet: isNarrow ? gap : 36,
  });
  if (delivery === undefined) return;
  const { messages, verb, colour } = delivery;
  const [store, server, span] = [sketch.rectOf('etcd'), sketch.rectOf('apiserver'), spanOf(0, 2)];
  const hub = point(rightOf(server) - 14, centreOf(server).y);
  const label = trailLabel(0, verb, colour, scale, observedAll(messages));
  for (const node of nodes.keys()) {
    const [first, ...rest] = messages.filter(({ to }) => nodeNameOfPart(to) === node);
    if (first === undefined) continue;
    const [panel, agent] = [sketch.rectOf(nodeId(node)), sketch.rectOf(partId(first.to))];
    const [x, { y }] = [(rightOf(server) + panel.x) / 2, centreOf(agent)];
    // On a phone, etcd lies between kube-apiserver and the node.
    const points = isNarrow
      ? [
          point(hub.x, store.y),
          hub,
          point(rightOf(panel) - 2, hub.y),
          point(rightOf(panel) - 2, y),
          point(rightOf(agent), y),
        ]
      : [point(hub.x, bottomOf(store)), hub, point(x, hub.y), point(x, y), point(agent.x, y)];
    sketch.wire(`delivery:${node}`, points, {
      colour,
      width: 3,
      isDotted: true,
      evidence: observed(first, ...rest),
      junction: hub,
      span,
    });
  }
  const at = isNarrow
    ? point(rightOf(server) - label.width / 2 + 6, bottomOf(store) + gap / 2 + 3)
    : point(hub.x + 14 - label.width / 2, server.y - gap / 2);
  sketch.label('delivery', { ...label, cue: span[0] }, at);
}
