/** The API client, the controller manager and the scheduler. */
import { type Box, column, row } from '../../../diagram/box.ts';
import type { Target } from '../../../diagram/frame.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Component } from '../pose.ts';
import { panelTitle } from '../things/panel.ts';
import {
  bold,
  centred,
  countdownBox,
  failureMark,
  faultBox,
  INK,
  icon,
  panelSurface,
  QUIET,
  type Scale,
  SMALL,
  word,
} from './basics.ts';
import type { IconName } from './icons.ts';
import { limitsBox } from './limits.ts';
import { slotsBox } from './slots.ts';

export const targetOf = ({ part, name, fault }: Component): Target => ({
  kind: 'part',
  id: part,
  label: fault === undefined ? name : `${name}, ${fault}`,
});

export function titleBox(symbol: IconName, title: string, isActive: boolean, scale: Scale): Box {
  const [size, colour] = isActive ? [scale.subject, INK] : [scale.label, QUIET];
  return panelTitle(symbol, title, size, { colour });
}

function insideBox(inside: NonNullable<Component['inside']>, scale: Scale): Box {
  switch (inside.kind) {
    case 'slots':
      return slotsBox(inside, scale);
    case 'limits':
      return limitsBox(inside, scale);

    case 'countdown':
      return countdownBox(inside, scale, true);
  }
}

export type ComponentForm = 'icon' | 'idle' | 'active';

export function componentBox(
  id: 'client' | 'controllers' | 'scheduler',
  component: Component,
  form: ComponentForm,
  scale: Scale,
  cue: number,
): Box {
  const { name, title, inside, fault } = component;
  const isActive = form === 'active';
  const own = {
    id,
    padding: [scale.gap + 2, scale.padding],
    gap: scale.gap - 1,
    paint: panelSurface(isActive, fault !== undefined),
    target: targetOf(component),
  } as const;
  if (form === 'icon')
    return centred(own, icon(id, scale.label, QUIET), fault !== undefined && failureMark(14));
  const colour = isActive ? INK : QUIET;
  if (id !== 'controllers' && inside === undefined)
    return centred(
      own,
      icon(id, scale.subject, colour),
      bold(elide(name, 26), isActive && name.length < 16 ? scale.subject : scale.label, colour),
      faultBox(fault, scale.label),
    );
  return column(
    { ...own, grow: 1, justify: 'centre' },
    row(
      { gap: 12 },
      titleBox(id, title ?? name, isActive, scale),
      title !== undefined && scale !== SMALL && word(name, scale.label - 1),
    ),
    fault !== undefined && row({}, faultBox(fault, scale.label)),
    inside &&
      column(
        {
          id: `${id} ${inside.kind}`,
          grow: 1,
          justify: 'centre',
          ...(inside.kind !== 'countdown' && { cue }),
        },
        insideBox(inside, scale),
      ),
  );
}
