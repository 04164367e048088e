/** etcd's card, which must not look empty beside the latest command's record. */
import type { Box } from '../../../diagram/box.ts';
import type { Size } from '../../../diagram/geometry.ts';
import type { CardStyle } from '../../../shapes/card.ts';
import { etcdCard } from '../../../shapes/control-plane/etcd-card.ts';
import type { EtcdView } from '../../../shapes/poses/cluster-pose.ts';
import { flatten, type RecordView } from '../../../shapes/poses/pose.ts';
import { recordId } from '../../../shapes/things/record.ts';

/** A ReplicaSet's count makes its line the widest of the tree. */
const narrowed = (record: RecordView): RecordView => ({
  ...record,
  fields: record.role === 'context' && record.children.length > 0 ? [] : record.fields,
  children: record.children.map(narrowed),
});

const subjectsOf = (records: readonly RecordView[]): readonly RecordView[] =>
  flatten(records).flatMap((record) => (record.role === 'subject' ? { ...record, children: [] } : []));

const hasAny = ({ id = '', children }: Box, ids: ReadonlySet<string>): boolean =>
  ids.has(id) || children.some((child) => hasAny(child, ids));

/** Where the card would show no stored Pod, it gets a narrower tree, or else the subjects below the list of apps. */
export function etcdBox(view: EtcdView, style: CardStyle, room: Size): Box {
  const { apps, records } = view;
  const usual = etcdCard(view, style, room);
  if (view.hasSubjects || records.length === 0 || apps.length === 0) return usual;
  const pods = flatten(records).filter(({ kind, state }) => kind === 'Pod' && state !== 'gone');
  const ids = new Set([...apps.map(({ id }) => `app:${id}`), ...pods.map(({ key }) => recordId(key))]);
  if (hasAny(usual, ids)) return usual;
  for (const fewer of [records.map(narrowed), subjectsOf(records)]) {
    const card = etcdCard({ ...view, records: fewer }, style, room);
    if (hasAny(card, ids) && card.width <= room.width && card.height <= room.height) return card;
  }
  return usual;
}
