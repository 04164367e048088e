/** The topics `helm:values` and `helm:manifest`: the client opens, and shows what a revision is made of. */
import { HELM_NOTE, type ReleaseContent } from '../../../../protocol/helm.ts';
import type { NoteEvent } from '../../../../protocol/trace.ts';
import { ease } from '../../../diagram/easing.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import { boundsOf, inflate, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { monoWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useSession } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Box, Fade, Label, Place } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import type { Topic, TopicProps } from '../model/topic.ts';
import { KUBECTL } from '../model/topology.ts';
import { excerptOf, type ExcerptRow } from './excerpt.ts';
import '../texts.ts';

const MANIFEST = 'helm:manifest';
const SUBJECTS = new Set(['helm:values', MANIFEST]);
const [SIZE, ROW, PADDING, GAP] = [18, 26, 14, 34];
const TITLE_HEIGHT = 48;
const ROWS_MAX = { values: 3, manifest: 8 } as const;
const SIGN_COLOURS = { '': 'var(--t1)', '+': 'var(--st-ready)', '-': FAILED } as const;

interface Sheet {
  readonly rows: readonly (ExcerptRow & { readonly remark?: string })[];
  readonly omittedCount: number;
}

function sheetsOf(note: NoteEvent) {
  const content = note.data as ReleaseContent;
  const shown = content.values.slice(0, ROWS_MAX.values);
  const values: Sheet = {
    rows: shown.map(({ path, value, chartDefault }) => ({
      text: `${path}: ${value}`,
      sign: '',
      remark: chartDefault,
    })),
    omittedCount: content.values.length - shown.length,
  };
  return {
    values: note.code === HELM_NOTE.uninstall ? undefined : values,
    manifest: excerptOf(content, ROWS_MAX.manifest),
  };
}

const SHEETS = new WeakMap<NoteEvent, ReturnType<typeof sheetsOf>>();

const heightOf = ({ rows, omittedCount }: Sheet) =>
  (Math.max(1, rows.length) + Math.sign(omittedCount) + 1) * ROW + PADDING;

function noteOf(trace: TraceWindow, step: StoryStep | undefined): NoteEvent | undefined {
  const event = step?.subjects?.some((subject) => SUBJECTS.has(subject))
    ? trace.eventById(step.event)
    : undefined;
  return event?.kind === 'note' && event.data !== undefined ? event : undefined;
}

function pictureOf(isNarrow: boolean, note: NoteEvent) {
  const sheets = SHEETS.get(note) ?? sheetsOf(note);
  SHEETS.set(note, sheets);
  const manifestY = TITLE_HEIGHT + (sheets.values ? heightOf(sheets.values) + GAP : 0);
  const panel = rect(0, 0, isNarrow ? 480 : 720, manifestY + heightOf(sheets.manifest) + PADDING);
  return { ...sheets, client: isNarrow ? rect(0, -80, 180, 60) : rect(-230, 0, 200, 140), panel, manifestY };
}

const planOf: Topic['planOf'] = (step, { trace, isNarrow }) => {
  const note = noteOf(trace, step);
  if (note === undefined) return undefined;
  const { client, panel } = pictureOf(isNarrow, note);
  return {
    cards: [KUBECTL],
    area: inflate(boundsOf([client, panel]), 6),
    side: isNarrow ? 'none' : 'right',
    slots: { [KUBECTL]: client },
  };
};

function cut(text: string, width: number): string {
  const columns = Math.floor(width / monoWidth(' ', SIZE));
  return text.length > columns ? `${text.slice(0, columns - 1)}…` : text;
}

interface SheetProps {
  readonly sheet: Sheet;
  readonly width: number;
  readonly title: string;
  /** The heading of the right column. */
  readonly remarks: string;
  /** The rows appear one after another while this goes from 0 to 1. */
  readonly written: number;
}

