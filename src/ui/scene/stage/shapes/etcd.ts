/** etcd holds the records of the subject. The other apps are a list at rest, and otherwise a shelf of sheets. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { type Box, column, row, SPACER, wrapped } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { AppView, RecordView } from '../pose.ts';
import type { Pose } from '../step-pose.ts';
import { etcdShape } from '../things/etcd.ts';
import { sheetSurface } from '../things/record.ts';
import {
  centred,
  code,
  failureMark,
  faultBox,
  icon,
  INK,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
  MEDIUM,
  inkOf,
} from './basics.ts';
import { targetOf, titleBox } from './component.ts';
import { appTile } from './pod.ts';
import { raftLogsBox } from './raft-logs.ts';
import { recordTree, type TreeFold } from './record-tree.ts';
import { recordBox } from './record.ts';

export const BOUNDARY = 'boundary';
const SHELF_MAX = 7;
const SHEETS_MAX = 8;

export const appSheet = (colour: string, isFailing: boolean, width = 13): Box =>
  centred(
    { width, height: (width * 17) / 13, paint: sheetSurface(isFailing ? TONES.bad : colour) },
    isFailing && icon('cross', width - 2, TONES.bad),
  );

export function shelf(apps: readonly AppView[], label: string): Box {
  const shown = apps
    .toSorted((a, b) => Math.sign(b.failingCount) - Math.sign(a.failingCount))
    .slice(0, SHELF_MAX);
  return row(
    { id: 'shelf', gap: 4 },
    word(label, SMALL.label),
    ...shown.map(({ colour, failingCount }) => appSheet(colour, failingCount > 0)),
  );
}

export function appList(apps: readonly AppView[], { label, lettersMax }: Scale): Box {
  const nameOf = ({ name }: AppView) => code(elide(name, lettersMax), label);
  const width = Math.max(0, ...apps.map((app) => nameOf(app).width));
  const line = (app: AppView) =>
    row(
      { id: `app:${app.id}`, gap: 6 },
      appTile(app.name, app.colour, { height: 18 }),
      row({ width }, nameOf(app)),
      row(
        { gap: 3 },
        ...Array.from({ length: Math.min(SHEETS_MAX, app.podCount) }, (_, i) =>
          appSheet(app.colour, i < app.failingCount),
        ),
      ),
      app.podCount > SHEETS_MAX && word(`×${app.podCount}`, label),
    );
  const namespaces = [...groupBy(apps, ({ namespace }) => namespace)];
  return column(
    { gap: 2 },
    ...namespaces.flatMap(([namespace, own]) => [
      word(elide(namespace, lettersMax), SMALL.label),
      ...own.map(line),
    ]),
  );
}

/** Each app's name above the records of its Pods. */
export function appShelf(apps: readonly AppView[], width: number): Box {
  const stand = ({ id, name, colour, podCount, failingCount }: AppView) =>
    column(
      { id: `app:${id}`, gap: 3, align: 'centre' },
      code(elide(name, 14), MEDIUM.label, inkOf(colour)),
      row(
        { gap: 3 },
        ...Array.from({ length: Math.min(4, podCount) }, (_, i) => appSheet(colour, i < failingCount, 24)),
        podCount > 4 && word(`×${podCount}`, MEDIUM.label),
      ),
    );
  return column({ grow: 1, justify: 'centre' }, wrapped(width, 16, apps.map(stand)));
}

/** The same list in less height: the apps of a namespace run on, and counts replace the sheets. */
export function appChips(apps: readonly AppView[], width: number): Box {
  const chip = ({ id, name, colour, podCount, failingCount }: AppView) =>
    row(
      { id: `app:${id}`, gap: 3, padding: [1, 4], paint: surface(tint(colour, 0.22), { radius: 4 }) },
      code(elide(name, 18), SMALL.label),
      podCount > 1 && word(`×${podCount}`, SMALL.label, INK),
      failingCount > 0 && failureMark(13),
    );
  return column(
    { gap: 4 },
    ...[...groupBy(apps, ({ namespace }) => namespace)].map(([namespace, own]) =>
      wrapped(width, 3, [row({}, word(elide(namespace, 20), SMALL.label)), ...own.map(chip)]),
    ),
  );
}

function within(boundary: RecordView | undefined, tree: Box, scale: Scale, cue: number): Box {
  if (boundary === undefined) return tree;
  return column(
    {
      id: BOUNDARY,
      gap: scale.gap,
      padding: scale.gap,
      paint: surface(tint(boundary.colour, 0.04), {
        stroke: boundary.colour,
        strokeWidth: 2,
        isDashed: true,
        radius: 12,
      }),
    },
    tree,
    row({}, recordBox({ ...boundary, notes: [] }, 'line', scale, cue)),
  );
}

export function etcdBox(
  { etcd, records, apps, appsLabel, passage, logs, boundary }: Pose,
  fold: TreeFold,
  scale: Scale,
  cue: number,
): Box {
  const isListed = records.length === 0 && !passage && !logs && fold.drops === undefined;
  const isOpen = records.length > 0 || isListed || logs !== undefined;
  return column(
    {
      ...etcdShape({ emphasis: isOpen ? undefined : 'muted', isBroken: etcd.fault !== undefined }),
      grow: isOpen ? 4 : 0,
      padding: [scale.gap + 1, scale.padding],
    },
    row(
      { gap: 8 },
      // Only the title takes the pointer, which often rests on the panel.
      { ...titleBox('etcd', etcd.name, isOpen, scale), id: 'etcd-title', target: targetOf(etcd) },
      faultBox(etcd.fault, scale.label),
      SPACER,
      !isListed && !passage && apps.length > 0 && shelf(apps, appsLabel),
    ),
    isOpen &&
      centred(
        { grow: 1, padding: [3, fold.isIndented || fold.drops === 'all' ? 12 : 0] },
        logs
          ? raftLogsBox(logs, scale, cue)
          : isListed
            ? appList(apps, scale)
            : within(boundary, recordTree(records, fold, scale, cue), scale, cue),
      ),
  );
}
