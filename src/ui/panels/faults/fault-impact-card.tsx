/** Shows the impact of the active faults: what still works, what has stopped and what will happen. */
import { useEffect } from 'react';
import type { FaultImpactRow } from '../../../protocol/fault.ts';
import { Button } from '../../kit/button.tsx';
import { type TranslatableText, type Translate, useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { formatClock } from '../../kit/template.ts';
import { useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import { linkEndNames } from '../../narration/fault-labels.ts';
import { usePartNames } from '../../session/use-part-names.ts';
import css from './faults.module.css';

const GROUPS = [
  { effect: 'works', status: 'ready' },
  { effect: 'stopped', status: 'stopped' },
  { effect: 'will-happen', status: 'pending' },
] as const;

/** A row in words. One code may say two things: a write that still works, and one that does not. */
export function describeFaultImpactRow(
  row: FaultImpactRow,
  nameOf: (part: string) => string,
  t: Translate,
): TranslatableText {
  const { inMs, part, a, b, nodes, pods, n } = row.params;
  const some = (names: string | number | undefined) => formatNames(String(names), Number(n), t);
  const params = {
    ...row.params,
    ...(typeof inMs === 'number' ? { inUs: inMs * 1000 } : {}),
    ...(typeof part === 'string' ? { part: nameOf(part) } : {}),
    ...(typeof a === 'string' && typeof b === 'string' ? linkEndNames(a, b, nameOf) : {}),
    ...(nodes === undefined ? {} : { nodes: some(nodes) }),
    ...(pods === undefined ? {} : { pods: some(pods) }),
  };
  return { code: row.effect === 'stopped' ? `${row.code}.stopped` : row.code, params };
}

/** `web, shop-1 and 12 more`: the engine names a few and says how many there are. */
export function formatNames(names: string, count: number, t: Translate): string {
  const list = names.split(' ');
  if (count > list.length)
    return t('blast.some', {
      names: new Intl.ListFormat(t.locale, { type: 'conjunction', style: 'narrow' }).format(list),
      more: count - list.length,
    });
  return new Intl.ListFormat(t.locale, { type: 'conjunction' }).format(list);
}

/** Still works, stopped, will happen: found by the engine, which tries it on a copy of the world. */
export function FaultImpactCard() {
  const t = useText();
  const session = useSession();
  const faults = useFaults();
  const faultImpact = useSessionState((state) => state.faultImpact);
  const us = useSessionState((state) => state.playheadUs);
  const ids = faults.map((fault) => fault.id).join(' ');
  useEffect(() => {
    if (ids !== '') session.askFaultImpact(session.playhead.us);
  }, [session, ids]);
  if (faults.length === 0) return null;
  return (
    <div className={css.card} role="group" aria-label={t('fault.blast')}>
      <div className={css.cardHead}>
        <h2 className="type-card">{t('fault.blast')}</h2>
      </div>
      {faultImpact === null ? (
        <p className={css.nothing}>{t('fault.blast.asking')}</p>
      ) : (
        <FaultImpactEffects rows={faultImpact.rows} />
      )}
      {faultImpact !== null && (
        <div className={css.cardFoot}>
          <span className={css.aside}>{t('fault.blast.at', { clock: formatClock(faultImpact.atUs) })}</span>
          {Math.abs(us - faultImpact.atUs) > 1_000_000 && (
            <Button size="small" look="quiet" onClick={() => session.askFaultImpact(session.playhead.us)}>
              {t('fault.blast.again')}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}

/** The rows of a blast by what they say: works, stopped, will happen. */
export function FaultImpactEffects({ rows }: { readonly rows: readonly FaultImpactRow[] }) {
  const t = useText();
  const names = usePartNames();
  return (
    <div className={css.effects}>
      {GROUPS.map(({ effect, status }) => {
        const own = rows.filter((row) => row.effect === effect);
        if (own.length === 0) return null;
        return (
          <div key={effect} className={css.effect}>
            <StatusGlyph status={status} word={t(`fault.blast.${effect}`)} />
            <ul>
              {own.map((row, i) => (
                <li key={`${row.code}-${i}`}>
                  <bdi>{t.say(describeFaultImpactRow(row, names.nameOf, t))}</bdi>
                </li>
              ))}
            </ul>
          </div>
        );
      })}
    </div>
  );
}
