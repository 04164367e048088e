import { ageOf } from '../../../kube/notation/duration.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useSessionState } from '../../session/hooks.ts';
import type { ObjectEvent } from '../../widgets/listings/events-about.ts';
import css from './inspector.module.css';
import own from './object.module.css';
import { Section } from './section.tsx';

export function ObjectEvents({ events }: { readonly events: readonly ObjectEvent[] }) {
  const t = useText();
  const unixUs = useSessionState((state) => state.epochSeconds * 1_000_000 + state.playheadUs);
  return (
    <Section>
      {events.length === 0 && <p className={css.note}>{t('object.events.none')}</p>}
      {events.map(({ key, type, reason, message, component, count, lastSeen }) => (
        <div key={key} className={own.event}>
          <div>
            {type === 'Warning' && (
              <StatusShape status="warning" size={13} label={t('shell.status.warning')} />
            )}
            <b>{reason}</b>
            {count > 1 && <span className="t3">×{count}</span>}
            <span className={own.eventSource}>
              {component !== '' && `${component} · `}
              {t('object.events.ago', { age: ageOf(lastSeen, unixUs) })}
            </span>
          </div>
          <bdi>{message}</bdi>
        </div>
      ))}
    </Section>
  );
}
