/** A token is checked against its ServiceAccount, and then the request against a grid of verbs and resources. */
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { allOf, inferred, observed } from '../../../../protocol/evidence.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Grant } from '../../../trace/api-requests/authorization.ts';
import { statusText } from '../../../trace/api-requests/status-text.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { bold, centred, code, icon, inkOf, type Scale, tint, TONES, word } from '../../../shapes/basics.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { flow, gapBox } from '../../parts/layout.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import { apiserverPanel, etcdPanel, panel, titleRow } from '../../parts/panels.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { type Access, accessOf } from './account-access.ts';
import { ABSENT, noteOf } from '../cards.ts';
import { ANSWERED, ARRIVED, drawExchange, drawStorage, exchangeOf } from '../exchange.ts';
import { checkBox, gridBox, identityBox, scopeText } from './access-checks.ts';

const RBAC_COLOUR = 'var(--t2)';
const FAILURES = ['401', '403'];

const uidRow = (value: string, scale: Scale): Box => fieldRow(plain('UID', value), REQUEST_COLOUR, scale);

/** The two responses that a question compares. They are dashed, because no request has been sent. */
const failuresBox = ({ t }: Reading, scale: Scale): Box =>
  column(
    { grow: 1, gap: scale.padding, justify: 'centre' },
    ...FAILURES.map((status) =>
      centred(
        {
          id: `failure:${status}`,
          evidence: inferred('supposed'),
          padding: [scale.subject > 16 ? scale.subject : 2, scale.gap],
          paint: { ...ABSENT, fill: tint(TONES.bad), stroke: TONES.bad },
        },
        bold(t('form.access.why', { code: status }), scale.subject, TONES.bad),
        word(statusText(status).replace(`${status} `, ''), scale.label, 'var(--t2)'),
      ),
    ),
  );

function drawFailures(sketch: Sketch, { t }: Reading): void {
  const [{ x }, edge] = [sketch.rectOf('apiserver'), rightOf(sketch.rectOf('client:browser'))];
  const look = { width: 3, evidence: inferred('supposed') };
  for (const status of FAILURES) {
    const { y } = centreOf(sketch.rectOf(`failure:${status}`));
    sketch.wire(`asks:${status}`, [point(edge, y - 10), point(x, y - 10)], {
      ...look,
      colour: REQUEST_COLOUR,
    });
    sketch.wire(`fails:${status}`, [point(x, y + 14), point(edge, y + 14)], { ...look, colour: TONES.bad });
    sketch.label(
      `asks:${status}`,
      {
        ...bold(t('form.access.request'), sketch.scale.label, inkOf(REQUEST_COLOUR)),
        evidence: look.evidence,
      },
      point((edge + x) / 2, y - 30),
    );
  }
}

function clientBox(
  reading: Reading,
  { name, tokenUid, issue, request }: Access,
  { scale, isNarrow }: Sketch,
): Box {
  const [{ t }, next] = [reading, reading.setting('with:command')];
  const token = column(
    {
      id: 'token',
      evidence: issue,
      gap: scale.gap / 2,
      padding: [scale.gap, scale.padding * 1.2],
      paint: { kind: 'ticket', fill: tint(REQUEST_COLOUR, 0.14), stroke: REQUEST_COLOUR, strokeWidth: 2 },
    },
    row(
      { gap: scale.gap },
      icon('authentication', scale.subject * 2, inkOf(REQUEST_COLOUR)),
      column(
        {},
        word(t('form.dashboard.token'), scale.label, 'var(--t2)'),
        code(elide(name, 9), scale.subject, inkOf(REQUEST_COLOUR)),
      ),
    ),
    uidRow(`${tokenUid}…`, scale),
  );
  const namespace = request?.namespace ?? reading.setting('with:namespace') ?? '';
  const scope = word(scopeText(reading, { namespace }), scale.label, 'var(--t2)');
  const result = centred(
    { gap: scale.gap / 2, grow: 1 },
    ...(request
      ? [
          code(`${request.verb} ${elide(request.resource, 10)}`, scale.subject),
          scope,
          noteOf(statusText(String(request.code)), request.code < 300 ? 'good' : 'bad', scale, ANSWERED),
        ]
      : [
          next !== undefined &&
            centred({ padding: 4, paint: HIGHLIGHT }, code(`${next}?`, scale.subject), scope),
        ]),
  );
  return panel(
    { id: 'client:browser', width: scale.subject * 9.4 },
    scale,
    titleRow('browser', t('form.access.client'), scale),
    (isNarrow ? row : column)(
      { grow: 1, gap: scale.gap },
      tokenUid === '' ? word(t('form.access.noToken'), scale.label, 'var(--t2)') : token,
      reading.has('with:failures') ? failuresBox(reading, scale) : result,
    ),
  );
}

