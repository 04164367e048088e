/** An API object in etcd, with its kind, its name and what it reports. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import { centreOf, clamp, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText, monoWidth, textWidth } from '../../../diagram/text-width.ts';
import { useObject } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { objectStatus } from '../../../widgets/objects/object-status.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Glyph, Label, Place } from '../../shapes/basics.tsx';
import { Paper } from '../../shapes/record.tsx';
import { PRESENTED_NAME_SIZE } from '../model/detail.ts';
import { Target } from './target.tsx';

const INSET = 12;

/** It is as wide as its text needs, within `box`. */
export function StoredRecord({ objectKey, box }: { readonly objectKey: string; readonly box: Rect }) {
  const colours = useAppColours();
  const object = useObject(objectKey)?.object as KubeObject | undefined;
  if (object === undefined) return null;
  const { kind } = object;
  const name = objectKey.slice(objectKey.lastIndexOf('/') + 1);
  const colour = colours(appOf(object));
  const isRoomy = box.height > 60 && monoWidth(name, PRESENTED_NAME_SIZE) + 2 * INSET <= box.width;
  const status = objectStatus(object);
  const heading = [kind, status?.desired === undefined ? status?.word : `${status.ready}/${status.desired}`]
    .filter(Boolean)
    .join(' · ');
  // A long name is small, and the kind is large instead.
  const fitted = clamp(
    (box.width - 2 * INSET) / textWidth(heading, 1),
    15,
    box.height > 60 ? PRESENTED_NAME_SIZE : 15,
  );
  const [kindSize, nameSize] = isRoomy ? [19, PRESENTED_NAME_SIZE] : [Math.floor(fitted), 16];
  const needed = Math.max(textWidth(heading, kindSize) + 16, monoWidth(name, nameSize)) + 2 * INSET;
  const own = { ...box, width: Math.min(box.width, needed) };
  const room = own.width - 2 * INSET + 2;
  return (
    <Target box={own} radius={5} label={`${heading} ${name}`} selection={{ kind: 'object', id: objectKey }}>
      <Place at={centreOf(own)}>
        <Paper width={own.width} height={own.height} fold={14} colour={colour} />
      </Place>
      <Label x={own.x + INSET} y={own.y + own.height * 0.3} size={kindSize} fill="var(--t2)">
        {fitText(textWidth(heading, kindSize) <= room ? heading : kind, room, kindSize)}
      </Label>
      {status && <Glyph status={status.glyph} x={rightOf(own) - 2} y={own.y + own.height - 2} size={18} />}
      <Label x={own.x + INSET} y={own.y + own.height * 0.7} size={nameSize} weight={700} fill={colour} isMono>
        {shortName(name, Math.floor(room / monoWidth(' ', nameSize)))}
      </Label>
    </Target>
  );
}
