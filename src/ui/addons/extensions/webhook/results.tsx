/** The latest reviews, with the verdict, patch and logs of one. */
import { Play } from 'lucide-react';
import type { Extension } from '../../../../protocol/addons/extensions.ts';
import type { LogEvent } from '../../../../protocol/trace.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession } from '../../../session/hooks.ts';
import type { Session } from '../../../session/session.ts';
import {
  isRejection,
  patchOf,
  verdictOf,
  type WebhookCall,
} from '../../../trace/api-requests/webhook-calls.ts';
import css from './results.module.css';
import { choice, logsOf, useReviews } from './reviews.ts';

/** Plays the call in its command's replay. A call that no story has a step for opens inside kube-apiserver. */
async function replay(session: Session, { uid, note, exchange, result }: WebhookCall): Promise<void> {
  const { trace, playhead } = session;
  const root = trace.causesOf(note.id).at(-1)?.id ?? 0;
  const prompt = trace
    .effectsOf(root)
    .find((event): event is LogEvent => event.kind === 'log' && event.stream === 'prompt');
  if (prompt !== undefined) await session.player.play([prompt]);
  const step = session.storySteps.find(({ what }) => what.params?.['uid'] === uid);
  if (prompt !== undefined && step !== undefined) {
    playhead.seek(step.atUs);
    return playhead.play();
  }
  playhead.pause();
  playhead.seek(trace.answerOf(exchange)?.dueAtUs ?? result?.atUs ?? note.atUs);
  session.select({ kind: 'hop', id: String(exchange) });
  setInside(session, { part: note.part });
}

function statusOf(call: WebhookCall) {
  if (isRejection(call)) return 'failed';
  const verdict = verdictOf(call);
  return verdict === 'waiting' ? 'pending' : verdict === 'ignored' ? 'warning' : 'ready';
}

export function Results({ extension }: { readonly extension: Extension }) {
  const t = useText();
  const session = useSession();
  const { reviews, chosen } = useReviews(extension);
  if (chosen === undefined) return <p className={css.empty}>{t('webhook.none')}</p>;
  return (
    <div className={css.results}>
      <ul aria-label={t('webhook.reviews')}>
        {reviews.map((call) => (
          <li key={call.uid}>
            <button
              type="button"
              aria-pressed={call === chosen}
              onClick={() => choice.setState({ uid: call.uid, latest: reviews[0]?.uid ?? '' })}
            >
              <StatusGlyph status={statusOf(call)} word={null} />
              <code>{`${call.operation} ${call.kind} ${call.name}`}</code>
              <samp>{call.phase === 'mutating' ? 'mutate' : 'validate'}</samp>
              <span className="unseen">{t(`webhookScene.verdict.${verdictOf(call)}`)}</span>
            </button>
          </li>
        ))}
      </ul>
      <div className={css.detail}>
        <header>
          <StatusGlyph status={statusOf(chosen)} word={t(`webhookScene.verdict.${verdictOf(chosen)}`)} />
          <Button size="small" icon={Play} onClick={() => void replay(session, chosen)}>
            {t('webhook.replay')}
          </Button>
        </header>
        {chosen.result?.message && <code>{chosen.result.message}</code>}
        {patchOf(chosen).map(({ op, path, value }, i) => (
          <code key={i}>
            <b>{`${op} ${path}`}</b> {value}
          </code>
        ))}
        {logsOf(chosen).map(({ text }, i) => (
          <samp key={i}>{text}</samp>
        ))}
      </div>
    </div>
  );
}
