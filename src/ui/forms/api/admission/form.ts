/** An object waits at the admission gate, goes out to a webhook, and comes back changed or rejected. */
import { type Evidence, inferred, observed } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import { type Point, point } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { hasFailed, isRejection, verdictOf } from '../../../trace/api-requests/webhook-calls.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { connect, wayBetween } from '../../parts/connect.ts';
import { moreLine } from '../../parts/fold.ts';
import { crossFlow, gapBox } from '../../parts/layout.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { apiserverPanel, etcdPanel } from '../../parts/panels.ts';
import { paper } from '../../parts/records.ts';
import { REVIEW_COLOUR, replyTextOf } from './reply-text.ts';
import { spanOf } from '../../../shapes/timing.ts';
import type { Tone } from '../../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  inkOf,
  type Scale,
  surface,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { statusField } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { ANCHORS, cueOf, type Sketch } from '../../../shapes/sketch.ts';
import { ABSENT, clientPanel, gateMark, kubectlPanel, noteOf } from '../cards.ts';
import { drawMessage, drawStorage, exchangeOf, type Leg } from '../exchange.ts';
import { type Reviewed, reviewedOf, type WebhookReview, webhookReviewOf } from './webhook-review.ts';
import { configurationBox, webhookBox } from './webhook-cards.ts';

const LINES_MAX = 2;
const RECORDS_MAX = 2;
const VERDICT_TONES: Readonly<Record<string, Tone>> = {
  patched: 'good',
  allowed: 'good',
  denied: 'bad',
  rejected: 'bad',
  'bad-patch': 'bad',
};
const MESSAGES = {
  request: ['client', 'apiserver', -1],
  call: ['apiserver', 'webhook', -1],
  reply: ['webhook', 'apiserver', 1],
  response: ['apiserver', 'client', 1],
} as const;
const turn = (index: number) => ({ index, count: 4 });
const REPLIED = cueOf(turn(2));

const chip = (name: string, colour: string, { subject, label }: Scale): Box =>
  centred(
    { padding: [2, 9], paint: surface(inkOf(colour)) },
    code(elide(name, 18), name.length > 8 ? 13 : (subject + label) / 2, GROUND),
  );

/** A rejected object never gets an app's colour, so all of them have that of a request. */
function objectBox(
  id: string,
  reviewed: Reviewed,
  isPatched: boolean,
  scale: Scale,
  evidence: Evidence = isPatched ? reviewed.returned : observed(reviewed.call.exchange),
): Box {
  const { call, containers, added, otherChanges } = reviewed;
  const changes = isPatched ? [...added.map((name) => `+ ${name}`), ...otherChanges] : [];
  const hidden = Math.max(0, containers.length - LINES_MAX) + Math.max(0, changes.length - LINES_MAX);
  const { target: _target, ...sheet } = paper(
    { key: call.subject, evidence, kind: elide(call.kind, 14), name: call.name, colour: REQUEST_COLOUR },
    { ...scale, lettersMax: scale.subject >= 20 ? 15 : 11 },
    ...containers.slice(0, LINES_MAX).map((name) => chip(elide(name, 8), REQUEST_COLOUR, scale)),
    ...changes.slice(0, LINES_MAX).map((line) => chip(line, REVIEW_COLOUR, scale)),
    hidden > 0 && word(`+${hidden}`, scale.label, 'var(--t2)'),
  );
  return { ...sheet, id, width: Math.max(sheet.width, scale.subject * 4.8) };
}

/** A coming Pod that a question is about, before or after admission. */
function supposedBox(reading: Reading, isPatched: boolean, scale: Scale): Child {
  const [name, sidecar] = [reading.setting('with:pod'), reading.setting('with:sidecar')];
  return (
    name !== undefined &&
    column(
      {
        id: `supposed:${isPatched}`,
        evidence: inferred('supposed'),
        gap: scale.gap,
        padding: scale.gap,
        paint: ABSENT,
      },
      bold(isPatched ? 'Pod' : reading.t('form.admission.manifest'), scale.subject),
      chip(name, REQUEST_COLOUR, scale),
      isPatched && sidecar !== undefined && chip(`+ ${sidecar}?`, REVIEW_COLOUR, scale),
    )
  );
}