function recordsBox(reading: Reading, { name, accountUid, grant }: Access, { scale, isNarrow }: Sketch): Box {
  const { trace, us, key, t } = reading;
  const cite = (own: string) => ({ evidence: evidenceAt(trace, own, us) });
  const small = { ...scale, lettersMax: 15 };
  const account = paper(
    { key, ...cite(key), kind: 'ServiceAccount', name, colour: REQUEST_COLOUR, isAbsent: accountUid === '' },
    small,
    accountUid === ''
      ? noteOf(t('form.api.deleted'), 'bad', scale, 0.3)
      : uidRow(reading.has('hide:uid') ? '?' : `${accountUid}…`, scale),
  );
  const gap = scale.subject * (isNarrow ? 1.2 : 2);
  const rbacBox = ({ binding, role, rule }: Grant): Box => {
    const namespace = binding.kind === 'RoleBinding' ? (key.split('/')[1] ?? '') : '';
    const scope = word(scopeText(reading, { namespace }), scale.label, 'var(--t2)');
    const allowed = rule && word(`${elide(rule.verbs.join(', '), 16)} pods, …`, scale.label, 'var(--t2)');
    // On a phone, a ClusterRoleBinding is too wide to share a row with its role.
    return (isNarrow && namespace === '' ? column : row)(
      { grow: 1, gap, align: 'stretch', cue: 0.3 },
      { ...paper({ ...binding, ...cite(binding.key), colour: RBAC_COLOUR }, small, scope), grow: 1 },
      { ...paper({ ...role, ...cite(role.key), colour: RBAC_COLOUR }, small, !isNarrow && allowed), grow: 1 },
    );
  };
  const unbound = centred(
    { id: 'unbound', grow: 1, paint: ABSENT },
    word(t('form.access.unbound'), scale.label, 'var(--t2)'),
  );
  return row(
    { gap, align: 'stretch' },
    { ...account, width: Math.max(account.width, isNarrow ? 0 : scale.subject * 9) },
    !reading.has('hide:rules') && (grant ? rbacBox(grant) : unbound),
  );
}

function drawLinks(sketch: Sketch, reading: Reading, { grant, request }: Access): void {
  const { trace, us, key } = reading;
  drawStorage(sketch);
  if (grant && !reading.has('hide:rules'))
    for (const [id, to] of Object.entries({ subject: key, role: grant.role.key }))
      connect(sketch, recordId(grant.binding.key), recordId(to), {
        id,
        evidence: allOf(evidenceAt(trace, grant.binding.key, us), evidenceAt(trace, to, us)),
        colour: RBAC_COLOUR,
        width: 3,
        span: [0.4, 0.55],
      });
  if (request?.hops.request === undefined) return;
  const passed = { colour: REQUEST_COLOUR, width: 3, span: [ARRIVED, ARRIVED + 0.06] } as const;
  if (request.authentication === 'passed')
    connect(sketch, 'stage:authentication', 'stage:authorization', {
      ...passed,
      evidence: observed(request.hops.request),
      id: `passed:${request.atUs}`,
    });
  const exchange = exchangeOf(reading, request.hops.request);
  drawExchange(sketch, sketch.rectOf('client:browser'), sketch.rectOf('apiserver'), exchange);
}

export const accessForm = defineForm(declaration, (reading) => {
  const { trace, key, us } = reading;
  if (lastVersionOf(trace, key, us)?.kind !== 'ServiceAccount') return undefined;
  const access = accessOf(reading);
  const { authentication = 'untried', authorization = 'untried' } = access.request ?? {};

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const server = apiserverPanel(
      scale,
      { grow: 1 },
      flow(
        sketch,
        { grow: 1, gap: scale.subject },
        checkBox(reading, 'authentication', authentication, scale, identityBox(reading, access, scale)),
        checkBox(reading, 'authorization', authorization, scale, gridBox(reading, access, scale)),
      ),
    );
    const [client, store] = [
      clientBox(reading, access, sketch),
      etcdPanel(scale, {}, recordsBox(reading, access, sketch)),
    ];
    const gap = row({ height: scale.subject * 0.6 });
    const plane = isNarrow ? column({}, server, gap, store) : column({}, store, gap, server);
    sketch.fill(flow(sketch, {}, client, gapBox(sketch, 4.2, 2.4), { ...plane, grow: 1 }));
    drawLinks(sketch, reading, access);
    if (reading.has('with:failures') && !isNarrow) drawFailures(sketch, reading);
  };
});
