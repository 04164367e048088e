/** The caption of a successful Outcome: what the command did. */
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { stampedFields } from '../../story/motions/write.ts';
import type { Named } from '../parts/texts.ts';
import { titleOf } from '../parts/title.ts';
import { distinct, isDeletion, pluralOf, type Result } from './result.ts';

const VALUE_LETTERS_MAX = 28;

type Deed = readonly [Named<'what'>, Text['params']];

function changeOf(field: Field | undefined, params: Text['params']): Deed {
  const { name = '', value = '', was, look } = field ?? {};
  if (name === 'replicas' && was !== undefined) return ['outcome.scale', { ...params, was, value }];
  if (name === 'paused') return [value === 'true' ? 'outcome.pause' : 'outcome.resume', params];
  if (name === 'restartedAt') return ['outcome.rollOver', params];
  const isPlain = look === 'stamp' && was !== undefined && /^(?:image|type)$/.test(name);
  return isPlain && value.length <= VALUE_LETTERS_MAX
    ? ['outcome.set', { ...params, field: name, value }]
    : ['outcome.change', params];
}

/** The first half of the sentence. Its `result` is the second. */
export function deedOf({ writes, cluster, t }: Result): Deed {
  const own = distinct(writes.filter(({ isOwn, key }) => isOwn && !isReleaseSecretKey(key)));
  const [write = writes[0], other] = own;
  const { kind } = write.object;
  const kinds = pluralOf(own.every(({ object }) => object.kind === kind) ? kind : undefined, t);
  const params = { n: own.length, kind, kinds, name: titleOf(write.object) };
  if (own.every(({ before }) => !before)) return ['outcome.create', params];
  if (own.every(isDeletion)) return ['outcome.delete', params];
  const created = own.filter(({ before }) => !before);
  const hasSuccessor = (old: Write) =>
    created.some(({ key, event }) => key === old.key && event.id > old.event.id);
  const replaced = own.filter((one) => isDeletion(one) && hasSuccessor(one));
  if (replaced.length > 0 && replaced.length === created.length && own.length === 2 * created.length)
    return ['outcome.recreate', { ...params, n: created.length }];
  const [field] = other || write.effect !== 'update' ? [] : stampedFields(write, cluster, t);
  return changeOf(field, params);
}
