/** In the Helm client, a value drops into a template's gap and ends up in the manifest. */
import { type Box, type Child, column, row, SPACER, text } from '../../../diagram/box.ts';
import { centreOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { connect } from '../../parts/connect.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import { panel, titleRow } from '../../parts/panels.ts';
import { stampedIf } from '../../parts/records.ts';
import type { Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { type ExcerptRow, excerptOf } from './manifest-excerpt.ts';
import { type Release } from './release-history.ts';

const ROWS_MAX = { values: 3, manifest: 8, templates: 4 };
const LETTERS_MAX = 38;
const SIGN_COLOURS = { '': INK, '+': inkOf(TONES.good), '-': inkOf(TONES.bad) };

export interface Scene extends Release {
  readonly reading: Reading;
  readonly stageCount: number;
  readonly isRendered: boolean;
  /** Helm has sent nothing yet, so it has the whole picture. */
  readonly isLocal: boolean;
}

const cut = (line: string, letters = LETTERS_MAX): string =>
  line.length > letters ? `${line.slice(0, letters - 1)}…` : line;

const file = (id: string, title: string, scale: Scale, remark: Child, ...lines: readonly Child[]): Box =>
  column(
    {
      id,
      gap: scale.gap / 2,
      padding: [scale.gap, scale.gap],
      paint: surface('var(--bg)', { stroke: LINE, strokeWidth: 1.5 }),
    },
    row(
      { gap: 5 },
      icon('file', scale.label, 'var(--t2)'),
      word(title, scale.label, 'var(--t2)'),
      SPACER,
      remark,
    ),
    ...lines,
  );

const marked = (id: string, content: string, size: number): Box =>
  row({ id, padding: [0, 4], paint: HIGHLIGHT }, code(content, size));

/** A line of YAML whose value is marked. */
function markedLine(id: string, line: string, size: number): Box {
  const at = line.indexOf(': ') + 1;
  return row({ gap: size / 3 }, code(line.slice(0, at), size), marked(id, line.slice(at).trim(), size));
}

function manifestFile(
  { reading, content: full, isRendered }: Scene,
  scale: Scale,
  rowsMax: number,
  extraLetters: number,
): Box {
  const [{ t }, content] = [reading, reading.has('hide:changes') ? { ...full, previous: '' } : full];
  const { rows, omittedCount } = excerptOf(content, rowsMax);
  const { path = '', value = '' } = content.values[0] ?? {};
  const filled = `${content.templateLines[path]?.split(':')[0]}: ${value}`;
  // Of several such lines, some may have the value by chance.
  const [match, another] = rows.filter(
    (one) => one.text.replace(/^(?:requests|limits)\./, '') === filled && one.sign !== '-',
  );
  const size = scale.subject;
  const line = (one: ExcerptRow) => {
    const { text: own, sign, template } = one;
    if (template !== undefined)
      return bold(
        elide(`${sign} ${own}`.trim(), LETTERS_MAX + 2 * extraLetters),
        scale.label,
        sign === '' ? 'var(--t2)' : SIGN_COLOURS[sign],
      );
    return row(
      { padding: [0, scale.padding] },
      one === match && another === undefined
        ? markedLine('release:filled', cut(own, 28 + extraLetters), size)
        : text((own.includes('image: ') ? elide : cut)(`${sign} ${own}`.trim(), 28 + extraLetters), {
            size,
            isMono: true,
            isBold: true,
            colour: SIGN_COLOURS[sign],
          }),
    );
  };
  const title = t(content.previous ? 'form.release.changes' : 'form.release.manifest');
  const more = omittedCount > 0 && word(t('form.release.more', { n: omittedCount }), scale.label);
  const sheet = isRendered
    ? file('release:manifest', title, scale, more, {
        ...column({ id: 'release:lines', gap: 1 }, ...rows.map(line)),
        cue: 0.75,
      })
    : file(
        'release:manifest',
        title,
        scale,
        false,
        centred({ grow: 1 }, bold('?', scale.subject * 1.6, QUIET)),
      );
  return { ...sheet, grow: 1 };
}

function valuesFile({ reading: { t }, content: { values } }: Scene, scale: Scale): Box {
  const chartDefault = values[0]?.chartDefault ?? '';
  const remark =
    values.length > 1
      ? t('form.release.count', { n: values.length })
      : chartDefault && t('form.release.default', { value: cut(chartDefault, 12) });
  return file(
    'release:values',
    t('form.release.values'),
    scale,
    remark !== '' && word(remark, scale.label),
    ...values
      .slice(0, ROWS_MAX.values)
      .map(({ path, value }, i) =>
        markedLine(
          `release:value:${i}`,
          cut(`${elide(path, Math.max(14, 26 - value.length))}: ${value}`, 28),
          scale.subject,
        ),
      ),
    values.length === 0 && word(t('form.storage.none'), scale.subject),
  );
}

const chartFilesOf = (content: Scene['content']): readonly string[] =>
  [
    'values.yaml',
    ...new Set(excerptOf(content, ROWS_MAX.manifest).rows.flatMap(({ template }) => template || [])),
  ].slice(0, ROWS_MAX.templates + 1);

function chartFile(
  { reading, content, chart, preparedAtUs, revisions, isLocal }: Scene,
  scale: Scale,
  isNarrow: boolean,
): Box {
  const path = content.values[0]?.path ?? '';
  const line = content.templateLines[path];
  // Of a long line, the part that names the value matters.
  const template =
    line && line.length > LETTERS_MAX
      ? `${line.split(':')[0]}: …${line.slice(line.indexOf(`.Values.${path}`))}`
      : line;
  const isChanged =
    preparedAtUs > reading.sinceUs && revisions.length > 1 && revisions.at(-2)?.chart !== chart;
  return file(
    'release:chart',
    reading.t('form.release.chart'),
    scale,
    valueBox(stampedIf(isChanged, plain('', elide(chart, 20))), INK, scale),
    ...(isLocal && !isNarrow ? chartFilesOf(content) : []).map((name) =>
      code(elide(name, 36), scale.label, 'var(--t2)'),
    ),
    template !== undefined && markedLine('release:gap', cut(template), scale.label),
  );
}

/** What the manifest comes from. A rollback renders nothing. */
function sourceFiles(scene: Scene, scale: Scale, isNarrow: boolean): readonly Box[] {
  const [{ t }, n] = [scene.reading, scene.restored];
  if (scene.isUninstall) return [];
  return n
    ? [
        file(
          'release:stored',
          t('form.release.read'),
          scale,
          false,
          bold(t('form.release.stored', { n }), scale.subject),
          word(t('form.release.reused'), scale.label, 'var(--t2)'),
        ),
      ]
    : [
        ...(scene.isLocal && scene.content.values.length === 0 ? [] : [valuesFile(scene, scale)]),
        chartFile(scene, scale, isNarrow),
      ];
}

export function clientPanel(scene: Scene, { scale: usual, isNarrow, area }: Sketch): Box {
  const zoom = scene.isLocal && area.width > 1000 ? 1.25 : 1;
  const scale = { ...usual, subject: usual.subject * zoom, label: usual.label * zoom, gap: usual.gap * zoom };
  const {
    reading: { t, us },
    exitedAtUs,
  } = scene;
  const gap = scale.label * (isNarrow ? 1.3 : 1.7);
  const sources = sourceFiles(scene, scale, isNarrow);
  const manifest = manifestFile(
    scene,
    scale,
    isNarrow && !scene.isLocal ? 3 : ROWS_MAX.manifest,
    zoom > 1 ? 6 : 0,
  );
  return panel(
    { id: 'helm', evidence: scene.evidence, gap: scale.gap },
    scale,
    titleRow(
      'client',
      'Helm',
      scale,
      word(t('form.release.client'), scale.label, 'var(--t2)'),
      SPACER,
      exitedAtUs <= us && bold(t('form.pod.finished'), scale.label),
    ),
    scene.isLocal && !isNarrow
      ? row({ grow: 1, gap: scale.subject * 3 }, column({ grow: 1, gap }, ...sources), manifest)
      : column({ grow: 1, gap }, ...sources, manifest),
  );
}

export function drawRendering(
  sketch: Sketch,
  { reading, content, stageCount, preparedAtUs, evidence }: Scene,
): void {
  const ids = ['release:stored', 'release:values', 'release:chart', 'release:manifest'].filter((id) =>
    sketch.items.some((item) => item.id === id),
  );
  for (const [i, id] of ids.slice(1).entries())
    connect(sketch, ids[i] ?? '', id, { id: `fills:${i}`, evidence, colour: 'var(--t2)' });
  const stops = ['release:value:0', 'release:gap', 'release:filled'].flatMap(
    (id) => sketch.items.find((item) => item.id === id)?.rect ?? [],
  );
  if (stops.length < 3 || (stageCount > 2 && preparedAtUs <= reading.sinceUs)) return;
  sketch.send(
    marked('release:dropped', cut(content.values[0]?.value ?? '', 16), sketch.scale.subject * 1.4),
    stops.map(centreOf),
    [0.15, 0.75],
  );
}
