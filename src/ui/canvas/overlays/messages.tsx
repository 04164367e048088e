/** Messages at their true times, in a lesson's step and while time is slowed far down. In Live, only those that are stuck. */
import { type MouseEvent, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { observed } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import {
  bottomOf,
  boundsOf,
  clamp,
  inflate,
  point,
  type Point,
  type Rect,
  rectAround,
  rightOf,
} from '../../diagram/geometry.ts';
import { useText } from '../../kit/i18n.ts';
import { hopGroupLabel, isAnswer } from '../../narration/hop-labels.ts';
import { asLessonStep } from '../../narration/story-step.ts';
import { DETAIL_BELOW_SPEED } from '../../playback/detail-loader.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isTraffic } from '../../trace/traffic/traffic-log.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { heldPictureOf } from '../evidence/panel-link.ts';
import type { Story } from '../input/use-story.ts';
import { captionFocusAt, captionFocusHop } from '../../cluster-model/steps/caption-focus.ts';
import { recordIn } from '../../cluster-model/messages/message-record.ts';
import {
  isWatchEvent,
  messageReader,
  type PlacedMessage,
  placeMessages,
} from '../../pictures/cluster/messages/messages.ts';
import { isTooFastToFollow } from '../../cluster-model/messages/playback-speed.ts';
import { hasOpenedInside, type StoryFrame } from '../../cluster-model/steps/story-frame.ts';
import { trailsAt } from '../../pictures/cluster/messages/trails.ts';
import { WireView } from '../frame-view.tsx';
import type { Routes } from '../../pictures/cluster/layout/routes.ts';
import { numberBox, pillBox } from '../../shapes/cargo.ts';
import { CentredBox, RecordCargo, recordSizeOf, TagCargo } from './cargo-view.tsx';
import { Place } from './place.tsx';
import css from '../stage.module.css';

const WIRE_COLOURS: Readonly<Record<string, string>> = {
  http: 'http',
  etcd: 'etcd',
  raft: 'raft',
  netlink: 'netlink',
};

const wireColourOf = ({ wire }: HopEvent): string =>
  `var(--w-${WIRE_COLOURS[wire] ?? (isTraffic(wire) ? 'packet' : 'cri')})`;

interface MessageProps {
  readonly message: PlacedMessage;
  /** It stays inside the picture. */
  readonly bounds: Rect;
  /** Its step is over, and has left a numbered trail. */
  readonly hasTrail: boolean;
  readonly isSelected: boolean;
  readonly isCurrent: boolean;
  /** The number of the trail that it will leave. */
  readonly number: number | undefined;
}

function Message({
  message: { hop, count, points, share, at, hasArrived, scale },
  bounds,
  hasTrail,
  isSelected,
  isCurrent,
  number,
}: MessageProps) {
  const t = useText();
  const session = useSession();
  const record = recordIn(session.trace, hop);
  const colours = useAppColours();
  const colour = record?.app ? colours(record.app) : wireColourOf(hop);
  const text = hopGroupLabel(hop) + (count > 1 ? ` +${count - 1}` : '');
  const pill = pillBox(text, colour, !isAnswer(hop));
  const { width, height } = record ? recordSizeOf(hop.id, record.kind, record.name) : pill;
  const label = t(count > 1 ? 'canvas.label.tokens' : 'canvas.label.token', {
    verb: hop.verb,
    label: hop.label,
    from: hop.from,
    to: hop.to,
    n: count,
  });
  const reach = (Math.max(width, pill.width) * scale) / 2 + 8;
  const selection = { kind: 'hop', id: String(hop.id) } as const;
  // Both stop time, so that the message does not run away.
  const onClick = () => {
    session.playhead.pause();
    // A packet's path needs the terminal's room.
    if (isTraffic(hop.wire)) session.set({ isTerminalAside: true });
    session.select(selection);
  };
  const onContextMenu = (event: MouseEvent) => {
    event.preventDefault();
    session.playhead.pause();
    session.openFaultMenu(selection, event.clientX, event.clientY);
  };
  return (
    <g className={css.lit}>
      {/* A line between a node's programs would cross out their names. */}
      <g opacity={hop.wire === 'cri' || hop.wire === 'netlink' || hasTrail ? 0 : hasArrived ? 0.45 : 1}>
        <WireView
          wire={{ id: 'trail', points, colour, width: 2.5, drawn: share, isDotted: isWatchEvent(hop) }}
        />
      </g>
      <Place
        at={{
          x: clamp(at.x, bounds.x + reach + 10, rightOf(bounds) - reach),
          y: Math.min(at.y, bottomOf(bounds) - height / 2),
        }}
        scale={scale}
      >
        <g
          role="button"
          tabIndex={-1}
          className={css.target}
          aria-pressed={isSelected}
          data-cited={isSelected}
          aria-current={isCurrent ? 'step' : undefined}
          data-hop={hop.id}
          data-focus={`hop:${hop.id}`}
          onClick={onClick}
          onContextMenu={onContextMenu}
        >
          <title>{label}</title>
          {record ? (
            <RecordCargo
              hop={hop.id}
              kind={record.kind}
              name={record.name}
              colour={colour}
              isCopy={hop.role === 'event'}
            />
          ) : (
            <CentredBox box={pill} />
          )}
          {record && <TagCargo y={-37} text={text} colour={colour} />}
          {number !== undefined && (
            <Place at={point(-width / 2 - 6, -height / 2)}>
              <CentredBox box={numberBox(number, observed(hop))} />
            </Place>
          )}
          <rect
            {...rectAround(point(0, 0), width + 4, height + 4)}
            rx={record ? 7 : 16}
            className={css.outline}
          />
        </g>
      </Place>
    </g>
  );
}

/** A lesson shows the messages that lead to its step, and a form draws its own. */
function onlyOf(
  trace: TraceWindow,
  us: number,
  frame: StoryFrame | undefined,
): readonly number[] | undefined {
  if (frame === undefined) return undefined;
  const { step, hasOwnMessages } = frame.current;
  if (hasOwnMessages || hasOpenedInside(frame)) return [];
  // Outside a lesson, a step that names what it draws shows no messages.
  if (step.kind !== 'lesson' && step.subjects !== undefined) return [];
  // A story's last frame shows the result, not whatever is still on its way.
  if (step.ending === 'done' && us <= step.standUs) return [];
  if (step.kind !== 'lesson') return undefined;
  // One that has arrived has left its trail, even if it still waits for its response.
  return step.hops.filter((id) => (trace.hopById(id)?.dueAtUs ?? 0) > us);
}

interface MessagesProps {
  readonly routes: Routes;
  readonly story: Story;
  /** Called with the selected message's position, for the camera to follow. */
  readonly onSelectedAt: (at: Point) => void;
}

export function Messages({ routes, story, onSelectedAt }: MessagesProps) {
  const t = useText();
  const session = useSession();
  const read = useMemo(() => messageReader(session.trace), [session]);
  const selected = useSessionState(({ selection }) => (selection?.kind === 'hop' ? Number(selection.id) : 0));
  const isLive = useSessionState((state) => state.isLive && state.speed >= DETAIL_BELOW_SPEED);
  const isStill = useSessionState((state) => state.reducedMotion);
  const listed = useStore(heldPictureOf(session), ({ path }) => path);
  const currentAt = (now: number) => captionFocusHop(captionFocusAt(session, now));
  const hopsAt = (now: number) =>
    read(now, {
      isLive: isLive || isTooFastToFollow(session.playhead),
      selected,
      current: currentAt(now),
      only: onlyOf(session.trace, now, story()),
    });
  // It renders only while there are messages.
  const us = useAtPlayhead((_, now) => (hopsAt(now).length > 0 ? now : -1));
  const current = us < 0 ? 0 : currentAt(us);
  const frame = story();
  const moment = { trace: session.trace, us, frame, pinned: [selected, current], isStill };
  const messages = us < 0 ? [] : placeMessages(hopsAt(us), routes, moment);
  const trails =
    frame && messages.length > 0 ? trailsAt(session.trace, session.storySteps, frame, routes) : [];
  const bounds = inflate(boundsOf([routes.rectOf('traffic'), ...routes.cards.values()]), 4);
  const cards = frame?.current.cards;
  const isAside = ({ hop }: PlacedMessage) =>
    cards !== undefined &&
    !asLessonStep(frame?.current.step)?.hops.includes(hop.id) &&
    cards.size > 0 &&
    !moment.pinned.includes(hop.id) &&
    (current !== 0 ||
      !cards.has(routes.topology.cardOf(hop.to) ?? '') ||
      (hop.wire === 'cri' && hop.subject !== frame?.current.step.subject));
  // A listed path has its own labels, and other requests would seem to be part of it.
  const isBesideListed = ({ hop }: PlacedMessage) =>
    listed !== undefined &&
    (hop.id === selected ? listed.some((leg) => leg.hop.id === selected) : isTraffic(hop.wire));
  const at = messages.find(({ hop }) => hop.id === selected)?.at;
  useEffect(() => at && onSelectedAt(at), [at, onSelectedAt]);
  return (
    <g aria-label={t('canvas.tokens')} role="group">
      {messages
        .filter((message) => !isAside(message) && !isBesideListed(message))
        .map((message) => (
          <Message
            key={message.hop.id}
            message={message}
            bounds={bounds}
            hasTrail={trails.some(({ hop, isCurrent }) => !isCurrent && hop === message.hop)}
            number={trails.find(({ hop, isCurrent }) => isCurrent && hop === message.hop)?.number}
            isSelected={message.hop.id === selected}
            isCurrent={message.hop.id === current}
          />
        ))}
    </g>
  );
}
