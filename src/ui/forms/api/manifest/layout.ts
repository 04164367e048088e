/** Where the cards and rows are. Nothing here depends on what the learner types, so a blank never moves. */
import type { ManifestRow } from '../../../../protocol/step-manifest.ts';
import { bottomOf, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { MONO_ADVANCE_IN_EM, wrapText } from '../../../diagram/measure-text.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { keepTop } from '../../parts/fold.ts';
import { smaller, TEXT_SIZE_MIN } from './pieces.ts';
import type { ManifestView } from './read-view.ts';

export interface Layout {
  /** The font size of the YAML and of the record's values. */
  readonly size: number;
  readonly headHeight: number;
  readonly pitch: number;
  readonly rows: readonly (ManifestRow & { readonly y: number })[];
  readonly file: Rect;
  readonly command: Rect & { readonly lines: readonly string[]; readonly size: number };
  readonly apply: Rect | undefined;
  readonly etcd: Rect;
  readonly record: Rect;
  /** For a Service's EndpointSlice, if there is room. */
  readonly slice?: Rect | undefined;
  /** The middle of each line of the record, and the field that it has. The first is its title. */
  readonly lines: readonly { readonly y: number; readonly field: number | undefined }[];
  readonly apiserver: Rect;
  /** For the checks, or the components that act on the record. */
  readonly below: Rect;
  readonly nodes: Rect;
}

export const BLANK_COLUMNS = 9;
export const CARD_PADDING = 12;
const PITCH = { min: 21, max: 40, stacked: 19, stackedTask: 24 } as const;
/** Beside the cards on a phone, for each wire from a line to its field. */
export const LANE_WIDTH = 5;

export const ownFieldOf = ({ field, isContinued }: ManifestRow): number | undefined =>
  isContinued ? undefined : field;

const isEditable = ({ task }: ManifestView): boolean => task !== undefined && task.phase !== 'solved';

/** The rows of the fields always stay. */
const rowsUpTo = (rows: readonly ManifestRow[], max: number): readonly ManifestRow[] =>
  keepTop(rows, Math.max(max, rows.filter(({ rank }) => rank === 0).length), ({ rank }) => -rank);

/** The columns that a field's row needs if its indentation is halved. */
function columnsOf({ manifest: { rows, fields } }: ManifestView): number {
  const needs = rows.map((one) => {
    const [before, value] = one.parts;
    const field = fields[ownFieldOf(one) ?? -1];
    if (field === undefined) return 0;
    return one.indent / 2 + before.length + (field.blank === undefined ? value.length : BLANK_COLUMNS + 1);
  });
  return Math.max(...needs);
}

function commandOf(view: ManifestView, size: number, width: number) {
  const { command } = view;
  const applyWidth = isEditable(view) ? size * 4.9 : 0;
  const room = width - 12 - (applyWidth && applyWidth + 6);
  const line = `$ ${command}`;
  const fitting = Math.floor((room - 16) / ((line.length + 1) * MONO_ADVANCE_IN_EM));
  const own = Math.min(smaller(size, 0.9), fitting >= TEXT_SIZE_MIN ? fitting : smaller(size, 0.72));
  const lines = command === '' ? [] : wrapText(line, { size: own, isMono: true }, room - 16, 3);
  const height = lines.length === 0 ? 0 : lines.length * own * 1.25 + size * 0.9;
  return (x: number, y: number): Pick<Layout, 'command' | 'apply'> => ({
    command: { ...rect(x + 6, y, room, height), lines, size: own },
    apply: applyWidth > 0 ? rect(x + width - 6 - applyWidth, y, applyWidth, height) : undefined,
  });
}

function belowHeightOf({ task, pods, bond }: ManifestView, size: number, room: number): number {
  if (task?.checks.length) return task.checks.length * size * 1.3 + 20;
  const hasActors = bond === 'owns' && pods.length > 0;
  return hasActors && room > 400 ? size * 2.4 + 22 : 0;
}

/** A task's checks take its room. */
const sliceHeightOf = ({ slice, task }: ManifestView, size: number, room: number): number =>
  slice && !task?.checks.length && room > 400 ? size * 3.4 : 0;

function columnsIn({ x, width }: Rect, { nodes, bond }: ManifestView) {
  const shares = nodes.length === 0 ? [0.43, 0.05, 0.43, 0] : [0.335, 0.03, 0.34, 0.04];
  if (bond === 'selects') shares.splice(2, 2, 0.29, 0.085);
  const [file = 0, gap = 0, etcd = 0, beam = 0] = shares.map((share) => share * width);
  const left = x + (nodes.length === 0 ? (width - file - gap - etcd) / 2 : 0);
  const nodesX = left + file + gap + etcd + beam;
  return { left, file, etcdX: left + file + gap, etcd, nodesX, nodes: x + width - nodesX };
}

function wideLayout({ area }: Sketch, view: ManifestView): Layout {
  const columns = columnsIn(area, view);
  const largest = Math.max(TEXT_SIZE_MIN, Math.min(20, area.width / 52, area.height / 23));
  const fitting = (columns.file - 2 * CARD_PADDING - 8) / (columnsOf(view) * MONO_ADVANCE_IN_EM);
  const size = Math.floor(Math.min(largest, Math.max(smaller(largest), fitting)));
  const [headHeight, serverHeight, arrow] = [size * 1.9, size * 1.9, size];
  const commandAt = commandOf(view, size, columns.file);
  const commandHeight = commandAt(0, 0).command.height;
  const belowHeight = belowHeightOf(view, size, area.height);
  const footHeight = arrow + Math.max(serverHeight + belowHeight, (serverHeight + commandHeight) / 2 + 6);
  const sliceHeight = sliceHeightOf(view, size, area.height);
  const room = area.height - headHeight - footHeight - sliceHeight - 22;
  const rows = rowsUpTo(view.manifest.rows, Math.floor(room / Math.max(PITCH.min, size * 1.5)));
  // The record's title needs a line above its first field.
  const lines = [...(rows[0] && ownFieldOf(rows[0]) !== undefined ? [undefined] : []), ...rows];
  const pitch = Math.max(PITCH.min, Math.min(PITCH.max, size * 2, room / lines.length));
  const etcdHeight = headHeight + pitch * lines.length + sliceHeight + 22;
  const height = etcdHeight + footHeight;
  const top = area.y + Math.max(0, area.height - height) / 2;
  const yOf = (i: number) => top + headHeight + 4 + pitch * (i + 0.5);
  const etcd = rect(columns.etcdX, top, columns.etcd, etcdHeight);
  const apiserver = rect(etcd.x + size, bottomOf(etcd) + arrow, etcd.width - 2 * size, serverHeight);
  const placed = commandAt(columns.left, apiserver.y + (serverHeight - commandHeight) / 2);
  const checksOverhang = view.task?.checks.length ? Math.max(0, columns.nodesX - rightOf(etcd) - 30) : 0;
  const fileBottom = commandHeight > 0 ? bottomOf(placed.command) + 6 : bottomOf(etcd);
  return {
    size,
    headHeight,
    pitch,
    rows: lines.flatMap((one, i) => (one ? { ...one, y: yOf(i) } : [])),
    file: rect(columns.left, top, columns.file, fileBottom - top),
    ...placed,
    etcd,
    record: rect(etcd.x + 10, top + headHeight, etcd.width - 20, pitch * lines.length + 13),
    slice:
      sliceHeight > 0
        ? rect(etcd.x + 10, bottomOf(etcd) - sliceHeight - 1, etcd.width - 20, sliceHeight - 8)
        : undefined,
    lines: lines.map((one, i) => ({ y: yOf(i), field: one && ownFieldOf(one) })),
    apiserver,
    below: rect(etcd.x, bottomOf(apiserver), etcd.width + checksOverhang, belowHeight),
    nodes: rect(columns.nodesX, area.y, columns.nodes, area.height),
  };
}

/** On a phone, a node may have room for only one Pod, and a line counts the others. */
const mayFold = ({ pods }: ManifestView): boolean =>
  pods.length > Math.min(3, new Set(pods.map(({ node }) => node)).size);

function stackedLayout({ area }: Sketch, view: ManifestView): Layout {
  const { fields, manifest, task, nodes, bond } = view;
  const [size, headHeight, arrow, serverHeight, linePitch] = [14, 26, 12, 22, 23];
  const pitch = isEditable(view) ? PITCH.stackedTask : PITCH.stacked;
  const width = area.width - LANE_WIDTH * fields.length - 3;
  const commandAt = commandOf(view, size, width);
  const commandHeight = commandAt(0, 0).command.height;
  const shown = [undefined, ...(bond === 'selects' ? [undefined] : []), ...fields.keys()];
  const etcdHeight = headHeight + shown.length * linePitch + 10;
  const belowHeight = task?.checks.length ? task.checks.length * 18 + 14 : 0;
  const nodesHeight = nodes.length === 0 ? 0 : mayFold(view) ? 114 : 94;
  const fixed =
    headHeight + commandHeight + 14 + 2 * arrow + serverHeight + etcdHeight + nodesHeight + belowHeight;
  const rows = rowsUpTo(manifest.rows, Math.floor((area.height - fixed) / pitch));
  const rowsBottom = area.y + headHeight + 4 + rows.length * pitch;
  const file = rect(area.x, area.y, width, rowsBottom + commandHeight + 10 - area.y);
  const apiserver = rect(area.x + width / 5, bottomOf(file) + arrow, width * 0.6, serverHeight);
  const etcd = rect(area.x, bottomOf(apiserver) + arrow, width, etcdHeight);
  const spare = Math.max(0, area.height - fixed - rows.length * pitch);
  const nodesRect = rect(
    area.x,
    bottomOf(etcd) + 18,
    area.width,
    nodesHeight && nodesHeight - 18 + Math.min(50, spare),
  );
  return {
    size,
    headHeight,
    pitch,
    rows: rows.map((one, i) => ({ ...one, y: area.y + headHeight + 4 + pitch * (i + 0.5) })),
    file,
    ...commandAt(area.x, rowsBottom + 4),
    etcd,
    record: rect(etcd.x + 6, etcd.y + headHeight, width - 12, etcdHeight - headHeight - 6),
    lines: shown.map((field, i) => ({ y: etcd.y + headHeight + 2 + linePitch * (i + 0.5), field })),
    apiserver,
    below: rect(area.x, nodesHeight > 0 ? bottomOf(nodesRect) : bottomOf(etcd), area.width, belowHeight),
    nodes: nodesRect,
  };
}

export const layoutOf = (sketch: Sketch, view: ManifestView): Layout =>
  (sketch.isNarrow ? stackedLayout : wideLayout)(sketch, view);
