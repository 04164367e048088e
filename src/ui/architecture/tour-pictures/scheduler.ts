/** One scheduling decision: the filter, the score and the binding. */
import type { Decision } from '../../../protocol/view-state.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { connect } from '../../forms/parts/connect.ts';
import { keepTop, moreLine } from '../../forms/parts/fold.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { statusBox } from '../../forms/parts/marks.ts';
import { panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type DecidedNode, nodesInOrder, passesFilters } from '../../narration/decision/checks.ts';
import { bold, GROUND, INK, LINE, type Scale, surface, tint, TONES, word } from '../../shapes/basics.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { decidingPluginOf, hasPluginText, rawScoreOf } from '../../story/poses/scores.ts';
import { API_COLOUR, servedBox, copyBox, middle, podRecord, SOFT, type TourPod } from './parts.ts';

const NODES_MAX = 3;
const SCORE_MAX = 100;
/** In units of the subject's size. */
const WIDTHS = { wide: { filter: 14, score: 11 }, narrow: { filter: 11.5, score: 6.5 } } as const;
const CUES = { filter: 0.45, score: 0.6 } as const;

const widthsOf = ({ isNarrow }: Sketch) => WIDTHS[isNarrow ? 'narrow' : 'wide'];

/** The node's requested CPU, followed by the Pod's request, which may reach past its end. */
function trackBox(node: DecidedNode, { asks }: Decision, colour: string, sketch: Sketch): Box {
  const [{ subject }, { capacity, freeMilliCpu }] = [sketch.scale, node];
  const widthOf = (milliCpu: number) =>
    (subject * (widthsOf(sketch).filter - 2) * milliCpu) / capacity.milliCpu;
  const [height, ink] = [subject * 1.2, passesFilters(node) ? colour : TONES.bad];
  const left = freeMilliCpu - asks.milliCpu;
  const request = surface(tint(ink, 0.2), { stroke: ink, strokeWidth: 2, isDashed: true, radius: 3 });
  return row(
    {},
    row({
      width: widthOf(capacity.milliCpu - freeMilliCpu),
      height,
      paint: surface('var(--line2)', { radius: 3 }),
    }),
    row({ width: widthOf(Math.min(asks.milliCpu, freeMilliCpu)), height, paint: request }),
    left > 0 && row({ width: widthOf(left), height, paint: surface(GROUND, { stroke: LINE, radius: 3 }) }),
    row({ width: 3, height: height + 8, paint: surface(INK, { radius: 1 }) }),
    left < 0 && row({ width: widthOf(-left), height, paint: surface(TONES.bad, { radius: 3 }) }),
  );
}

function verdictOf(node: DecidedNode, t: Translate) {
  if (passesFilters(node)) return { text: t('architecture.filter.fits'), tone: 'good' } as const;
  const isFull = node.filters.some(({ lacks }) => lacks !== undefined);
  return { text: t(isFull ? 'architecture.filter.full' : 'architecture.filter.no'), tone: 'bad' } as const;
}

function scoreBox(score: number, isChosen: boolean, sketch: Sketch): Box {
  const { subject, gap } = sketch.scale;
  const paint = surface(isChosen ? API_COLOUR : tint(API_COLOUR, 0.4), { radius: 4, isGrowing: true });
  const width = Math.max(3, (subject * widthsOf(sketch).score * score) / SCORE_MAX);
  return row(
    { gap, cue: CUES.score },
    row({ width, height: subject * 1.8, paint }),
    bold(String(score), subject * 1.2),
    !sketch.isNarrow && word(`/ ${SCORE_MAX}`, sketch.scale.label, SOFT),
  );
}

function nodeRow(
  node: DecidedNode,
  decision: Decision,
  plugin: string,
  colour: string,
  sketch: Sketch,
  t: Translate,
): Box {
  const [{ scale }, isChosen] = [sketch, node.name === decision.chosen];
  const free = word(
    t('scene.cpusFree', { cpu: Math.round(node.freeMilliCpu / 100) / 10 }),
    scale.label,
    SOFT,
  );
  const verdict = { ...statusBox(verdictOf(node, t), scale), cue: CUES.filter };
  return row(
    {
      id: `candidate:${node.name}`,
      gap: scale.padding,
      padding: [scale.gap, scale.padding],
      paint: surface(GROUND, {
        stroke: isChosen ? INK : LINE,
        strokeWidth: isChosen ? 2.5 : 1.4,
        radius: 10,
      }),
    },
    column(
      { gap: 3, width: scale.subject * widthsOf(sketch).filter },
      row({ gap: scale.gap }, bold(node.name, scale.subject), SPACER, verdict),
      trackBox(node, decision, colour, sketch),
      free,
    ),
    row(
      { width: scale.subject * widthsOf(sketch).score },
      passesFilters(node) && scoreBox(rawScoreOf(node, plugin), isChosen, sketch),
    ),
  );
}

const headingBox = (index: number, verb: string, detail: string, width: number, scale: Scale): Box =>
  column(
    { width: scale.subject * width, align: 'start' },
    trailLabel(index, verb, API_COLOUR, scale),
    word(detail, scale.label, SOFT),
  );

export function schedulingDrawing(decision: Decision, pod: TourPod, t: Translate): Drawing {
  const all = nodesInOrder(decision);
  const shown = keepTop(all, NODES_MAX, ({ name }) => Number(name === decision.chosen));
  const plugin = decidingPluginOf(decision) ?? 'NodeResourcesFit';
  const scored = hasPluginText(plugin) ? t.say({ code: `scene.plugin.${plugin}` }) : plugin;
  const needs = t('architecture.filter.needs', { cpu: decision.asks.milliCpu / 1000 });
  return (sketch) => {
    const [{ scale, isNarrow }, widths] = [sketch, widthsOf(sketch)];
    const scheduler = panel(
      { id: 'scheduler' },
      scale,
      row(
        { gap: scale.gap },
        titleRow('scheduler', 'kube-scheduler', scale),
        SPACER,
        !isNarrow && copyBox(pod, scale),
      ),
      row(
        { gap: scale.padding, padding: [0, scale.padding] },
        headingBox(0, t('architecture.filter'), needs, widths.filter, scale),
        headingBox(1, t('architecture.score'), scored, widths.score, scale),
      ),
      ...shown.map((node) => nodeRow(node, decision, plugin, pod.colour, sketch, t)),
      moreLine(all.length - shown.length, scale, t),
    );
    const server = servedBox(scale, t, { ...podRecord(pod, decision.chosen, scale), cue: 0.9 });
    const beside = isNarrow ? server : column({}, row({ height: scale.subject * 4.5 }), server);
    sketch.fill(middle(flow(sketch, {}, scheduler, lane(scale.subject * 6, 40), beside)));
    connect(sketch, isNarrow ? 'scheduler' : `candidate:${decision.chosen}`, 'apiserver', {
      verb: t('architecture.bind'),
      colour: API_COLOUR,
      turn: { index: 2, count: 3 },
    });
  };
}
