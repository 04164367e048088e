/** The moving messages. They are painted outside React, into a fixed set of elements. */
import { useEffect, useMemo, useRef } from 'react';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import { detailSizeOf, pointAlong } from './layout/geometry.ts';
import { legsOf, linkId } from './model/links.ts';
import { type Message, SECOND_IN_US } from './model/messages.ts';
import {
  chainOf,
  type Stage,
  type Token,
  TOKENS_MAX,
  tokensInFlight,
  tokensReplayed,
} from './model/tokens.ts';
import type { Picture } from './use-picture.ts';
import css from './wires.module.css';

/** Faster than this, replayed messages would only flicker. */
const REPLAY_SPEED_MAX = 4;
/** An idle playhead moves only ten times a second; messages glide on in between, for at most this long. */
const GLIDE_MAX_IN_MS = 150;
/** Messages stop short of both cards, whose names they would cover. */
const END_MARGIN = 14;
/** In a narrower picture, the names of CRI calls are longer than their wire. */
const FULL_VERBS_WIDTH_MIN = 1200;

type TokenSource = (us: number, isLive: boolean) => readonly Token[];

function tokenSource({ layout, scene, log }: Picture): TokenSource {
  const litLegs = (message: Message) => {
    const legs = legsOf(message, layout.index);
    return legs.every((leg) => scene.litWires.has(linkId(leg))) ? legs : [];
  };
  const chains = new WeakMap<readonly Message[], readonly Stage[]>();
  const chainIn = (second: number) => {
    const messages = log.inSecond(second);
    const chain = chains.get(messages) ?? chainOf(messages, second, litLegs);
    chains.set(messages, chain);
    return chain;
  };
  return (us, isLive) => {
    if (isLive) return tokensReplayed(us, chainIn);
    const second = Math.floor(us / SECOND_IN_US);
    return tokensInFlight(
      [-1, 0, 1].flatMap((offset) => log.inSecond(second + offset)),
      us,
      litLegs,
    );
  };
}

function positionOf({ legs, progress }: Token, { scene }: Picture, isStill: boolean) {
  const at = (isStill ? 0.49 : progress) * legs.length;
  const leg = legs[Math.floor(at)];
  const points = (leg && scene.litWires.get(linkId(leg))?.points) ?? [];
  const [[x0, y0] = [0, 0]] = points;
  const [x1, y1] = points.at(-1) ?? [0, 0];
  const margin = Math.min(0.45, END_MARGIN / (Math.abs(x1 - x0) + Math.abs(y1 - y0) + 1));
  const share = margin + (1 - 2 * margin) * (at % 1);
  return pointAlong(points, leg?.isReversed ? 1 - share : share);
}

function paint(
  elements: readonly HTMLElement[],
  tokens: readonly Token[],
  picture: Picture,
  isStill: boolean,
) {
  const taken: (readonly [number, number])[] = [];
  elements.forEach((element, i) => {
    const token = tokens[i];
    const [x, y] = token ? positionOf(token, picture, isStill) : [0, 0];
    const isHidden = !token || taken.some(([a, b]) => Math.abs(a - x) < 48 && Math.abs(b - y) < 16);
    if (element.hidden !== isHidden) element.hidden = isHidden;
    if (!token || isHidden) return;
    taken.push([x, y]);
    const { id, role } = token.message;
    const verb = picture.layout.width < FULL_VERBS_WIDTH_MIN ? token.message.shortVerb : token.message.verb;
    if (element.dataset['hop'] !== String(id)) {
      element.textContent = verb;
      Object.assign(element.dataset, { hop: id, flow: token.legs[0]?.flow, role });
    }
    // The right gutter is narrower than a message.
    const left = Math.min(
      x,
      picture.layout.width - 12 - 0.31 * detailSizeOf(picture.layout.fontSize) * verb.length,
    );
    element.style.transform = `translate(${left}px, ${y}px) translate(-50%, -50%)`;
  });
}

/** Calls `draw` whenever the playhead moves, and in every frame while it plays in Live. */
function followPlayhead({ playhead }: Session, draw: (us: number, isLive: boolean) => void): () => void {
  let frame = 0;
  let last = { us: -1, atMs: 0 };
  const onFrame = (nowInMs: number) => {
    const isLive = playhead.pace === 'live';
    const isGliding = isLive && playhead.playing;
    if (playhead.us !== last.us) last = { us: playhead.us, atMs: nowInMs };
    const glideInMs = isGliding ? Math.min(GLIDE_MAX_IN_MS, nowInMs - last.atMs) : 0;
    draw(last.us + glideInMs * 1000 * playhead.speed, isLive);
    frame = isGliding ? requestAnimationFrame(onFrame) : 0;
  };
  const request = () => {
    frame ||= requestAnimationFrame(onFrame);
  };
  request();
  const unsubscribe = playhead.subscribe(request);
  return () => {
    unsubscribe();
    cancelAnimationFrame(frame);
  };
}

export function TokenLayer({ picture: { layout, scene, log } }: { readonly picture: Picture }) {
  const session = useSession();
  const isStill = useSessionState((state) => state.reducedMotion);
  const root = useRef<HTMLDivElement>(null);
  const picture = useMemo(() => ({ layout, scene, log }), [layout, scene, log]);
  useEffect(() => {
    const elements = [...(root.current?.querySelectorAll('span') ?? [])];
    const tokensAt = tokenSource(picture);
    return followPlayhead(session, (us, isLive) => {
      const isTooFast = isLive && session.playhead.speed > REPLAY_SPEED_MAX;
      paint(elements, isTooFast ? [] : tokensAt(us, isLive), picture, isStill);
    });
  }, [session, picture, isStill]);
  return (
    <div ref={root} className={css.tokens} aria-hidden>
      {Array.from({ length: TOKENS_MAX }, (_, i) => (
        <span key={i} className={css.token} hidden />
      ))}
    </div>
  );
}
