/** The Trace tab: the messages behind an event, its causes and its effects. */
import { X } from 'lucide-react';
import type { TraceEvent } from '../../../../protocol/trace.ts';
import { useText } from '../../../kit/i18n.ts';
import { usePermits, useSession } from '../../../session/hooks.ts';
import { openPanel } from '../../../session/open-terminal.ts';
import { CauseChainView } from '../cause-chain-view.tsx';
import { goToEvent } from '../go-to-event.ts';
import inspector from '../inspector.module.css';
import { Page } from '../page-parts.tsx';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { MessageTable } from './message-table.tsx';
import { messagesBehind } from './messages-behind.ts';
import { useReading } from './use-reading.ts';

/** `name` is what the Evidence tab calls the event. */
export function TracePage({ event, name }: { readonly event: TraceEvent; readonly name: string }) {
  const t = useText();
  const session = useSession();
  const { isReadOnly } = usePanel();
  const hasTracePanel = usePermits('allViews') && !isReadOnly;
  const hops = useReading(event, messagesBehind);
  const showWhole = () => {
    session.player.rewind();
    session.select(null);
    goToEvent(session, event);
    openPanel(session, 'trace');
  };
  const chain = (
    <div className={inspector.chain}>
      <CauseChainView event={event.id} />
    </div>
  );
  return (
    <Page sections={chain}>
      <div className={css.row} data-small>
        <div className={css.filter}>
          <h2>{t('evidence.trace.behind', { name })}</h2>
          {hasTracePanel && (
            <button type="button" aria-label={t('evidence.trace.unfilter')} onClick={showWhole}>
              <X aria-hidden />
            </button>
          )}
        </div>
        <span className={css.label}>{t('evidence.trace.count', { n: hops.length })}</span>
        {hasTracePanel && (
          <button type="button" className={`${css.link} ${css.end}`} onClick={showWhole}>
            {t('evidence.trace.whole')}
          </button>
        )}
      </div>
      {hops[0] && <MessageTable hops={hops} originUs={hops[0].atUs} current={event.id} />}
    </Page>
  );
}
