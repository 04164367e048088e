/** The toolbar above the picture and the caption below it. */
import { ChevronLeft, Footprints, Split, X } from 'lucide-react';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { MAP_LAYERS } from '../../protocol/step-view.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { SegmentedControl } from '../kit/tabs.tsx';
import { startDetour } from '../lesson-state/detour.ts';
import { layerOf, stopOf, tourOf } from '../session/canvas.ts';
import { setArchitecture } from '../session/change-canvas.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { Announcer } from '../widgets/caption/announcer.tsx';
import { Progress, ProgressRow } from '../widgets/caption/progress.tsx';
import { CodeText } from '../widgets/diagnosis/code-text.tsx';
import { colourOfName } from '../widgets/objects/app-colour.ts';
import css from './architecture-view.module.css';
import { useArchitectureCaption } from './caption.ts';
import { federationSourceOf } from './federation-source.ts';
import type { ComponentKind } from './model/components.ts';
import { openArchitecture } from './open-architecture.ts';
import { SAMPLE_APP_KEY } from './sample-app.ts';
import { isAtMapEnd, stepArchitecture } from './stepping.ts';
import { TOUR, TOUR_CHAPTERS } from './tour.ts';
import { useStoryline } from './use-clip.ts';

export function Toolbar() {
  const t = useText();
  const session = useSession();
  const layer = useSessionState(layerOf);
  const tour = useSessionState(tourOf);
  const choose = (id: ArchitectureLayer) => {
    session.select(null);
    setArchitecture(session, { layer: id, tour: null });
  };
  return (
    <div className={css.toolbar}>
      {/* The tour's last step is about the layers. */}
      {tour !== null && tour < TOUR.length - 1 ? (
        <div className={css.legend} />
      ) : (
        <SegmentedControl
          label={t('architecture.layers')}
          options={MAP_LAYERS.map((id) => ({
            id,
            label: t(`architecture.layer.${id}`),
          }))}
          value={layer}
          onChange={choose}
        />
      )}
      <span className={css.end}>
        {tour === null ? (
          <Button icon={Footprints} onClick={() => void openArchitecture(session, { tour: true })}>
            {t('architecture.tour.start')}
          </Button>
        ) : (
          <>
            <span className="numbers">
              {t('architecture.tour.position', { n: tour + 1, of: TOUR.length })}
            </span>
            <IconButton
              icon={X}
              label={t('architecture.tour.exit')}
              onClick={() => setArchitecture(session, { tour: null })}
            />
          </>
        )}
      </span>
    </div>
  );
}

/** Offers the world in which the lit layer has everything to show. */
function OpenWorldButton() {
  const t = useText();
  const session = useSession();
  const layer = useSessionState(layerOf);
  const world = useSessionState((state) => state.world);
  const isFederation = useSessionState((state) => state.clusters.length > 0);
  const isReady = useSessionState((state) => state.engine !== 'starting');
  const hasApp = useAtPlayhead((trace) => trace.objectHistory(SAMPLE_APP_KEY).length > 0);
  const isComplete = layer === 'federation' ? isFederation : world === FULL_PRESET && hasApp;
  if (isComplete || !isReady) return null;
  const target = layer === 'federation' ? 'federation' : world === FULL_PRESET ? 'app' : 'full';
  return (
    <Button data-open-world onClick={() => void openArchitecture(session, { layer })}>
      {t(`architecture.open.${target}`)}
    </Button>
  );
}

function StepButtons() {
  const t = useText();
  const session = useSession();
  const [layer, stop, tour] = [useSessionState(layerOf), useSessionState(stopOf), useSessionState(tourOf)];
  const { steps } = useStoryline();
  const [count, unnumbered] = [steps.length, Number(steps[0]?.isIntroduction === true)];
  const isFirst = tour === null ? layer === 'overview' : tour === 0;
  const isLast = isAtMapEnd(session);
  return (
    <div className={css.buttons}>
      {tour === null ? (
        <OpenWorldButton />
      ) : (
        <Button icon={Split} onClick={() => void startDetour(session)}>
          {t('architecture.whatIf')}
        </Button>
      )}
      {tour === null && stop >= unnumbered && stop < count && (
        <span className={`${css.position} numbers`}>
          {t('architecture.tour.position', { n: stop + 1 - unnumbered, of: count - unnumbered })}
        </span>
      )}
      <IconButton
        icon={ChevronLeft}
        label={t('shell.back')}
        disabled={isFirst}
        onClick={() => stepArchitecture(session, -1)}
      />
      <Button look="primary" keyName="PgDn" disabled={isLast} onClick={() => stepArchitecture(session, 1)}>
        {t(tour === TOUR.length - 1 ? 'architecture.tour.finish' : 'shell.next')}
      </Button>
    </div>
  );
}

function TourProgress({ current }: { readonly current: number }) {
  const t = useText();
  const session = useSession();
  const groups = TOUR_CHAPTERS.map(({ name, steps }) => ({
    name: t(`architecture.tour.chapter.${name}`),
    marks: steps.map((tour) => ({
      label: t.say({ code: TOUR[tour]?.what ?? '' }),
      state: tour === current ? ('now' as const) : tour < current ? ('past' as const) : ('later' as const),
      go: () => setArchitecture(session, { layer: 'overview', tour }),
    })),
  }));
  return (
    <div className={css.progress}>
      <ProgressRow>
        <Progress label={t('architecture.tour.start')} groups={groups} />
      </ProgressRow>
    </div>
  );
}

export function Caption({ pointed }: { readonly pointed: ComponentKind | undefined }) {
  const t = useText();
  const session = useSession();
  const caption = useArchitectureCaption(pointed);
  const isFederation = useSessionState((state) => layerOf(state) === 'federation');
  const tour = useSessionState(tourOf);
  if (caption === null) return null;
  const colourOf = (name: string) =>
    colourOfName((isFederation && federationSourceOf(session)?.trace) || session.trace, name);
  const say = (part: 'what' | 'why') =>
    caption.marked ? <CodeText text={caption.marked[part]} colourOf={colourOf} /> : caption[part];
  return (
    <section className={css.caption} aria-label={t('architecture.caption')} data-tour={tour !== null}>
      <div className={css.text}>
        <h2 className={css.what}>{say('what')}</h2>
        <p className={css.why}>{say('why')}</p>
      </div>
      <Announcer id={caption.id} text={`${caption.what} ${caption.why}`} />
      <StepButtons />
      {tour !== null && <TourProgress current={tour} />}
    </section>
  );
}
