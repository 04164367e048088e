/** etcd in a given room: its members, the subject's records, and as much of the other apps as fits. */

import { type Box, type Child, column, firstFitting, row } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import type { EtcdView } from '../poses/cluster-pose.ts';
import { flatten, type RecordView } from '../poses/pose.ts';
import { centred, clipped, MEDIUM, type Scale, SMALL } from '../basics.ts';
import {
  cardHeader,
  cardOptions,
  type CardStyle,
  innerWidthOf,
  partBox,
  type PartForm,
  toggleBox,
} from '../card.ts';
import { appChips, appList, shelf, appShelf } from './etcd.ts';
import { recordTree, type TreeFold } from '../records/record-tree.ts';
import { recordBox } from '../records/record.ts';

/** Raft's links run below the members. */
export const RAFT_LANE_HEIGHT = 18;

/** An app's tree during a rollout: a Deployment, two ReplicaSets and their Pods. */
const TREE_HEIGHT = 170;

/** Its tree grows and shrinks while controllers act on it. */
export const ownsPods = ({ kind, children }: RecordView): boolean =>
  children.length > 0 || /^(?:Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob)$/.test(kind);

const FOLDS: readonly TreeFold[] = [
  { namedMax: 5, cards: 'all', opens: true },
  { namedMax: 5, cards: 'single' },
  { namedMax: 4, cards: 'none', isIndented: true },
  { namedMax: 0, cards: 'none', isIndented: true },
  { namedMax: 4, cards: 'all', drops: 'all' },
  { namedMax: 5, cards: 'none', drops: 'all' },
  { namedMax: 3, cards: 'none', drops: 'all' },
  { namedMax: 2, cards: 'all', drops: 'all', isIndented: true },
  { namedMax: 2, cards: 'none', drops: 'all' },
];

/** Pods come and go throughout a rollout, so they stay sheets instead of getting their lines back in between. */
const isSteady = ({ cards, namedMax, drops }: TreeFold, records: readonly RecordView[]): boolean =>
  cards === 'none' &&
  (namedMax === 0 ||
    drops !== undefined ||
    records.every(({ children }) => children.filter(({ kind }) => kind === 'ReplicaSet').length < 2));

/** The least that is drawn of the latest command. */
const firstSubject = (records: readonly RecordView[]): Box =>
  column(
    {},
    ...flatten(records)
      .filter(({ role }) => role === 'subject')
      .slice(0, 1)
      .map((record) =>
        recordBox(
          { ...record, name: record.fullName, fields: [], notes: [] },
          'line',
          { ...SMALL, lettersMax: 14 },
          MOVED_AT,
        ),
      ),
  );

function membersBox({ replicas }: EtcdView, scale: Scale, width: number): Child {
  const members = (form: PartForm, size = scale) =>
    replicas.map((one) => ({ ...partBox(one, form, size), grow: 1 }));
  const forms = [
    members('card'),
    members('chip'),
    members('name'),
    members('card', SMALL),
    members('name', SMALL),
  ];
  return (
    replicas.length > 0 &&
    column(
      {},
      firstFitting(forms, { width }, (boxes) => row({ gap: 5, align: 'stretch' }, ...boxes)),
      row({ height: RAFT_LANE_HEIGHT }),
    )
  );
}

function appForms(
  { apps, emptyText, records, toggle, isShelved }: EtcdView,
  scale: Scale,
  width: number,
): readonly Box[] {
  if (apps.length === 0)
    return records.length > 0
      ? [row({})]
      : [centred({ grow: 1 }, clipped(emptyText, SMALL.label, width)), row({})];
  const lists = [
    ...(isShelved ? [appShelf(apps, width)] : []),
    appList(apps, scale),
    appList(apps, { ...SMALL, lettersMax: 20 }),
    appChips(apps, width),
  ];
  return toggle.isOn ? lists.slice(-1) : lists;
}

/** Records that are a step's subjects stay large, and the apps fold first. */
export function etcdCard(view: EtcdView, style: CardStyle, room: Size): Box {
  const { records, apps, toggle, hasSubjects } = view;
  const { scale } = style;
  const width = innerWidthOf(style);
  const members = membersBox(view, scale, width);
  const fullShelf = toggleBox('apps', toggle, shelf(apps, view.appsLabel));
  const card = (tree: Box | undefined, list: Box | undefined) => {
    const more =
      apps.length > 0 && (list === undefined || toggle.isOn) && width - fullShelf.width > 80 && fullShelf;
    return column(
      { ...cardOptions('etcd', view, style), grow: 1 },
      row(
        { gap: 6, align: 'start' },
        { ...cardHeader(view, scale, width - (more ? more.width + 6 : 0)), grow: 1 },
        more,
      ),
      members,
      list,
      tree &&
        column(
          {
            grow: 1,
            justify: hasSubjects ? 'centre' : 'end',
            align: hasSubjects ? 'centre' : 'stretch',
            padding: [3, 0],
          },
          tree,
        ),
    );
  };
  // Around a tree that changes, everything keeps one form.
  const isChanging = !hasSubjects && records.some(ownsPods);
  const sizes = hasSubjects
    ? [scale, { ...scale, label: SMALL.label, lettersMax: 18 }]
    : [MEDIUM, SMALL, { ...SMALL, lettersMax: 14 }];
  const trees =
    records.length === 0
      ? [undefined]
      : hasSubjects
        ? sizes.flatMap((size) => FOLDS.map((fold) => recordTree(records, fold, size, MOVED_AT)))
        : [
            ...FOLDS.slice(2)
              .filter((fold) => !isChanging || isSteady(fold, records))
              .flatMap((fold) =>
                sizes.slice(Number(isChanging)).map((size) => recordTree(records, fold, size, MOVED_AT)),
              ),
            firstSubject(records),
          ];
  const possible = hasSubjects && !toggle.isOn ? [] : appForms(view, scale, width);
  const leavesRoom = (list: Box) =>
    card(undefined, list).height + TREE_HEIGHT <= room.height && list.width <= width;
  const lists = isChanging ? [possible.find(leavesRoom) ?? possible.at(-1)] : possible;
  const folded = toggle.isOn ? lists[0] : undefined;
  // The tree of the only app needs no list above it.
  const isAlone =
    apps.length === 1 &&
    apps[0]?.namespace === 'default' &&
    (isChanging || flatten(records).some(({ kind, state }) => kind === 'Pod' && state !== 'gone'));
  const forms = [
    ...(isAlone ? trees.map((tree) => [tree, row({})] as const) : []),
    ...trees.flatMap((tree) => lists.map((list) => [tree, list] as const)),
    ...trees.map((tree) => [tree, folded] as const),
  ];
  return firstFitting(forms, room, ([tree, list]) => card(tree, list));
}
