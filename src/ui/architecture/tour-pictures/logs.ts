/** A log line on its node, and the lines of all nodes in Elasticsearch. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { crossFlow, flow, lane } from '../../forms/parts/layout.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import { nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { PAPER, PURPOSES } from '../../pictures/map/look.ts';
import { bold, centred, code, inkOf, LINE, QUIET, type Scale, surface, word } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { podId } from '../../shapes/things/pod.ts';
import { middle, runningBox, SOFT, type TourPod } from './parts.ts';

const { colour: COLOUR, fill: FILL } = PURPOSES.logs;
const ADD_ON = surface(FILL, { stroke: COLOUR, strokeWidth: 1.6, radius: 12 });
const OPEN = surface(PAPER, { stroke: COLOUR, strokeWidth: 2.5, radius: 12 });
/** A log line is no API object, so it is no paper card. */
const PLAIN = surface('var(--s3)', { stroke: LINE, radius: 6 });
const LETTERS_MAX = 24;

export interface PodLine {
  readonly pod: TourPod;
  readonly text: string;
  readonly time: string;
}

const trail = (index: number, verb: string) => ({ verb, colour: COLOUR, turn: { index, count: 3 } });

const fieldRow = (name: string, value: Box, scale: Scale): Box =>
  row({ gap: scale.padding }, word(name, scale.label, SOFT), SPACER, value);

/** `earlier` are the lines before it in the file. */
export const readDrawing =
  (
    { pod, text, time }: PodLine,
    earlier: readonly Omit<PodLine, 'pod'>[],
    runtime: string,
    t: Translate,
  ): Drawing =>
  (sketch) => {
    const [{ scale, isNarrow }, line] = [sketch, elide(text, LETTERS_MAX)];
    const file = column(
      { id: 'file', gap: 2, padding: scale.padding, paint: PLAIN },
      bold(t('form.log.file'), scale.subject),
      ...earlier.map((one) => code(`${one.time} ${elide(one.text, LETTERS_MAX)}`, scale.label, QUIET)),
      row({ paint: HIGHLIGHT, cue: 0.6 }, code(`${time} ${line}`, scale.label)),
    );
    const event = column(
      { gap: 3, padding: [scale.padding, scale.padding * 1.7], cue: 0.9, paint: PLAIN },
      fieldRow('message', code(line, scale.subject), scale),
      fieldRow('pod', code(pod.name, scale.subject, inkOf(pod.colour)), scale),
    );
    const agent = panel(
      { id: 'filebeat', paint: OPEN },
      scale,
      flow(
        sketch,
        { gap: scale.padding },
        middle(titleRow('file', 'Filebeat', scale), word(t('architecture.addsPod'), scale.label, SOFT)),
        SPACER,
        event,
      ),
    );
    const daemon = panel({ id: 'runtime' }, scale, titleRow('container', runtime, scale));
    const room = lane(scale.subject * 5.2, 34);
    const top = flow(sketch, {}, middle(runningBox(pod, scale)), room, middle(daemon), room, file);
    sketch.fill(
      middle(
        nodePanel(pod.node, scale, {}, top, row({ height: isNarrow ? 24 : scale.subject * 2.6 }), agent),
      ),
    );
    connect(sketch, podId(pod.key), 'runtime', trail(0, 'stdout'));
    connect(sketch, 'runtime', 'file', trail(1, t('form.log.write')));
    connect(sketch, 'file', 'filebeat', trail(2, t('form.log.read')));
  };

function documentBox({ pod, text }: PodLine, isFound: boolean, scale: Scale): Box {
  const outline = isFound && { stroke: 'var(--barrier)', strokeWidth: 4 };
  return column(
    {
      grow: 1,
      justify: 'centre',
      padding: [scale.gap / 2, scale.padding * 1.7],
      cue: 0.6,
      paint: { ...PLAIN, ...outline },
    },
    code(elide(text, LETTERS_MAX), scale.label),
    row(
      { gap: scale.padding },
      code(pod.name, scale.label, inkOf(pod.colour)),
      SPACER,
      word(pod.node, scale.label, SOFT),
    ),
  );
}

/** `lines` has one stored line from each node. Kibana searches for the app `query`. */
export const storeDrawing =
  (lines: readonly PodLine[], query: string, t: Translate): Drawing =>
  (sketch) => {
    const { scale, isNarrow } = sketch;
    const isFound = ({ pod }: PodLine) => pod.app === query;
    const agents = lines.map(({ pod: { node } }) =>
      centred(
        { id: `filebeat:${node}`, grow: 1, padding: scale.gap, paint: ADD_ON },
        bold('Filebeat', isNarrow ? scale.label : scale.subject),
        word(node, scale.label, SOFT),
      ),
    );
    const collector = centred(
      { id: 'logstash', padding: scale.gap, paint: ADD_ON },
      bold('Logstash', scale.subject),
      word(t('architecture.batches'), scale.label, SOFT),
    );
    const store = panel(
      { id: 'elasticsearch', paint: OPEN, gap: isNarrow ? scale.gap : scale.padding },
      scale,
      titleRow('etcd', 'Elasticsearch', scale),
      ...lines.map((line) => documentBox(line, isFound(line), scale)),
    );
    const search = panel(
      { id: 'kibana', paint: OPEN },
      scale,
      (isNarrow ? row : column)(
        { gap: scale.gap, align: 'centre' },
        titleRow('search', 'Kibana', scale),
        row({ padding: [2, scale.padding], paint: HIGHLIGHT }, code(query, scale.subject)),
        bold(t('architecture.found', { n: lines.filter(isFound).length, of: lines.length }), scale.label),
      ),
    );
    const room = lane(scale.subject * 5.4, 36);
    const left = crossFlow(sketch, { gap: scale.padding }, ...agents);
    sketch.fill(
      middle(
        flow(
          sketch,
          { height: isNarrow ? 0 : scale.subject * 17 },
          left,
          room,
          collector,
          room,
          store,
          room,
          middle(search),
        ),
      ),
    );
    for (const [i, { pod }] of lines.entries())
      connect(sketch, `filebeat:${pod.node}`, 'logstash', trail(0, i === 0 ? t('form.log.ship') : ''));
    connect(sketch, 'logstash', 'elasticsearch', trail(1, t('form.log.store')));
    connect(sketch, 'kibana', 'elasticsearch', { ...trail(2, t('architecture.search')), at: 0.3 });
    connect(sketch, 'elasticsearch', 'kibana', {
      colour: COLOUR,
      at: 0.75,
      span: [0.88, 0.98],
      verb: t('architecture.results'),
    });
  };
