/** The object that a rejected update would have produced, which is what validation checks. */
import { ownValue } from '../../../base/lookup.ts';
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import { jsonPatch } from '../../../kube/patch/json-patch.ts';
import { allOf, observed } from '../../../protocol/evidence.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import { documentOf, isBranch } from './document.ts';
import { isWholeObject, type Sent } from './request.ts';

const BOOKKEEPING = /^(?:status\b|metadata\.(?:uid|resourceVersion|generation)$)/;

const nameOf = (item: unknown): unknown => (isObject(item) ? item['name'] : undefined);

/** Without the schemas, a strategic merge patch is taken to merge the lists whose items have names. */
function merged(stored: unknown, patch: unknown, isStrategic: boolean): unknown {
  if (isStrategic && Array.isArray(stored) && Array.isArray(patch) && patch.every(nameOf)) {
    const itemIn = (list: readonly unknown[], item: unknown) =>
      list.find((one) => nameOf(one) === nameOf(item));
    const added = patch.filter((item) => !itemIn(stored, item));
    return [...added, ...stored.map((item) => merged(item, itemIn(patch, item) ?? item, true))];
  }
  if (!isObject(patch)) return patch;
  const base = isObject(stored) ? stored : {};
  const changes = Object.entries(patch).map(([key, value]) => [
    key,
    merged(ownValue(base, key), value, isStrategic),
  ]);
  const entries = Object.entries({ ...base, ...Object.fromEntries(changes) });
  return Object.fromEntries(entries.filter(([, value]) => value !== null));
}

function resultOf(call: Call, stored: KubeObject, isStrategic: boolean): unknown {
  const sent = call.facts?.sent;
  if (isWholeObject(call)) return sent;
  try {
    return Array.isArray(sent) ? jsonPatch(stored, sent) : merged(stored, sent, isStrategic);
  } catch {
    return undefined;
  }
}

/** Undefined unless the request updates the stored object itself. */
export function producedOf(
  call: Call,
  cluster: Snapshot,
  isStrategic: boolean,
  t: Translate,
): Sent | undefined {
  const stored = cluster.get(call.request.subject);
  if (!stored || !/^P(?:ATCH|UT)$/.test(call.request.verb) || call.attributes.subresource !== '')
    return undefined;
  const before = new Map(documentOf(stored, stored.kind).map(({ path, value }) => [path, value]));
  const lines = documentOf(resultOf(call, stored, isStrategic), stored.kind)
    .filter(({ path }) => !BOOKKEEPING.test(path))
    .map((line) =>
      isBranch(line.value) || JSON.stringify(before.get(line.path)) === JSON.stringify(line.value)
        ? line
        : { ...line, isChanged: true, note: t('replay.sent.changed') },
    );
  const evidence = allOf(observed(call.request), cluster.evidenceOf(call.request.subject));
  return lines.length > 0
    ? { title: t('replay.sent.produced'), lines, evidence, isProduced: true }
    : undefined;
}
