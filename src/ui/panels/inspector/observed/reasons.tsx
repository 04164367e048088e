/** What a component compared before it acted or waited. */
import { Scale } from 'lucide-react';
import { absent } from '../../../../protocol/evidence.ts';
import type { Reason, RecordedReason } from '../../../../protocol/reason.ts';
import { kindIn } from '../../../canvas/evidence/summary.ts';
import { useText } from '../../../kit/i18n.ts';
import { nameInKey } from '../../../narration/event-text.ts';
import { useSession } from '../../../session/hooks.ts';
import type { Operand, Side } from '../../../shapes/poses/reason-pose.ts';
import { reasonView } from '../../../story/poses/reason.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { EvidenceLink } from '../page-parts.tsx';
import css from '../panel.module.css';
import { briefClock } from '../brief-clock.ts';

function valueOf(operand: Operand): string {
  if (operand.kind === 'count') return String(operand.count);
  if (operand.kind !== 'list') return operand.text;
  const entries = operand.entries.map(({ name, value }) => [name, value].filter(Boolean).join(' '));
  return [...entries, operand.rest].filter(Boolean).join(', ');
}

function SideLine({ side: { title, source, operand } }: { readonly side: Side }) {
  return (
    <small>
      {title} · {source}: <b>{valueOf(operand)}</b>
    </small>
  );
}

/** In the words that the picture has for it. */
export function Comparison({ reason }: { readonly reason: Reason }) {
  const t = useText();
  const { desired, actual, verdict } = reasonView(reason, absent(reason.subject), '', t);
  return (
    <>
      <SideLine side={desired} />
      <SideLine side={actual} />
      <small>
        <b>
          {verdict.finding} → {verdict.action}
        </b>
      </small>
    </>
  );
}

/** The decisions that sent no request, which the trace keeps with the next event. */
export function RecordedReasons({ reasons }: { readonly reasons: readonly RecordedReason[] }) {
  const t = useText();
  const { trace } = useSession();
  return (
    <section>
      <h3 className={css.heading}>{t('evidence.reasons', { n: reasons.length })}</h3>
      <ul className={css.sources}>
        {reasons.map(({ atUs, reason }, i) => (
          <li key={i} className={css.source} data-reason>
            <span aria-hidden>
              <Scale />
            </span>
            <div>
              <EvidenceLink to={evidenceAt(trace, reason.subject, atUs)}>
                {kindIn(trace, reason.subject)} {nameInKey(reason.subject)}
              </EvidenceLink>
              <Comparison reason={reason} />
              <small>
                {t(reason.untilUs === undefined ? 'evidence.reasons.at' : 'evidence.reasons.until', {
                  clock: briefClock(atUs),
                  wait: (reason.untilUs ?? atUs) - atUs,
                })}
              </small>
            </div>
          </li>
        ))}
      </ul>
      <p className={`${css.subtitle} ${css.label}`}>{t('evidence.reasons.about')}</p>
    </section>
  );
}
