/** kube-apiserver and the informer cache, with the same rows, so that a difference stands out. */
import { keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import { counted, stored as citeStored } from '../../../../protocol/evidence.ts';
import { summaryOf } from '../../../../protocol/addons/extension-controller.ts';
import { type Box, type BoxOptions, type Child, row, SPACER } from '../../../diagram/box.ts';
import { elide, wrapText } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Field } from '../../../shapes/poses/pose.ts';
import { bold, centred, inkOf, QUIET, type Scale, surface, TONES, word } from '../../../shapes/basics.ts';
import { recordBox } from '../../../shapes/records/record.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import { type KindCopies, versionOf } from './controller-copies.ts';
import { type Loop, ownedKindOf } from './controller-loop.ts';

interface StoreLook {
  readonly scale: Scale;
  readonly t: Translate;
  readonly isNarrow: boolean;
  readonly isCache: boolean;
  readonly cue: number;
  /** Whether a stored object's field has changed in this step. */
  readonly hasChanged: (key: string, object: KubeObject) => boolean;
}

const NAMED_MAX = 2;
const SHEETS_MAX = 12;

const dashed = (box: Box): Box =>
  box.paint?.kind === 'paper' ? { ...box, paint: { ...box.paint, isDashed: true } } : box;

/** Two versions with the same summary differ in their resourceVersion. */
function fieldOf(object: KubeObject, { stored, cached }: KindCopies): Field {
  const summary = summaryOf(object);
  const isBehind = [...stored, ...cached].some(
    (other) =>
      keyOf(other) === keyOf(object) &&
      versionOf(other) !== versionOf(object) &&
      summaryOf(other) === summary,
  );
  const [, name = '', value = summary] = /^(?:\S*\.)?(\S+): (.*)$/.exec(summary) ?? [];
  return isBehind ? plain('rv', versionOf(object)) : plain(name === 'phase' ? '' : name, value);
}

function objectRow(loop: Loop, copies: KindCopies, object: KubeObject, look: StoreLook): Box {
  const { kind, resource } = copies.cache;
  const key = `${resource}/${keyOf(object)}`;
  const field = fieldOf(object, copies);
  const isNew = look.isCache
    ? loop.moves.some(
        (move) => move.kind === 'watch' && move.object?.kind === kind && move.object.key === keyOf(object),
      )
    : look.hasChanged(key, object);
  const { target, ...box } = recordBox(
    {
      key,
      evidence: (look.isCache ? loop.state : undefined) ?? citeStored(key, object),
      kind: elide(kind, 14),
      name: nameOf(object),
      fullName: object.metadata.name ?? '',
      colour: loop.colourOf(object),
      state: object.metadata.deletionTimestamp ? 'terminating' : 'stored',
      role: 'subject',
      isOutdated: false,
      isFailing: false,
      fields: field.value === '' ? [] : [isNew ? { ...field, look: 'stamp' } : field],
      notes: [],
      link: 'none',
      children: [],
    },
    look.isNarrow ? 'card' : 'line',
    { ...look.scale, lettersMax: 10 },
    look.cue,
  );
  return look.isCache ? dashed({ ...box, id: `copy:${key}` }) : { ...box, ...(target && { target }) };
}

function emptyText({ detail, moves }: Loop, { cache }: KindCopies, { t, isCache }: StoreLook): string {
  const { error, isSynced } = cache;
  const kind = elide(cache.kind, 14);
  if (moves.some(({ isGone, object }) => isGone && object?.kind === cache.kind))
    return t('form.controller.deleted', { kind });
  if (!isCache || isSynced) return t('form.controller.none', { kind });
  if (detail === undefined) return t('form.controller.lost', { kind });
  const failure = error?.reason === 'NoKindMatch' ? 'noCrd' : 'cannotList';
  return `${kind}: ${t(`form.controller.${error ? failure : 'listing'}`, { code: error?.code ?? 0 })}`;
}

/** It stands out if the cache is wrong, or if a move is about it. */
function emptyRow(loop: Loop, copies: KindCopies, look: StoreLook, options: BoxOptions): Box {
  const { cache, stored } = copies;
  const isWrong = cache.error !== undefined || (loop.delayedCount > 0 && stored.length > 0);
  const isMet = loop.moves.some(
    ({ kind, object, call }) =>
      (kind === 'watch' || kind === 'read') && (object ?? call)?.kind === cache.kind,
  );
  const isLit = look.isCache && (isWrong || isMet);
  const colour = isLit ? inkOf(TONES.warning) : QUIET;
  const paint = surface(isLit ? HIGHLIGHT.fill : 'none', { stroke: colour, isDashed: true });
  const size = look.scale.label;
  const lines = wrapText(
    emptyText(loop, copies, look),
    { size, isBold: isLit },
    size * (look.isNarrow ? 12 : 30),
    2,
  );
  const text = centred({}, ...lines.map((line) => (isLit ? bold : word)(line, size, colour)));
  const isOwned = look.isCache && !look.isNarrow && ownedKindOf(loop) === cache.kind;
  const name = elide(loop.key.split('/').at(-1) ?? '', 8);
  const owner = isOwned && bold(look.t('form.controller.ownedBy', { name }), size, inkOf('var(--own)'));
  return row({ ...options, paint, gap: look.scale.padding, justify: 'centre' }, text, owner);
}

function kindRows(loop: Loop, copies: KindCopies, look: StoreLook): readonly Box[] {
  const { scale, t, isCache, isNarrow, cue } = look;
  const { cache, stored, cached } = copies;
  const objects = isCache ? cached : stored;
  const id = `${isCache ? 'cached' : 'stored'}:${cache.kind}`;
  const line = { cue, height: scale.subject * 1.4 + 2 * scale.gap - 2, padding: [0, scale.padding] } as const;
  const [first] = objects;
  if (first === undefined) return [emptyRow(loop, copies, look, { ...line, id: `${id}:none` })];
  if (Math.max(stored.length, cached.length) <= (isNarrow ? 1 : NAMED_MAX))
    return objects.map((object) => objectRow(loop, copies, object, look));
  const count = Math.min(objects.length, isNarrow ? SHEETS_MAX / 2 : SHEETS_MAX);
  const width = Math.min(scale.subject * 1.15, (scale.subject * (isNarrow ? 5 : 10)) / count - 3);
  const paint = { ...sheetSurface(loop.colourOf(first), isCache ? 0.2 : 0.5), isDashed: isCache };
  const evidence = isCache
    ? loop.state
    : counted(objects.map((one) => ({ evidence: citeStored(`${cache.resource}/${keyOf(one)}`, one) })));
  return [
    row(
      { ...line, id, evidence, gap: 3, padding: [0, isNarrow ? 0 : scale.gap] },
      ...Array.from({ length: count }, () => row({ width, height: scale.subject * 1.4, paint })),
      SPACER,
      bold(t('form.controller.count', { count: objects.length, kind: elide(cache.kind, 12) }), scale.subject),
    ),
  ];
}

export const storeRows = (loop: Loop, look: StoreLook): readonly Child[] =>
  loop.kinds.flatMap((copies) => kindRows(loop, copies, look));