function drawSupposed(sketch: Sketch): void {
  const look = { colour: REQUEST_COLOUR, width: 3, evidence: inferred('supposed') };
  connect(sketch, 'supposed:false', 'check:admission', { ...look, id: 'supposed:0' });
  connect(sketch, 'check:admission', 'supposed:true', { ...look, id: 'supposed:1' });
  sketch.wire('client', wayBetween(sketch.rectOf('client'), sketch.rectOf('apiserver')));
  drawRegistration(sketch, { verb: '?', evidence: look.evidence });
}

function gateRow(reading: Reading, { current, isWaiting }: WebhookReview, scale: Scale): Box {
  const { t } = reading;
  const verdict = current && (isWaiting ? 'waiting' : verdictOf(current.call));
  const isRejected = current !== undefined && !isWaiting && isRejection(current.call);
  const tone = verdict ? (VERDICT_TONES[verdict] ?? 'warning') : 'plain';
  const side = (content: Child, cue: number) =>
    centred({ width: scale.subject * 4.8, grow: 1, cue }, content);
  const result = isRejected
    ? outcomeMark(false, scale.subject * 2)
    : current && !isWaiting && objectBox(`admitted:${current.call.uid}`, current, true, scale);
  return column(
    {
      grow: 1,
      gap: scale.gap / 2,
      ...(reading.has('reached:reply') && { id: 'review' }),
    },
    row(
      { grow: 1, gap: scale.gap / 2, height: scale.subject * 5.8 },
      side(
        current
          ? objectBox(`sent:${current.call.uid}`, current, false, scale)
          : supposedBox(reading, false, scale),
        cueOf(turn(0)),
      ),
      centred(
        { gap: 2 },
        gateMark('admission', tone, scale.subject * 1.3),
        word(t('scene.gate.admission'), scale.label, 'var(--t2)'),
      ),
      side(current ? result : supposedBox(reading, true, scale), REPLIED),
    ),
    row(
      { justify: 'centre', height: scale.label * 1.5 },
      verdict &&
        verdict !== 'patched' &&
        noteOf(t(`webhookScene.verdict.${verdict}`), tone, scale, isWaiting ? cueOf(turn(1)) : REPLIED),
    ),
  );
}

function storedBox({ cluster }: Reading, reviewed: Reviewed, scale: Scale): Box {
  const { object, call } = reviewed;
  const status = object && statusField(object);
  const box = objectBox(recordId(call.subject), reviewed, true, scale, cluster.evidenceOf(call.subject));
  return {
    ...column(box, ...box.children, status && word(status.value, scale.label, 'var(--t2)')),
    target: { kind: 'record', id: call.subject, label: `${call.name} (${call.kind})` },
    cue: REPLIED,
  };
}

function drawCall(sketch: Sketch, reading: Reading, current: Reviewed, isWaiting: boolean): void {
  const [{ trace, t }, { call }, { scale, isNarrow }] = [reading, current, sketch];
  const request = trace.hopById(call.exchange);
  const exchange = request && exchangeOf(reading, request);
  drawStorage(sketch, isWaiting ? undefined : exchange, REPLIED);
  const send = (name: keyof typeof MESSAGES, index: number, leg: Leg, colour: string, isDashed = false) => {
    const [from, to, side] = MESSAGES[name];
    const message = { ...turn(index), ...leg, side, colour, isDashed };
    return drawMessage(sketch, `${name}:${call.uid}`, sketch.rectOf(from), sketch.rectOf(to), message);
  };
  const carry = (index: number, way: readonly Point[]) =>
    sketch.send(
      objectBox(`carried:${index}`, current, index === 2, { ...scale, subject: scale.label }),
      way,
      // A step that continues a call has all its time for the reply.
      call.note.atUs < reading.sinceUs ? [spanOf(0, 4)[0], REPLIED] : spanOf(index, 4),
    );
  send(
    'request',
    0,
    exchange?.request ?? { verb: call.operation, evidence: observed(call.note) },
    REQUEST_COLOUR,
  );
  if (!isWaiting && hasFailed(call)) {
    const [, end] = send('call', 1, { verb: replyTextOf(call, t), evidence: current.sent }, TONES.bad, true);
    sketch.label('failed', { ...outcomeMark(false, scale.subject * 0.9), cue: cueOf(turn(1)) }, end);
  } else {
    // Without an endpoint, nothing is sent.
    const way = send(
      'call',
      1,
      { verb: isNarrow ? t('form.admission.call') : 'AdmissionReview', evidence: current.sent },
      REVIEW_COLOUR,
      call.node === '',
    );
    if (isWaiting) return call.node === '' ? undefined : carry(1, way);
    const reply = { verb: replyTextOf(call, t), evidence: current.returned };
    carry(2, send('reply', 2, reply, isRejection(call) ? TONES.bad : REVIEW_COLOUR));
  }
  if (exchange?.response)
    send('response', hasFailed(call) ? 2 : 3, exchange.response, TONES[exchange.isOk ? 'good' : 'bad']);
}

