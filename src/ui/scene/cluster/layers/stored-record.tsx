/** An API object in etcd: its kind, its name, and what it reports or the fields that a lesson step names. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import { centreOf, clamp, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText, monoWidth, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useObject, useSession } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { objectStatus } from '../../../widgets/objects/object-status.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Glyph, Label, Place } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { Paper } from '../../shapes/record.tsx';
import { PRESENTED_NAME_SIZE } from '../model/detail.ts';
import { fieldOf, fieldText, RECORD_FIELD } from '../model/object-field.ts';
import { lastVersionOf } from '../model/subjects.ts';
import { Target } from './target.tsx';

const INSET = 12;
const TEXT_SIZE_MIN = 15;

interface RecordProps {
  readonly objectKey: string;
  readonly box: Rect;
}

/** A deleted object keeps its kind and name. */
function useRecord(key: string) {
  const colours = useAppColours();
  const object = useAtPlayhead((trace, us) => lastVersionOf(trace, key, us));
  const isDeleted = useObject(key) === undefined;
  const name = key.slice(key.lastIndexOf('/') + 1);
  return object && { object, isDeleted, name, colour: isDeleted ? 'var(--t2)' : colours(appOf(object)) };
}

/** It is as wide as its text needs, within `box`. */
export function StoredRecord({ objectKey, box }: RecordProps) {
  const t = useText();
  const record = useRecord(objectKey);
  if (record === undefined) return null;
  const { object, isDeleted, name, colour } = record;
  const isTall = box.height > 60;
  const isRoomy = isTall && monoWidth(name, PRESENTED_NAME_SIZE) + 2 * INSET <= box.width;
  const status = isDeleted
    ? { glyph: 'stopped' as const, word: t('clusterScene.deleted') }
    : objectStatus(object);
  const word = status && 'desired' in status ? `${status.ready}/${status.desired}` : status?.word;
  const full = [object.kind, word].filter(Boolean).join(' · ');
  // A long kind is abbreviated, as in PVC and CRD.
  const heading =
    textWidth(full, 19) + 2 * INSET <= box.width
      ? full
      : full.replace(/^(?:[A-Z][a-z]+){3,}/, (kind) => kind.replaceAll(/[a-z]/g, ''));
  // A long name is small, and the kind is large instead.
  const fitted = (box.width - 2 * INSET) / textWidth(heading, 1);
  const kindSize = Math.floor(clamp(fitted, 14, isRoomy ? 19 : isTall ? PRESENTED_NAME_SIZE : 15));
  const nameSize = isRoomy ? PRESENTED_NAME_SIZE : 16;
  const needed = Math.max(textWidth(heading, kindSize) + 16, monoWidth(name, nameSize)) + 2 * INSET;
  const own = { ...box, width: Math.min(box.width, needed) };
  const room = own.width - 2 * INSET + 2;
  return (
    <Target box={own} radius={5} label={`${full} ${name}`} selection={{ kind: 'object', id: objectKey }}>
      <Place at={centreOf(own)}>
        <Paper width={own.width} height={own.height} fold={14} colour={colour} isCopy={isDeleted} />
      </Place>
      <Label x={own.x + INSET} y={own.y + own.height * 0.3} size={kindSize} fill="var(--t2)">
        {fitText(textWidth(heading, kindSize) <= room ? heading : object.kind, room, kindSize)}
      </Label>
      {status && <Glyph status={status.glyph} x={rightOf(own) - 2} y={own.y + own.height - 2} size={18} />}
      <Label x={own.x + INSET} y={own.y + own.height * 0.7} size={nameSize} weight={700} fill={colour} isMono>
        {shortName(name, Math.floor(room / monoWidth(' ', nameSize)))}
      </Label>
    </Target>
  );
}

interface RowProps {
  readonly box: Rect;
  readonly name: string;
  readonly value: string;
  readonly colour: string;
  readonly shorten?: (value: string, letters: number) => string;
}

/** A key that is too long loses its domain first. */
const withoutDomain = (value: string, letters: number): string =>
  shortName(value.length > letters ? value.slice(value.lastIndexOf('/') + 1) : value, letters);

function Row({ box, name, value, colour, shorten = withoutDomain }: RowProps) {
  const sizeMax = clamp(box.height * 0.82, TEXT_SIZE_MIN, PRESENTED_NAME_SIZE);
  const nameSize = Math.min(18, sizeMax);
  const room = box.width - textWidth(name, nameSize) - 10;
  const text = shorten(value, Math.floor(room / monoWidth(' ', sizeMax * 0.8)));
  const { y } = centreOf(box);
  return (
    <>
      <Label x={box.x} y={y} size={nameSize} fill="var(--t2)">
        {name}
      </Label>
      <Label
        x={rightOf(box)}
        y={y}
        size={Math.min(sizeMax, room / monoWidth(text, 1))}
        weight={700}
        anchor="end"
        fill={colour}
        isMono
      >
        {text}
      </Label>
    </>
  );
}

interface FieldProps {
  readonly object: KubeObject;
  readonly before: KubeObject | undefined;
  readonly path: string;
  readonly box: Rect;
}

function Field({ object, before, path, box }: FieldProps) {
  const t = useText();
  const { name, value } = fieldOf(object, path);
  const text = useAtPlayhead((_, us) => fieldText(t, value, us));
  const isChanged = before && JSON.stringify(fieldOf(before, path).value) !== JSON.stringify(value);
  const colour = isChanged ? 'var(--now)' : text === '' ? 'var(--t3)' : 'var(--t1)';
  return <Row {...{ box, name, colour }} value={text || t('clusterScene.field.notSet')} />;
}

interface OpenRecordProps extends RecordProps {
  readonly paths: readonly string[];
  /** Fields that have changed since then stand out. */
  readonly sinceUs: number;
}

/** As many of the fields as fit. */
export function OpenRecord({ objectKey, box, paths, sinceUs }: OpenRecordProps) {
  const t = useText();
  const { trace } = useSession();
  const record = useRecord(objectKey);
  if (record === undefined) return null;
  const { object, isDeleted, name, colour } = record;
  const shown = paths.slice(0, Math.floor(box.height / 23) - 1);
  const height = (box.height - 4) / (shown.length + 1);
  const rowOf = (i: number) => ({
    x: box.x + INSET,
    y: box.y + 2 + i * height,
    width: box.width - 2 * INSET,
    height,
  });
  const before = trace.objectAt(objectKey, sinceUs)?.object as KubeObject | undefined;
  return (
    <Target
      box={box}
      radius={5}
      label={`${object.kind} ${name}`}
      selection={{ kind: 'object', id: objectKey }}
      keys={[objectKey, ...paths.map((path) => RECORD_FIELD + path)]}
    >
      <Place at={centreOf(box)}>
        <Paper width={box.width} height={box.height} fold={10} colour={colour} isCopy={isDeleted} />
      </Place>
      <path
        d={`M${box.x + INSET} ${rowOf(1).y + 1}H${rightOf(box) - INSET}`}
        stroke={colour}
        opacity={0.35}
      />
      <Row box={rowOf(0)} name={object.kind} value={name} colour={colour} shorten={shortName} />
      {isDeleted ? (
        <Label
          x={centreOf(box).x}
          y={centreOf(box).y + height / 2}
          size={Math.min(PRESENTED_NAME_SIZE, height)}
          weight={600}
          anchor="middle"
          fill={FAILED}
        >
          {t('clusterScene.deleted')}
        </Label>
      ) : (
        shown.map((path, i) => <Field key={path} {...{ object, before, path }} box={rowOf(i + 1)} />)
      )}
    </Target>
  );
}
