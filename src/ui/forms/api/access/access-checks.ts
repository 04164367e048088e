/** kube-apiserver's two checks: the token against its ServiceAccount, and the request against the rules. */
import { observedAll } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Check } from '../../../trace/api-requests/dashboard-click.ts';
import { statusText } from '../../../trace/api-requests/status-text.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  GROUND,
  icon,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { figure, HIGHLIGHT, outcomeMark } from '../../parts/marks.ts';
import type { Scope } from '../request-scope.ts';
import type { Reading } from './declaration.ts';
import { type Access, VERBS } from './account-access.ts';
import { CHECK_TONES, gateMark, noteOf } from '../cards.ts';
import { ARRIVED } from '../exchange.ts';

const FAILURE_CODES = { authentication: '401', authorization: '403' } as const;
export const scopeText = ({ t }: Reading, { namespace }: Pick<Scope, 'namespace'>): string =>
  namespace === '' ? t('form.access.everywhere') : t('form.access.in', { namespace: elide(namespace, 12) });

export function checkBox(
  reading: Reading,
  gate: keyof typeof FAILURE_CODES,
  check: Check,
  scale: Scale,
  content: Child,
): Box {
  const { t } = reading;
  const tone = CHECK_TONES[check];
  return column(
    {
      id: `stage:${gate}`,
      grow: Number(gate === 'authorization'),
      width: scale.subject * 9,
      gap: scale.gap / 2,
      padding: scale.gap,
      paint:
        check === 'failed'
          ? surface(tint(TONES.bad, 0.07), { stroke: TONES.bad, strokeWidth: 2, radius: scale.padding })
          : { ...FLOOR, radius: scale.padding },
    },
    row(
      { gap: scale.gap },
      gateMark(gate, tone, scale.subject),
      column(
        {},
        bold(t(`scene.gate.${gate}`), (scale.subject + scale.label) / 2),
        word(t(`form.access.${gate}`), scale.label, 'var(--t2)'),
      ),
    ),
    reading.has('with:codes')
      ? centred(
          { grow: 1, gap: scale.gap, cue: 0.3 },
          figure(FAILURE_CODES[gate], t(`form.access.${gate}.fix`), TONES.bad, scale),
          noteOf(statusText(FAILURE_CODES[gate]).slice(4), 'bad', scale, 0.3),
        )
      : content,
  );
}

export function identityBox(
  { t }: Reading,
  { name, accountUid, tokenUid, request }: Access,
  scale: Scale,
): Box {
  const isOk = request?.authentication === 'passed';
  const reason =
    accountUid === ''
      ? t('form.access.noAccount')
      : tokenUid && `${tokenUid} ${tokenUid === accountUid ? '=' : '≠'} ${accountUid}`;
  return centred(
    {
      id: `identity:${request?.atUs}`,
      evidence: observedAll([request?.hops.request]),
      grow: 1,
      gap: scale.gap / 2,
      cue: ARRIVED,
    },
    request &&
      row(
        { gap: scale.gap },
        outcomeMark(isOk, scale.subject * 1.3),
        bold(
          isOk ? elide(name, 10) : t('form.access.unknown'),
          scale.subject,
          inkOf(TONES[isOk ? 'good' : 'bad']),
        ),
      ),
    request && code(reason, scale.label, 'var(--t2)'),
  );
}

export function gridBox(reading: Reading, { rows, request, permissions }: Access, scale: Scale): Box {
  const size = { width: scale.label * 4.2, height: scale.label * 1.6 };
  const asked = request?.authorization === 'untried' ? undefined : request;
  const cell = (scope: Scope, verb: string, isAllowed: boolean) => {
    const isAsked =
      asked?.verb === verb && asked.resource === scope.resource && asked.namespace === scope.namespace;
    const mark = reading.has('hide:rules')
      ? word('?', scale.label)
      : isAllowed || isAsked
        ? outcomeMark(isAllowed, scale.label * 1.5)
        : icon('cross', scale.label, QUIET);
    return centred(
      {
        ...size,
        evidence: isAsked ? observedAll([asked.hops.response]) : undefined,
        cue: ARRIVED,
        paint: isAsked
          ? { ...HIGHLIGHT, stroke: 'var(--now)', strokeWidth: 2.5 }
          : surface(isAllowed ? tint(TONES.good, 0.2) : GROUND, { stroke: LINE }),
      },
      mark,
    );
  };
  return column(
    { id: 'grid', evidence: permissions, gap: 3, grow: 1, justify: 'centre' },
    row(
      { gap: 3 },
      request?.authentication === 'failed' && {
        ...bold(reading.t('form.access.unreached'), scale.label, 'var(--t2)'),
        cue: ARRIVED,
      },
      SPACER,
      ...VERBS.map((verb) => centred({ width: size.width }, code(verb, scale.label, 'var(--t2)'))),
    ),
    ...rows.map((scope, i) =>
      row(
        {
          id: `rule:${i}`,
          grow: 1,
          gap: 3,
          align: 'stretch',
          opacity: request?.authentication === 'failed' ? 0.55 : 1,
        },
        row(
          { grow: 1, gap: 6, padding: [0, 6], paint: surface(GROUND, { stroke: LINE }) },
          code(elide(scope.resource, 11), scale.label),
          word(scopeText(reading, scope), Math.max(13, scale.label - 2), 'var(--t2)'),
        ),
        ...VERBS.map((verb, j) => cell(scope, verb, scope.allowed[j] === true)),
      ),
    ),
  );
}
