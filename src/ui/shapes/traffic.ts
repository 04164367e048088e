/** The users beyond the nodes, their load balancer, and the Services. */

import { counted } from '../../protocol/evidence.ts';
import { type Box, column, firstFitting, row, SPACER, wrapped } from '../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../diagram/measure-text.ts';
import type { BalancerView, ServiceCard, TrafficView, UsersView } from './poses/cluster-pose.ts';
import {
  bold,
  centred,
  clipped,
  code,
  icon,
  INK,
  inkOf,
  paragraph,
  QUIET,
  SMALL,
  surface,
  TONES,
  word,
} from './basics.ts';
import { cardHeader, cardOptions, type CardStyle, innerWidthOf, toggleBox } from './card.ts';
import { bar } from './records/record.ts';
import { recordPaint } from './things/record.ts';

const DOTS_MAX = 6;
const NAMED_TARGETS_MAX = 3;
const PACKET = 'var(--w-packet)';
const GAP = 8;

export const serviceId = (key: string): string => `service:${key}`;

/** Each dropped copy is a tick on a time axis, so the back-off is visible. */
function droppedBox({ text: label, time, shares }: NonNullable<UsersView['dropped']>, width: number): Box {
  const ticks = shares.flatMap((share, i) => [
    row({ grow: share - (shares[i - 1] ?? 0), height: 1, paint: surface(QUIET) }),
    row({ width: 2.5, height: 12, paint: surface(TONES.bad) }),
  ]);
  return column(
    { id: 'dropped', target: { kind: 'image', id: 'dropped-packets', label } },
    clipped(label, SMALL.label, width, INK),
    row({ gap: 6 }, row({ grow: 1 }, ...ticks), word(time, SMALL.label)),
  );
}

function usersCard(users: UsersView, style: CardStyle): Box {
  const width = innerWidthOf(style);
  const size = Math.min(14, width / 10 - 2);
  const marks = users.responses.map((isOk) =>
    isOk
      ? row({ width: size, height: size, paint: surface(TONES.good, { radius: 3 }) })
      : icon('cross', size, TONES.bad),
  );
  return column(
    { ...cardOptions('users', users, style), gap: 2 },
    cardHeader(users, style.scale, width),
    users.dropped ? droppedBox(users.dropped, width) : marks.length > 0 && row({ gap: 2 }, ...marks),
  );
}

function balancerCard(balancer: BalancerView, style: CardStyle): Box {
  const { targets } = balancer;
  const width = innerWidthOf(style);
  const most = Math.max(1, ...targets.map(({ percent }) => percent));
  const pitch = width / targets.length;
  const shares =
    style.isLow || targets.length > NAMED_TARGETS_MAX
      ? [
          row(
            { height: 16, align: 'end' },
            ...targets.map(({ percent, isHealthy }) =>
              centred(
                { width: pitch },
                isHealthy
                  ? row({
                      width: pitch * 0.8,
                      height: Math.max(2, (16 * percent) / most),
                      paint: surface(PACKET, { radius: 2 }),
                    })
                  : icon('cross', Math.min(16, pitch), TONES.bad),
              ),
            ),
          ),
        ]
      : targets.map(({ node, percent, isHealthy, text: share }) =>
          row(
            { gap: 4 },
            clipped(node, SMALL.label, 60, 'var(--t2)'),
            isHealthy ? bar(percent / 100, width - 110, 10, PACKET) : icon('cross', 14, TONES.bad),
            SPACER,
            word(share, SMALL.label, isHealthy ? INK : inkOf(TONES.bad)),
          ),
        );
  return column(
    { ...cardOptions('balancer', balancer, style), gap: 2 },
    cardHeader(balancer, style.scale, width),
    ...shares,
  );
}

/** Paper, because a Service is an API object and not a process. */
function serviceCard(
  { target, name, colour, note, endpoints, isSubject, evidence }: ServiceCard,
  { scale, width: outer }: CardStyle,
): Box {
  const [size, width] = [isSubject ? scale.subject : scale.label, outer - 16];
  const ready = endpoints.filter(({ isReady }) => isReady).length;
  const dots = row(
    { gap: 3 },
    ...(endpoints.length > Math.min(DOTS_MAX, (width - 50) / 12)
      ? [word(`${ready}/${endpoints.length}`, SMALL.label, INK)]
      : endpoints.map(({ isReady }) =>
          row({ width: 9, height: 9, paint: surface(isReady ? colour : 'none', { stroke: colour }) }),
        )),
  );
  const title = code(elide(name, Math.floor(width / size / MONO_ADVANCE_IN_EM)), size, inkOf(colour));
  return column(
    {
      id: serviceId(target.id),
      target,
      evidence,
      width: outer,
      padding: [5, 8],
      justify: 'centre',
      paint: recordPaint({ colour, role: isSubject ? 'subject' : 'source' }),
    },
    row({}, word('Service', SMALL.label, 'var(--t2)'), SPACER, dots, row({ width: 12 })),
    title,
    clipped(
      note.text,
      isSubject ? scale.label : SMALL.label,
      width,
      inkOf(TONES[note.tone]),
      note.tone !== 'plain',
    ),
  );
}

/** A low style makes a row that is at most `length` wide, and any other a column that is at most that high. */
export function trafficBox(
  { users, balancer, services, toggle, problem }: TrafficView,
  style: CardStyle,
  length: number,
): Box {
  const { isLow: isRow, width } = style;
  const entry = [users && usersCard(users, style), balancer && balancerCard(balancer, style)].filter(
    (box) => box !== undefined,
  );
  const cards = services.map((service) => serviceCard(service, style));
  const reason = problem !== '' && paragraph(problem, SMALL.label, width, inkOf(TONES.bad));
  const more = (label: string) => row({}, toggleBox('services', toggle, bold(label, SMALL.label)));
  if (toggle.isOn) return wrapped(length, GAP, [...entry, ...cards, more('−')]);
  const least = Math.max(Math.min(1, cards.length), services.filter(({ isSubject }) => isSubject).length);
  // The reason follows the clients, whose failure it explains. After the last Service, it would seem to be that one's.
  const boxesOf = (count: number, hasReason = false) => [
    ...entry,
    ...(hasReason && reason ? [reason] : []),
    ...cards.slice(0, count),
    ...(count < cards.length
      ? [{ ...more(`+${cards.length - count}`), evidence: counted(services.slice(count)) }]
      : []),
  ];
  const counts = Array.from({ length: cards.length - least + 1 }, (_, i) => cards.length - i);
  if (!isRow)
    return firstFitting(counts, { height: length }, (count) =>
      column({ gap: GAP, justify: 'centre' }, ...boxesOf(count, true)),
    );
  const lineOf = (count: number, hasReason?: boolean) =>
    row({ gap: GAP, align: 'stretch', justify: 'end' }, ...boxesOf(count, hasReason).toReversed());
  const count = counts.find((one) => lineOf(one).width <= length) ?? least;
  const [line, explained] = [lineOf(count), lineOf(count, true)];
  if (explained.width <= length && explained.height <= line.height) return explained;
  return line.width <= length ? line : wrapped(length, GAP, line.children);
}