function drawRegistration(sketch: Sketch, { verb, evidence }: Leg): void {
  const way = wayBetween(sketch.rectOf('apiserver'), sketch.rectOf('webhook'));
  sketch.wire('registered', way, { colour: 'var(--t2)', width: 3, isDashed: true, evidence });
  const at = point(way[0].x - 12, (way[0].y + way[1].y) / 2);
  sketch.label('registered', { ...bold(verb, sketch.scale.label, 'var(--t2)'), evidence }, at, ANCHORS.right);
}

function clientBox(reading: Reading, { current, isWaiting }: WebhookReview, sketch: Sketch): Box {
  const sender = (current && reading.trace.hopById(current.call.exchange)?.from) ?? KUBECTL;
  const name = (sender.split('/')[0] ?? '').replaceAll('-', ' ');
  // While the request waits, kubectl has printed nothing.
  const us = current && isWaiting ? current.call.note.atUs : reading.us;
  const box =
    sender === KUBECTL
      ? kubectlPanel({ ...reading, us }, sketch)
      : clientPanel(sketch, { id: 'client', symbol: 'controllers', name });
  return { ...box, grow: 0 };
}

function layoutOf(reading: Reading, review: WebhookReview, sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  const [line, gap] = [{ align: 'stretch' } as const, row({ height: scale.subject * 2.7 })];
  const client = clientBox(reading, review, sketch);
  const server = apiserverPanel(scale, { grow: Number(!isNarrow) }, gateRow(reading, review, scale));
  const records = review.stored.slice(scale.lettersMax > 16 ? -RECORDS_MAX : -1);
  const folded = review.stored.slice(0, review.stored.length - records.length);
  const store = etcdPanel(
    scale,
    { width: scale.subject * 8, grow: Number(isNarrow) },
    crossFlow(
      sketch,
      { gap: scale.gap },
      ...records.map((one) => storedBox(reading, reviewedOf(reading, one), scale)),
    ),
    moreLine(
      folded.map(({ subject }) => ({ evidence: reading.cluster.evidenceOf(subject) })),
      scale,
      reading.t,
    ),
  );
  const configuration = !reading.has('hide:configuration') && configurationBox(reading, review, sketch);
  const webhook = webhookBox(reading, review, sketch);
  if (isNarrow) {
    const top = row({ ...line, gap: scale.padding, height: scale.subject * 9.5 }, client, store);
    return column({}, top, gap, server, gap, webhook, row({ height: scale.subject }), configuration);
  }
  const below = row({ ...line, gap: scale.subject * 2, height: scale.subject * 6.9 }, configuration, webhook);
  const above = row({ ...line, grow: 1 }, client, gapBox(sketch, 5.7), server);
  return row(line, column({ grow: 1 }, above, gap, below), gapBox(sketch, 1.6), store);
}

export const admissionForm = defineForm(declaration, (reading) => {
  const review = webhookReviewOf(reading);
  if (review === undefined) return undefined;
  const { key, current, isWaiting, route } = review;

  return (sketch) => {
    sketch.fill(layoutOf(reading, review, sketch));
    if (!current) drawStorage(sketch);
    if (current) drawCall(sketch, reading, current, isWaiting);
    else if (reading.setting('with:pod') !== undefined) drawSupposed(sketch);
    if (reading.has('hide:configuration')) return;
    if (!current)
      drawRegistration(sketch, {
        verb: reading.t('form.admission.registered'),
        evidence: reading.cluster.evidenceOf(key),
      });
    connect(sketch, recordId(key), 'webhook', {
      id: 'service',
      evidence: route,
      colour: 'var(--t2)',
      width: 2,
    });
  };
});
