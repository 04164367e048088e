/** The rows that several sorts of event have: Why, Changed, and where a message is. */
import { observed, deleted, stored } from '../../../../protocol/evidence.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { type TranslatableText, type Translate, useText } from '../../../kit/i18n.ts';
import { type GlyphStatus, StatusGlyph } from '../../../kit/status-glyph.tsx';
import { verbWithReason } from '../../../narration/event-text.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { stageName } from '../body-view.tsx';
import { type HopStatus, hopStatusAt } from '../hop-status.ts';
import { EvidenceLink, Fact } from '../page-parts.tsx';
import { useOpenEvidence, usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { useIsTight } from '../use-is-tight.ts';
import { type Change, changesBetween } from '../versions/changes.ts';
import { versionsAround } from '../versions/writes.ts';
import { componentNames } from './names.ts';
import { Comparison } from './reasons.tsx';
import { useReading } from './use-reading.ts';
import { describeWhy, whyOf } from './why.ts';

const CHANGES_SHOWN = 2;

/** A browser would break a command's line between the two hyphens of a flag. */
function WithWholeFlags({ text }: { readonly text: string }) {
  const pieces = text.split(/( --?\w)/);
  return (
    <span>
      {pieces.map((piece, i) =>
        i % 2 === 0
          ? piece
          : [
              ' ',
              <span key={i} className={css.unbroken}>
                {piece.trimStart()}
              </span>,
            ],
      )}
    </span>
  );
}

export function WhyFact({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  const { trace } = useSession();
  const names = componentNames(usePartNames());
  const cause = useReading(event, whyOf);
  const isTight = useIsTight();
  if (event.cause === 0) return null;
  const say = (text: TranslatableText) =>
    t.say(isTight && t.has(`${text.code}.short`) ? { ...text, code: `${text.code}.short` } : text);
  const reason = event.kind === 'hop' ? event.reason : undefined;
  return (
    <Fact name={t('evidence.why')}>
      {cause === undefined ? (
        t('evidence.why.gone')
      ) : (
        <EvidenceLink to={observed(cause)}>
          <WithWholeFlags text={say(describeWhy(trace, event, cause, { ...names, has: t.has }))} />
        </EvidenceLink>
      )}
      {reason && <Comparison reason={reason} />}
    </Fact>
  );
}

const SIGNS = { '+': '+', '-': '−', '~': '~' } as const;

function ChangeLine({
  change: { sign, path, before, value },
  isQuiet,
}: {
  readonly change: Change;
  readonly isQuiet?: boolean;
}) {
  return (
    <span className={css.change} data-sign={isQuiet ? undefined : sign}>
      <i>{SIGNS[sign]}</i>
      <span>
        {path.replace(/^(?:metadata|spec\.template\.spec)\./, path.startsWith('metadata') ? '' : '…')}:{' '}
        {before !== undefined && `${before} → `}
        <b>{value}</b>
      </span>
    </span>
  );
}

/** The fields that a write changed. A click opens the version. */
export function ChangedFact({ write }: { readonly write: ObjectEvent }) {
  const t = useText();
  const isTight = useIsTight();
  const open = useOpenEvidence();
  const { before, after } = useReading(write, versionsAround);
  const object = after ?? before;
  if (object === undefined) return null;
  const changes: readonly Change[] =
    after === undefined
      ? [{ sign: '-', path: object.kind, value: object.metadata.name ?? '' }]
      : changesBetween(before, after);
  const version: Change = {
    sign: before === undefined ? '+' : '~',
    path: 'resourceVersion',
    value: String(write.resourceVersion),
    ...(before && { before: before.metadata.resourceVersion ?? '' }),
  };
  const more = changes.length - CHANGES_SHOWN;
  return (
    <Fact name={t('evidence.changed')}>
      <button
        type="button"
        className={css.changes}
        title={t('evidence.changed.open')}
        onClick={() => open((after ? stored : deleted)(write.key, object))}
      >
        {changes.slice(0, CHANGES_SHOWN).map((change) => (
          <ChangeLine key={`${change.sign} ${change.path} ${change.value}`} change={change} />
        ))}
        {(!isTight || changes.length < 2) && <ChangeLine change={version} isQuiet />}
        {more > 0 && <small>{t('evidence.fields.more', { n: more })}</small>}
      </button>
    </Fact>
  );
}

function glyphOf(status: HopStatus): GlyphStatus {
  switch (status.kind) {
    case 'later':
      return 'unknown';
    case 'flight':
    case 'held':
      return 'pending';
    case 'stuck':
      return 'warning';
    case 'lost':
      return 'failed';
    case 'answered':
    case 'open':
    case 'arrived':
      return 'ready';
  }
}

function statusText(status: HopStatus, t: Translate): TranslatableText {
  const code = `inspector.status.${status.kind === 'held' && status.stage !== '' ? 'stage' : status.kind}`;
  const { kind: _, ...params } = status;
  if ('verb' in params) return { code, params: { ...params, verb: verbWithReason(params.verb) } };
  return { code, params: 'stage' in params ? { ...params, stage: stageName(params.stage, t) } : params };
}

/** Where the message is at the playhead, unless the other rows say it. A step's picture has no single instant. */
export function StatusFact({ hop }: { readonly hop: HopEvent }) {
  const t = useText();
  const { trace } = useSession();
  const isOfStep = usePanel().selection.cited?.isOfStep === true;
  const us = useSessionState((state) => (isOfStep ? state.frontierUs : state.playheadUs));
  const status = hopStatusAt(trace, hop, us);
  const isFault = status.kind === 'lost' || status.kind === 'stuck';
  if (!isFault && (isOfStep || status.kind === 'answered' || status.kind === 'arrived')) return null;
  return (
    <Fact name={t('evidence.now')}>
      <StatusGlyph status={glyphOf(status)} word={t.say(statusText(status, t))} />
    </Fact>
  );
}