function Paper({ sheet, width, title, remarks, written }: SheetProps) {
  const t = useText();
  const { rows, omittedCount } = sheet;
  const box = rect(0, 0, width, heightOf(sheet));
  const [right, inner] = [rightOf(box) - PADDING, width - 2 * PADDING];
  const yOf = (row: number) => PADDING / 2 + (row + 1.5) * ROW;
  const small = { size: 16, fill: 'var(--t2)' } as const;
  return (
    <>
      <Box box={box} fill="var(--bg)" stroke="var(--line3)" strokeWidth={1.5} />
      <Label x={PADDING} y={yOf(-1)} size={16} weight={700}>
        {title}
      </Label>
      <Label x={right} y={yOf(-1)} {...small} anchor="end">
        {remarks}
      </Label>
      {rows.map(({ text, sign, template, remark = template ?? '' }, i) => {
        const indent = template === undefined && rows[0]?.template !== undefined ? 22 : 0;
        const left = cut(`${sign} ${text}`.trim(), inner - indent);
        const free = inner - indent - monoWidth(`${left}  `, SIZE);
        return (
          <Fade key={i} opacity={written * rows.length - i}>
            <Label
              x={PADDING + indent}
              y={yOf(i)}
              size={SIZE}
              weight={template === undefined ? 500 : 700}
              fill={SIGN_COLOURS[sign]}
              isMono
            >
              {left}
            </Label>
            {free > 80 && (
              <Label x={right} y={yOf(i)} {...small} anchor="end" isMono>
                {cut(remark, free)}
              </Label>
            )}
          </Fade>
        );
      })}
      {(rows.length === 0 || omittedCount > 0) && (
        <Label x={PADDING} y={yOf(rows.length)} {...small}>
          {t(omittedCount > 0 ? 'clusterScene.helm.more' : 'clusterScene.helm.none', { n: omittedCount })}
        </Label>
      )}
    </>
  );
}

function View({ step, progress, isNarrow }: TopicProps) {
  const t = useText();
  const note = noteOf(useSession().trace, step);
  if (note === undefined) return null;
  const { client, panel, values, manifest, manifestY } = pictureOf(isNarrow, note);
  const isOnManifest = step.subjects?.includes(MANIFEST) === true;
  const written = ease(progress, 0.2, 0.9);
  const width = panel.width - 2 * PADDING;
  const stroke = { stroke: 'var(--w-http)', strokeWidth: 2 } as const;
  return (
    <g data-subject={isOnManifest ? MANIFEST : 'helm:values'}>
      <path d={routeThrough(elbowBetween(client, panel)).pathTo(1)} {...stroke} />
      <Box box={panel} radius={16} fill="var(--s2)" {...stroke} />
      <Place at={point(panel.x + PADDING, panel.y)}>
        <Label x={0} y={TITLE_HEIGHT / 2} size={20} weight={700}>
          {t('clusterScene.helm.title')}
        </Label>
        <Label x={width} y={TITLE_HEIGHT / 2} size={16} fill="var(--t2)" anchor="end" isMono>
          {cut(String(note.params['chart']), width / 2)}
        </Label>
        {values && (
          <Place at={point(0, TITLE_HEIGHT)}>
            <Paper
              sheet={values}
              width={width}
              title={t('clusterScene.helm.values')}
              remarks={values.rows.length > 0 ? t('clusterScene.helm.defaults') : ''}
              written={isOnManifest ? 1 : written}
            />
            <path
              d={`M${width / 2} ${heightOf(values) + 6}v${GAP - 12}m-7 -7l7 7l7 -7`}
              fill="none"
              {...stroke}
            />
          </Place>
        )}
        <Place at={point(0, manifestY)}>
          <Paper
            sheet={manifest}
            width={width}
            title={t(
              (note.data as ReleaseContent).previous
                ? 'clusterScene.helm.changes'
                : 'clusterScene.helm.manifest',
            )}
            remarks={t('clusterScene.helm.templates')}
            written={isOnManifest ? written : 0}
          />
        </Place>
      </Place>
    </g>
  );
}

export const HELM_TOPIC: Topic = { planOf, View };
