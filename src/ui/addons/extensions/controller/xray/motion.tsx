/** The wires between the controller's parts, and what travels along them in a step. */
import type { ApiCall } from '../../../../../protocol/addons/extension-controller.ts';
import { glide, ramp } from '../../../../diagram/easing.ts';
import { centreOf, type Point, point, rectAround } from '../../../../diagram/geometry.ts';
import { routeThrough } from '../../../../diagram/route.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Fade, Place } from '../../../../scene/shapes/basics.tsx';
import { Pill } from '../../../../scene/shapes/cargo.tsx';
import { Trail } from '../../../../scene/shapes/component.tsx';
import { RecordCargo } from '../../../../scene/stage/overlays/cargo-view.tsx';
import { nameIn } from '../steps/captions.ts';
import type { ControllerStep } from '../steps/steps.ts';
import { Key, Note } from './cards.tsx';
import type { Frame } from './frame.ts';
import { BACKOFF, CACHE, cacheRowsOf, keyBoxIn, SLOT_COUNT, slotOf, WIRES, WORKER } from './places.ts';

const HTTP = 'var(--w-http)';
const METHODS = {
  get: 'GET',
  list: 'GET',
  create: 'POST',
  update: 'PUT',
  updateStatus: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  event: 'POST',
} as const;
const ROUTES = Object.entries(WIRES).map(([kind, points]) => ({ kind, route: routeThrough(points) }));
const [REQUEST, RESPONSE] = [routeThrough(WIRES.request), routeThrough(WIRES.request.toReversed())];
/** A message holds on its wire's corner, where it covers no card. */
const CORNER = REQUEST.shareNear(WIRES.request[1]);

export function Wires({ frame: { step, progress } }: { readonly frame: Frame }) {
  const t = useText();
  return (
    <>
      {ROUTES.map(({ kind, route }) => (
        <g key={kind}>
          <Trail route={route} share={1} colour="var(--line3)" width={2} isWatch={kind === 'watch'} />
          {step?.kind === kind && (
            <Trail
              route={route}
              share={glide(progress, 0, 0.9)}
              colour={kind === 'watch' || kind === 'request' ? HTTP : 'var(--now)'}
              isWatch={kind === 'watch'}
            />
          )}
        </g>
      ))}
      <Note x={WIRES.watch[0].x - 6} y={WIRES.watch[0].y + 15} anchor="end" text="watch" />
      <Note x={WIRES.take[0].x - 10} y={WIRES.take[0].y + 16} anchor="end" text={t('reconcile.wire.take')} />
      <Note x={WIRES.retry[0].x + 10} y={WIRES.retry[0].y - 15} text={t('reconcile.wire.retry')} />
      <Note x={WIRES.retry[0].x} y={WIRES.read[0].y + 12} anchor="middle" text="get, list" />
    </>
  );
}

function rowOf(frame: Frame, { object }: ControllerStep): Point {
  const { rows = [], y = CACHE.y + 60 } =
    cacheRowsOf(frame).find(({ cache }) => cache.kind === object?.kind) ?? {};
  const row = rows.find(({ entry }) => entry.key === object?.key) ?? rows[0];
  return row ? centreOf(row.box) : point(centreOf(CACHE).x, y + 20);
}

function keyPathOf(frame: Frame, step: ControllerStep): readonly Point[] {
  const queue = frame.detail?.queue ?? [];
  const place = queue.includes(step.key ?? '') ? queue.indexOf(step.key ?? '') : queue.length;
  const slot = centreOf(slotOf(Math.min(SLOT_COUNT - 1, place)));
  const [worker, backoff] = [centreOf(keyBoxIn(WORKER)), centreOf(keyBoxIn(BACKOFF))];
  const paths: Partial<Record<ControllerStep['kind'], readonly Point[]>> = {
    queue: [rowOf(frame, step), WIRES.queue[0], slot],
    retry: [backoff, point(backoff.x, slot.y), slot],
    take: [centreOf(slotOf(0)), worker],
    backoff: [worker, backoff],
  };
  return paths[step.kind] ?? [];
}

function Copy({
  at,
  step,
  colour,
}: {
  readonly at: Point;
  readonly step: ControllerStep;
  readonly colour: string;
}) {
  const { object, call } = step;
  const name =
    call?.outcome === 'missing'
      ? 'null'
      : call?.verb === 'list'
        ? `× ${call.count}`
        : nameIn(object?.key ?? '');
  return (
    <Place at={at} scale={0.88}>
      <RecordCargo kind={object?.kind ?? ''} name={name} colour={colour} isCopy />
    </Place>
  );
}

function Message({
  at,
  text,
  colour = HTTP,
  isFilled = false,
}: {
  readonly at: Point;
  readonly text: string;
  readonly colour?: string;
  readonly isFilled?: boolean;
}) {
  return (
    <Place at={at} scale={0.9}>
      <Pill {...{ text, colour, isFilled }} />
    </Place>
  );
}

function Response({
  step: { call, label },
  progress,
}: {
  readonly step: ControllerStep;
  readonly progress: number;
}) {
  const { error } = call as ApiCall;
  const colour = error ? 'var(--st-failed)' : HTTP;
  // Without a response, nothing travels.
  if (label === undefined)
    return (
      <Fade opacity={progress}>
        <Message at={REQUEST.at(CORNER)} text={error?.reason ?? ''} colour={colour} />
      </Fade>
    );
  const share = glide(progress, 0, 1);
  return (
    <>
      <Trail route={RESPONSE} share={share} colour={colour} />
      <Message
        at={RESPONSE.at(share * 0.8)}
        text={`${label} ${error?.reason ?? ''}`.trim()}
        colour={colour}
      />
    </>
  );
}

function StepCargo({ frame, step }: { readonly frame: Frame; readonly step: ControllerStep }) {
  const { progress } = frame;
  const along = (points: readonly Point[], end = 1) => routeThrough(points).at(glide(progress, 0, 1) * end);
  if (step.kind === 'response') return <Response step={step} progress={progress} />;
  if (step.kind === 'watch') {
    const at = along(WIRES.watch, 0.72);
    return (
      <>
        <Copy at={at} step={step} colour={HTTP} />
        <Message at={point(at.x, at.y + 36)} text={step.label ?? ''} isFilled />
      </>
    );
  }
  if (step.kind === 'read') {
    const [row, [, end]] = [rowOf(frame, step), WIRES.read];
    return (
      <Fade opacity={ramp(progress, 1, 0.85)}>
        <Copy
          at={along([row, point(row.x, end.y), point(centreOf(WORKER).x, end.y), centreOf(WORKER)])}
          step={step}
          colour={step.isStale ? 'var(--st-warning)' : 'var(--now)'}
        />
      </Fade>
    );
  }
  const path = progress < 1 ? keyPathOf(frame, step) : [];
  return path.length > 0 && <Key box={rectAround(along(path), 122, 28)} text={step.key ?? ''} />;
}

export function Cargo({ frame }: { readonly frame: Frame }) {
  const { step, progress, detail } = frame;
  const call = detail?.running?.calls.at(-1);
  const share = step?.kind === 'request' ? glide(progress, 0, 1) : 1;
  return (
    <>
      {call?.outcome === 'waiting' && step?.kind !== 'response' && (
        <Message
          at={REQUEST.at(share * CORNER)}
          text={`${METHODS[call.verb]} ${call.kind.slice(0, 14)}`}
          isFilled
        />
      )}
      {step && <StepCargo frame={frame} step={step} />}
    </>
  );
}
