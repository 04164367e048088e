/** Decides which of a slot's records share a card, and what that card says. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { type Cited, counted } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { type Box, type BoxOptions, text } from '../../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, inkOf, TONES } from '../../shapes/basics.ts';
import { recordName, recordPaint } from '../../shapes/things/record.ts';
import { times } from './path.ts';
import { isPod, shortKindOf } from './result.ts';
import type { CuedField, Entry } from './entry.ts';
import { endpointsField, isTroubled } from './slots.ts';

export type Siblings = readonly [Entry, ...Entry[]];

/** Their card shows only a kind, a count and a state. A single record on the chain keeps its name. */
export const isCounted = (siblings: Siblings, isSide: boolean): boolean =>
  siblings.every(({ isNameless }) => isNameless) ||
  (siblings.every(({ isFolded }) => isFolded) && (siblings.length > 1 || isSide));

const kindIn = ({ key, kind, object }: Entry): string =>
  kind ?? (isReleaseSecretKey(key) ? 'Release Secret' : object.kind);

export const hasState = ({ fields: [first] }: Entry): boolean => /^(?:status|)$/.test(first?.name ?? '-');

const isRbac = ({ object }: Entry): boolean => object.apiVersion.startsWith('rbac.');

/** Siblings have the same kind, state and owner. If that leaves too many cards, owners and the kinds of RBAC count as one. */
export function merged(entries: readonly Entry[], max: number): readonly Siblings[] {
  const by = (groupOf: (entry: Entry) => string) =>
    [
      ...groupBy(entries, (entry) => {
        const [field] = entry.fields;
        const isTelling = hasState(entry) || (field?.was !== undefined && entry.owner);
        const state = entry.endpoints === undefined ? isTelling && field?.value : field?.tone;
        return [
          groupOf(entry),
          state,
          entry.isUnwritten && !entry.isNameless,
          !isPod(entry) && entry.isFolded,
        ].join();
      }).values(),
    ] as unknown as Siblings[];
  // Among many objects, only the owner's kind counts.
  const isFolded = entries.some((entry) => entry.isFolded);
  const all = by(
    (one) =>
      `${kindIn(one)} ${isPod(one) && one.state !== 'gone' && (isFolded ? one.owner?.object.kind : one.owner?.id)}`,
  );
  return all.length <= max ? all : by((entry) => (isRbac(entry) ? 'RBAC' : kindIn(entry)));
}

/** The fields that all of them have. */
export function fieldsOf(siblings: Siblings, t: Translate): readonly CuedField[] {
  const [{ fields, endpoints }] = siblings;
  if (siblings.length === 1) return fields;
  const total = siblings.reduce((n, one) => n + (one.endpoints ?? 0), 0);
  const shared = fields.filter(({ name, value }) =>
    siblings.every((entry) => entry.fields.some((one) => one.name === name && one.value === value)),
  );
  return endpoints === undefined
    ? shared.filter(({ look }, i) => i === 0 && (look === 'stamp' || hasState(siblings[0])))
    : [endpointsField(total, t)];
}

/** Failures never fold away. Next come those with a state, and then the last, which the chain continues from. */
export function limited(
  all: readonly Siblings[],
  max: number,
): readonly [shown: readonly Siblings[], hidden: readonly Entry[]] {
  if (all.length <= max) return [all, []];
  const rankOf = ([entry]: Siblings) => Number(isTroubled(entry)) * 2 + Number(hasState(entry));
  const kept = all.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(1 - max);
  return [all.filter((one) => kept.includes(one)), all.filter((one) => !kept.includes(one)).flat()];
}

export function shapeOf(siblings: Siblings): BoxOptions {
  const [{ id, key, object, state, fields, colour, isUnwritten, evidence }] = siblings;
  const label = `${object.metadata.name} (${object.kind})`;
  return {
    id,
    evidence: siblings.length > 1 ? counted(siblings) : evidence,
    paint: recordPaint({
      colour: siblings.every((entry) => entry.colour === colour) ? colour : TONES.plain,
      state,
      role: isUnwritten ? 'source' : 'subject',
      isFailing: fields[0]?.tone === 'bad',
    }),
    ...(state === 'stored' && { target: { kind: 'record', id: key, label } }),
  };
}

/** Beyond `letters`, a kind has its usual abbreviation, and beyond `max` it loses its middle. */
export function kindOf(siblings: Siblings, letters: number, max: number): string {
  const kind = kindIn(siblings[0]);
  const short = kind.length > letters ? elide(shortKindOf(kind), max) : kind;
  return times(siblings.every((one) => kindIn(one) === kind) ? short : 'RBAC', siblings.length);
}

export const moreCount = (hidden: readonly Cited[], size: number): Box => ({
  ...bold(`+${hidden.length}`, size, 'var(--t2)'),
  evidence: counted(hidden),
});

export const lettersIn = (width: number, size: number): number =>
  Math.floor(width / size / MONO_ADVANCE_IN_EM + 0.01);

export const nameBox = ({ colour, state }: Entry, name: string, size: number): Box =>
  state === 'gone'
    ? text(name, { size, colour: inkOf(colour), isMono: true, isStruck: true })
    : recordName({ name, colour, state }, size);
