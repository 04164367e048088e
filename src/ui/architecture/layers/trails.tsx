/** A storyline's numbered trails, and the wires that a lesson or a layer lights. */
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import type { Fault } from '../../../protocol/fault.ts';
import { ease, glide } from '../../diagram/easing.ts';
import { bottomOf, centreOf, clamp, type Point, point, rightOf } from '../../diagram/geometry.ts';
import type { Route } from '../../diagram/route.ts';
import { monoWidth } from '../../diagram/text-width.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import { useStory } from '../../scene/cluster/input/use-story.ts';
import { isSevered, type Pair } from '../../scene/cluster/model/severed.ts';
import { hopOf } from '../../scene/cluster/model/story-frame.ts';
import { Fade, Icon, Place } from '../../scene/shapes/basics.tsx';
import { FAILED } from '../../scene/shapes/block.tsx';
import { Badge, Trail } from '../../scene/shapes/component.tsx';
import { Tag } from '../../scene/shapes/record.tsx';
import { useAtPlayhead, useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import type { Wire } from '../focus.ts';
import type { Card, Layout } from '../layout.ts';
import { badgesOf, cardsAlong, waysOf } from '../routes.ts';
import { trailColourOf } from '../step-list.tsx';
import { progressOf, type Storyline } from '../storylines/player.ts';
import { cardOfPart, type Step } from '../storylines/step.ts';

/** A message travels for this share of its step, and then waits to be read. */
const TRAVEL = 0.62;
const TAG_SCALE = 1.1;

interface PathProps {
  readonly legs: readonly Route[];
  readonly share: number;
  readonly colour: string;
  readonly isWatch?: boolean | undefined;
  readonly width: number;
}

function Path({ legs, share, colour, isWatch = false, width }: PathProps) {
  return legs.map((route, i) => {
    const own = clamp(share * legs.length - i);
    return (
      <g key={i}>
        {own > 0 && (
          <path
            d={route.pathTo(own)}
            stroke="var(--bg)"
            strokeWidth={width + 4}
            opacity={0.7}
            strokeLinecap="butt"
          />
        )}
        <Trail route={route} share={own} {...{ colour, isWatch, width }} />
      </g>
    );
  });
}

/** The tag rides on the trail's head and stops short of the receiver. On a short path it floats above. */
function tagPlaceOn(legs: readonly Route[], share: number, label: string): Point {
  const index = Math.min(legs.length - 1, Math.floor(share * legs.length));
  const route = legs[index] as Route;
  const [end, before] = [route.at(1), route.at(1 - 4 / route.length)];
  const isLevel = Math.abs(end.y - before.y) < 1;
  const margin = isLevel ? monoWidth(label, 18 * TAG_SCALE) / 2 + 30 : 36;
  const at = route.at(Math.min(share * legs.length - index, Math.max(0.5, 1 - margin / route.length)));
  return isLevel && route.length < 2 * margin ? point(at.x, at.y - 34) : at;
}

/** An idle playhead moves only ten times a second; messages glide on in between, for at most this long. */
const GLIDE_MAX_IN_MS = 150;

function useProgress(storyline: Storyline): readonly number[] {
  const { playhead } = useSession();
  const isStill = useSessionState((state) => state.reducedMotion);
  const playheadUs = useAtPlayhead((_, us) =>
    progressOf(storyline, us).every((one) => one === 1) ? Infinity : us,
  );
  const [ahead, setAhead] = useState({ fromUs: 0, inUs: 0 });
  useEffect(() => {
    if (isStill || !playhead.isIdle || playheadUs === Infinity) return undefined;
    const startInMs = performance.now();
    let frame = requestAnimationFrame(function onFrame() {
      const passedInMs = performance.now() - startInMs;
      if (!playhead.playing || passedInMs > GLIDE_MAX_IN_MS) return;
      setAhead({ fromUs: playheadUs, inUs: passedInMs * 1000 * playhead.speed });
      frame = requestAnimationFrame(onFrame);
    });
    return () => cancelAnimationFrame(frame);
  }, [playhead, playheadUs, isStill]);
  const progress = progressOf(storyline, playheadUs + (ahead.fromUs === playheadUs ? ahead.inUs : 0));
  return isStill ? progress.map((one) => (one > 0 && one < 1 ? 0.8 : one)) : progress;
}

interface StorylineProps {
  readonly storyline: Storyline;
  readonly layout: Layout;
  /** Drawn above the trails and below the messages. */
  readonly gates: ReactNode;
}

const widthOfNote = ({ label }: Step): number => monoWidth(label, 18) + 60;

/** Work inside a card is a numbered note above it, or below a node's program. Notes of one card form a row. */
function notePlaceOf(layout: Layout, step: Step, all: readonly Step[]): Point | undefined {
  const [card] = cardsAlong(layout, step.stops);
  if (card === undefined) return undefined;
  const row = all.filter(({ stops }) => stops.join() === step.stops.join());
  const widthOf = (steps: readonly Step[]) => steps.reduce((sum, one) => sum + widthOfNote(one), 0);
  const frame = layout.index.get(card.node)?.box;
  const isBelow = frame !== undefined && card.box.y > centreOf(frame).y;
  const centred = centreOf(card.box).x - widthOf(row) / 2;
  const left = frame ? clamp(centred, frame.x + 130, rightOf(frame) - widthOf(row)) : centred;
  return point(
    left + widthOf(row.slice(0, row.indexOf(step))) + 16,
    isBelow ? bottomOf(card.box) + 17 : card.box.y - 21,
  );
}

export function StorylineTrails({ storyline, layout, gates }: StorylineProps) {
  const progress = useProgress(storyline);
  const drawn = useMemo(() => {
    const { id, steps } = storyline;
    const ways = waysOf(
      layout,
      steps.map(({ stops }) => stops),
    );
    const badges = badgesOf(layout, ways);
    return steps.flatMap((step, i) => {
      const badge = badges[i] ?? notePlaceOf(layout, step, steps);
      return badge ? [{ step, i, legs: ways[i]?.legs ?? [], badge, colour: trailColourOf(id, step) }] : [];
    });
  }, [storyline, layout]);
  const shown = drawn.map((one) => ({ ...one, t: progress[one.i] ?? 0 })).filter(({ t }) => t > 0);
  const shareOf = (t: number) => (storyline.startUs === null ? t : glide(t, 0, TRAVEL));
  return (
    <g aria-hidden data-storyline={storyline.id}>
      {shown.map(({ step, i, legs, colour, t }) => (
        <Path key={i} legs={legs} share={shareOf(t)} colour={colour} isWatch={step.isWatch} width={4.5} />
      ))}
      {gates}
      {shown.map(({ i, legs, badge, colour, t }) => (
        <g key={i} data-trail={i + 1}>
          <Badge
            at={badge}
            number={i + 1}
            shown={legs.length === 0 ? ease(t, 0, 0.15) : ease(t, 0.85, 1)}
            colour={colour}
            scale={1.25}
          />
        </g>
      ))}
      {shown.map(({ step, i, legs, badge, colour, t }) =>
        legs.length === 0 ? (
          <Fade key={i} opacity={ease(t, 0, 0.15)}>
            <Tag
              at={point(badge.x + widthOfNote(step) / 2, badge.y)}
              text={step.label}
              colour={colour}
              widthMax={400}
            />
          </Fade>
        ) : (
          <Fade key={i} opacity={Math.min(ease(t, 0, 0.08), 1 - ease(t, 0.88, 0.97))}>
            <Tag
              at={tagPlaceOn(legs, shareOf(t), step.label)}
              text={step.label}
              colour={colour}
              scale={TAG_SCALE}
              widthMax={300}
            />
          </Fade>
        ),
      )}
    </g>
  );
}

interface WiresProps {
  readonly wires: readonly Wire[];
  readonly layout: Layout;
}

/** Whether nothing runs behind a card, so that no message can use its wires. */
const isDown = ({ node }: Card, parts: readonly string[], faults: readonly Fault[]): boolean =>
  parts.every((part) =>
    faults.some((fault) =>
      fault.kind === 'power-off'
        ? node === `nodes/${fault.machine}`
        : (fault.kind === 'stop' || fault.kind === 'crash') && fault.part === part,
    ),
  );

/** `share` lets a lesson's step draw its wires, and `children` carry a message along one. */
export function LitWires({
  wires,
  layout,
  share = 1,
  children,
}: WiresProps & {
  readonly share?: number;
  readonly children?: (wire: Wire, legs: readonly Route[]) => ReactNode;
}) {
  const faults = useFaults().map(({ fault }) => fault);
  const ways = useMemo(
    () =>
      waysOf(
        layout,
        wires.map(({ from, to }) => [from.id, to.id]),
        true,
      ),
    [wires, layout],
  );
  const paths = wires.map(({ flow, layer, from, to, subjects }, i) => {
    const legs = ways[i]?.legs ?? [];
    const [a = [], b = []] = [from, to].map(({ id, aliases }) =>
      [id, ...aliases].filter((one) => one !== 'kube-apiserver'),
    );
    const isCut = isSevered(
      a.flatMap((one) => b.map((other): Pair => [one, other])),
      faults,
    );
    const last = legs.at(-1);
    const isIdle = isDown(from, a, faults) || isDown(to, b, faults);
    return (
      <g key={i} aria-hidden data-subject={subjectAttribute(...subjects)}>
        <path
          d={legs.map((route) => route.pathTo(1)).join('')}
          stroke={isIdle ? FAILED : undefined}
          strokeWidth={2}
          strokeDasharray="6 8"
        />
        <Path
          legs={isIdle ? [] : legs}
          share={share}
          colour={isCut ? FAILED : trailColourOf(layer)}
          isWatch={flow === 'watch'}
          width={wires.length > 4 ? 3 : 4.5}
        />
        {isCut && last && (
          <Place at={last.at(0.6)}>
            <circle r={13} fill="var(--bg)" stroke={FAILED} strokeWidth={1.5} />
            <Icon icon={iconOf('cut')} x={0} y={0} size={16} colour={FAILED} />
          </Place>
        )}
      </g>
    );
  });
  return (
    <>
      {paths}
      {wires.map((wire, i) => children?.(wire, ways[i]?.legs ?? []))}
    </>
  );
}

const NO_TOPICS = [] as const;

/** A click draws the step's wires, and carries the step's message along its own. */
export function LessonWires({ wires, layout }: WiresProps) {
  const { trace } = useSession();
  const story = useStory(layout.topology, false, NO_TOPICS);
  const frame = useAtPlayhead(story);
  const progress = frame?.progress ?? 1;
  const hop = frame && hopOf(trace, frame.current.step);
  const stops = hop === undefined ? [] : [hop.from, hop.to].map(cardOfPart);
  const ends = stops.map((id) => cardsAlong(layout, [id])[0]);
  const wire = wires.find(({ from, to }) => from === ends[0] && to === ends[1]);
  const share = glide(progress, 0.15, 0.9);
  const opacity = Math.min(ease(progress, 0.05, 0.15), 1 - ease(progress, 0.92, 1));
  return (
    <LitWires {...{ wires, layout, share }}>
      {(one, legs) =>
        hop &&
        one === wire &&
        legs.length > 0 && (
          <Fade key="message" opacity={opacity}>
            <Tag
              at={tagPlaceOn(legs, share, hop.verb)}
              text={hop.verb}
              colour={trailColourOf(one.layer)}
              scale={TAG_SCALE}
            />
          </Fade>
        )
      }
    </LitWires>
  );
}
