/** kubectl's request passes kube-apiserver's three checks, and its Pod is stored in etcd. */
import { type Box, column, row } from '../../diagram/box.ts';
import { connect } from '../../forms/parts/connect.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { apiserverPanel, etcdPanel, panel, titleRow } from '../../forms/parts/panels.ts';
import { paper } from '../../forms/parts/records.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, icon, inkOf, surface, tint, TONES, word } from '../../shapes/basics.ts';
import type { Gate } from '../../shapes/poses/pose.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { API_COLOUR, middle, SOFT, type TourPod } from './parts.ts';

function gateBox(
  { id, name, result, tone }: Gate,
  i: number,
  { scale, isNarrow }: Sketch,
  t: Translate,
): Box {
  const [colour, side] = [TONES[tone], scale.subject * (isNarrow ? 2.4 : 4.4)];
  const paint = surface(tint(colour), { stroke: colour, strokeWidth: 2, radius: 14 });
  return (isNarrow ? row : column)(
    { gap: scale.padding, align: 'centre', cue: 0.5 + i * 0.08 },
    centred({ id: `gate:${id}`, width: side, height: side, paint }, icon(id, side * 0.6, colour)),
    column(
      { gap: 2, align: isNarrow ? 'start' : 'centre' },
      bold(name, scale.subject),
      word(t(`architecture.gate.${id}`), scale.label, SOFT),
      row({ gap: 4 }, icon(tone, scale.label, colour), bold(result, scale.label, inkOf(colour))),
    ),
  );
}

export const gatesDrawing =
  (gates: readonly Gate[], { key, name, colour }: TourPod, t: Translate): Drawing =>
  (sketch) => {
    const { scale, isNarrow } = sketch;
    const client = middle(panel({ id: 'kubectl' }, scale, titleRow('client', 'kubectl', scale)));
    const checks = flow(
      sketch,
      { gap: isNarrow ? scale.gap : scale.padding * 1.5, padding: [isNarrow ? 0 : scale.subject * 2.5, 0] },
      ...gates.map((gate, i) => gateBox(gate, i, sketch, t)),
    );
    const store = middle(
      etcdPanel(scale, { id: 'etcd' }, { ...paper({ key, kind: 'Pod', name, colour }, scale), cue: 0.95 }),
    );
    const room = lane(scale.subject * 5.2, 40);
    sketch.fill(middle(flow(sketch, {}, client, room, apiserverPanel(scale, {}, checks), room, store)));
    const trail = (index: number, verb: string) => ({ verb, colour: API_COLOUR, turn: { index, count: 2 } });
    connect(sketch, 'kubectl', 'apiserver', trail(0, t('architecture.create')));
    connect(sketch, 'apiserver', 'etcd', trail(1, t('architecture.store')));
    for (const [i, { id }] of (isNarrow ? [] : gates.slice(1)).entries())
      connect(sketch, `gate:${gates[i]?.id}`, `gate:${id}`, {
        colour: TONES.good,
        width: 3,
        span: [0.5 + i * 0.08, 0.58 + i * 0.08],
      });
  };
