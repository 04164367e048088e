/** A request passes kube-apiserver's gates one by one, and is stored or turned back. */
import { Database, FilePlus2, IdCard, KeyRound, ListChecks, ShieldCheck } from 'lucide-react';
import type { RequestFacts } from '../../../../protocol/request-facts.ts';
import { ease, glide, ramp } from '../../../diagram/easing.ts';
import { centreOf, lerpPoint, type Point, rectAround } from '../../../diagram/geometry.ts';
import { fitText, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import { useSession } from '../../../session/hooks.ts';
import { wrapText } from '../../../storage/export/wrap.ts';
import { statusText } from '../../../trace/api-requests/status-text.ts';
import type { WebhookCall } from '../../../trace/api-requests/webhook-calls.ts';
import { resourceOf } from '../../../trace/request-resource.ts';
import { colourOfName } from '../../../widgets/objects/app-colour.ts';
import { useRequestFacts } from '../../../widgets/use-request-facts.ts';
import { Box, Fade, Glyph, Icon, Label, mix, Place } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { Pill } from '../../shapes/cargo.tsx';
import { Trail } from '../../shapes/component.tsx';
import { RecordCargo } from '../../stage/overlays/cargo-view.tsx';
import { callNoteOf, GateDetour, gateOf, travelWithCalls, useCallsOf } from '../webhook/in-gates.tsx';
import { DashboardClient } from './dashboard-client.tsx';
import {
  gateAt,
  NOTES_TOP,
  PANEL,
  RAIL,
  restingShareOf,
  returnRouteOf,
  shareOfGate,
  STORAGE_STOP,
  WINDOW,
} from './geometry.ts';
import { notesOf } from './notes.ts';
import { GATES, namesOf, type Passage, type Stage } from './passage.ts';

const ICONS = {
  authentication: IdCard,
  authorization: KeyRound,
  mutation: FilePlus2,
  validation: ListChecks,
  admission: ShieldCheck,
  storage: Database,
} as const;
const PASSED = 'var(--st-ready)';
const TEXT_SIZE = 22;
const NOTE = { linesMax: 3, pitch: 33, width: PANEL.width - 96 } as const;
/** The share of the step in which the request travels, and in which its response returns. */
const TRAVEL = [0.2, 0.72] as const;
const RETURN = [0.74, 0.98] as const;
/** A click and the way to Headlamp take the first part of the travel. */
const PRESS = [0.18, 0.32] as const;
const SEND = [0.3, 0.48] as const;

interface GateProps {
  readonly index: number;
  readonly passage: Passage;
  /** How far along the rail the request is. */
  readonly share: number;
  readonly hasArrived: boolean;
}

function Gate({ index, passage: { states, subjects, failed }, share, hasArrived }: GateProps) {
  const t = useText();
  const name = GATES[index] ?? 'authentication';
  const at = gateAt(index);
  const hasFailed = name === failed && hasArrived;
  const hasPassed = share > shareOfGate(index) && states[name] === 'done';
  const colour = hasFailed ? FAILED : hasPassed ? PASSED : 'var(--t3)';
  const isLit = subjects.length === 0 || subjects.includes(name);
  return (
    <g data-subject={namesOf(name).join(' ')}>
      <Box
        box={rectAround(at, 54, 80)}
        fill={mix('var(--s3)', colour, hasFailed || (isLit && hasPassed) ? 0.24 : 0)}
        stroke={colour}
        strokeWidth={isLit ? 2.5 : 1.4}
      />
      <Icon icon={ICONS[name]} {...at} size={30} colour={colour} />
      {(hasFailed || hasPassed) && (
        <Glyph status={hasFailed ? 'failed' : 'ready'} x={at.x + 27} y={at.y - 40} size={22} />
      )}
      {wrapText(t(`gates.${name}`), 160, (line) => textWidth(line, 18)).map((line, i) => (
        <Label
          key={line}
          x={at.x}
          y={at.y + 64 + i * 25}
          size={21}
          weight={isLit ? 650 : 500}
          anchor="middle"
          fill={hasFailed ? FAILED : isLit ? 'var(--t1)' : 'var(--t3)'}
        >
          {line}
        </Label>
      ))}
    </g>
  );
}

function Notes({ passage, facts }: { readonly passage: Passage; readonly facts: RequestFacts | undefined }) {
  const t = useText();
  const { trace } = useSession();
  const calls = useCallsOf(passage.model);
  const notesAt = (stage: Stage) => {
    const call = stage === passage.failed ? undefined : calls.find((one) => gateOf(one) === stage);
    return call ? [callNoteOf(call, t)] : notesOf(stage, { t, trace, passage, facts });
  };
  const lines = (passage.failed ? [passage.failed] : passage.subjects).flatMap((stage) =>
    notesAt(stage)
      .flatMap((note) => wrapText(note, NOTE.width, (line) => textWidth(line, TEXT_SIZE)))
      .map((text, i) => ({ text, icon: i === 0 ? ICONS[stage] : undefined })),
  );
  const colour = passage.failed ? FAILED : PASSED;
  return lines.slice(0, NOTE.linesMax).map(({ text, icon }, i) => {
    const y = NOTES_TOP + 16 + i * NOTE.pitch;
    const isCut = i === NOTE.linesMax - 1 && lines.length > NOTE.linesMax;
    return (
      <g key={i}>
        {icon && <Icon icon={icon} x={PANEL.x + 38} y={y} size={22} colour={colour} />}
        <Label x={PANEL.x + 62} y={y} size={TEXT_SIZE}>
          {isCut ? fitText(`${text} …`, NOTE.width, TEXT_SIZE) : text}
        </Label>
      </g>
    );
  });
}

function Response({ passage: { model, failed }, at }: { readonly passage: Passage; readonly at: Point }) {
  return (
    <g data-subject={namesOf('response').join(' ')}>
      <Place at={at} scale={1.4}>
        <Pill text={statusText(model.code)} colour={failed ? FAILED : PASSED} isFilled />
      </Place>
    </g>
  );
}

export interface OpenApiserverProps {
  readonly passage: Passage;
  /** How many stages the request had passed before this step; undefined if it is a new one. */
  readonly passedBefore: number | undefined;
  readonly progress: number;

  /** The client's card is above the panel, as in the inside view. */
  readonly isClientAbove?: boolean;
}

/** How far the click, the request's way to Headlamp and its way along the rail have got. */
function travelOf(
  { passage: { passed, click }, passedBefore, progress }: OpenApiserverProps,
  calls: readonly WebhookCall[],
) {
  const from = passedBefore === undefined ? 0 : restingShareOf(passedBefore);
  const after = (start: number) =>
    travelWithCalls(calls, from, restingShareOf(passed), ramp(progress, start, TRAVEL[1]));
  return click === undefined || passedBefore !== undefined
    ? { pressed: 1, sent: 1, ...after(TRAVEL[0]) }
    : { pressed: ramp(progress, ...PRESS), sent: glide(progress, ...SEND), ...after(SEND[1]) };
}

/** Empty for a collection, whose key ends with its namespace. */
function nameIn({ written, request: { subject, label } }: Passage['model']): string {
  const [, second = '', third] = (written?.key ?? subject).split('/');
  return third ?? (label.includes(`/namespaces/${second}/`) ? '' : second);
}

export function OpenApiserver({ passage, passedBefore, progress, isClientAbove }: OpenApiserverProps) {
  const { trace } = useSession();
  const { model, passed, showsResponse, click } = passage;
  const facts = useRequestFacts(model);

  const calls = useCallsOf(model);
  const { pressed, sent, share, progressOf } = travelOf({ passage, passedBefore, progress }, calls);
  const client = isClientAbove ? 'above' : click ? 'browser' : 'kubectl';
  const isStored = passed > GATES.length;
  const name = nameIn(model);
  const colour = colourOfName(trace, name) ?? 'var(--w-http)';
  return (
    <>
      <Box box={PANEL} radius={14} fill="var(--s2)" stroke="var(--line3)" strokeWidth={1.25} />
      <Icon icon={iconOf('kube-apiserver')} x={PANEL.x + 26} y={PANEL.y + 25} size={20} />
      <Label x={PANEL.x + 44} y={PANEL.y + 25} size={23} weight={600}>
        kube-apiserver
      </Label>

      {click && <DashboardClient {...{ click, colour, pressed, sent }} forwarded={ramp(share, 0, 0.05)} />}
      <path d={RAIL.pathTo(1)} stroke="var(--line2)" strokeWidth={2} />
      <g data-subject={namesOf('storage').join(' ')}>
        <Trail
          route={RAIL}
          share={isStored ? share / restingShareOf(passed) : share}
          colour={colour}
          hasHead={isStored}
        />
        {passage.failed === 'storage' && progress >= TRAVEL[1] && (
          <Glyph status="failed" {...STORAGE_STOP} size={34} />
        )}
      </g>
      {GATES.map((gate, index) => (
        <Gate key={gate} {...{ index, passage, share }} hasArrived={progress >= TRAVEL[1]} />
      ))}
      {calls.map((call) => (
        <GateDetour key={call.uid} call={call} progress={progressOf(call)} />
      ))}
      <Fade opacity={ease(progress, TRAVEL[1] - 0.1, TRAVEL[1] + 0.1)}>
        <Notes passage={passage} facts={facts} />
      </Fade>
      <g data-subject={namesOf('request').join(' ')}>
        <Place
          at={lerpPoint(centreOf(WINDOW), RAIL.at(share), sent)}
          scale={(passed === 0 || isStored ? 1.3 : 1.25) * ramp(sent, 0, 0.3)}
        >
          <RecordCargo
            kind={model.request.verb}
            name={name || resourceOf(model.request.label)}
            colour={colour}
            isCopy={false}
          />
        </Place>
      </g>
      {showsResponse && progress > RETURN[0] && (
        <Response
          passage={passage}
          at={returnRouteOf(RAIL.at(share).x, client).at(glide(progress, ...RETURN))}
        />
      )}
    </>
  );
}
