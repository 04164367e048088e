/** The loading state and the failed state of every place. */
import { Check, CircleAlert, RotateCw } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { LOADING_STAGES, type Place, type PlaceStatus } from '../session/place.ts';
import { goTo, previousPlaceOf, retryPlace } from '../session/places/navigator.ts';
import { placeTitleOf } from '../session/places/sections.ts';
import type { Session } from '../session/session.ts';
import css from './place-cover.module.css';
import { ReplayProgressBar } from './replay-progress.tsx';

type StatusOf<Kind> = Extract<PlaceStatus, { readonly kind: Kind }>;

/** How many of the loading stages a place has. */
function stageCountOf(place: Place): number {
  if (place.kind === 'architecture') return place.cluster === 'sample' ? 3 : 2;
  if (place.kind === 'lesson' || place.kind === 'counterexample') return 3;
  return ['start', 'playground', 'what-if', 'lecture'].includes(place.kind) ? 2 : 1;
}

/** Where the user came from, unless that is the same place. */
function wayOutOf(session: Session): Place {
  const [previous, { kind }] = [previousPlaceOf(session), session.state.place];
  if (previous !== undefined && (previous.kind !== kind || kind === 'lesson')) return previous;
  return { kind: kind === 'learn' ? 'playground' : 'learn' };
}

export function PlaceCover() {
  const t = useText();
  const place = useSessionState((state) => state.place);
  const status = useSessionState((state) => state.placeStatus);
  if (status.kind === 'ready') return null;
  const title = placeTitleOf(place, t);
  return (
    <main
      id="map"
      className={css.cover}
      tabIndex={-1}
      aria-label={title}
      aria-busy={status.kind === 'loading'}
      data-place-cover={status.kind}
    >
      <div className={css.card}>
        <h2>{title}</h2>
        {status.kind === 'loading' ? <Loading {...{ place, status }} /> : <Failure status={status} />}
      </div>
    </main>
  );
}

function Loading({ place, status }: { readonly place: Place; readonly status: StatusOf<'loading'> }) {
  const t = useText();
  const session = useSession();
  const replayed = useSessionState(({ progress }) =>
    progress === null ? 0 : (progress.atUs - progress.fromUs) / Math.max(1, progress.toUs - progress.fromUs),
  );
  const at = LOADING_STAGES.indexOf(status.stage);
  const stages = LOADING_STAGES.slice(0, Math.max(at + 1, stageCountOf(place)));
  const done = status.stage === 'cluster' ? replayed : status.done;
  return (
    <>
      <progress max={stages.length} value={at + done} aria-label={t(`place.stage.${status.stage}`)} />
      <ol className={css.stages}>
        {stages.map((stage, i) => (
          <li key={stage} aria-current={i === at ? 'step' : undefined}>
            {i < at ? <Check size={16} aria-label={t('place.stage.done')} /> : <i aria-hidden />}
            {t(`place.stage.${stage}`)}
          </li>
        ))}
      </ol>
      <ReplayProgressBar className={css.note} hasBar={false} />
      {place.kind === 'playground' && <p className={css.note}>{t('place.inputWaits')}</p>}
      <div className={css.buttons}>
        <Button onClick={() => void goTo(session, wayOutOf(session))}>{t('place.cancel')}</Button>
      </div>
    </>
  );
}

function Failure({ status }: { readonly status: StatusOf<'failed'> }) {
  const t = useText();
  const session = useSession();
  const wayOut = wayOutOf(session);
  // A browser does not fetch a failed module again. The address leads back here.
  const retry = () => (status.cause === 'download' ? location.reload() : retryPlace(session));
  return (
    <>
      <p className={css.problem} role="alert">
        <CircleAlert size={20} aria-hidden />
        {t.say(status.text)}
      </p>
      <div className={css.buttons}>
        <Button look="primary" icon={RotateCw} onClick={retry}>
          {t('shell.error.again')}
        </Button>
        <Button onClick={() => void goTo(session, wayOut)}>
          {t('place.leave', { title: placeTitleOf(wayOut, t) })}
        </Button>
      </div>
    </>
  );
}
